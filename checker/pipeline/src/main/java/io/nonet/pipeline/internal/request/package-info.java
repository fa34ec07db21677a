/** From the settings of a job to the request for its trial. */
@NullMarked
package io.nonet.pipeline.internal.request;

import org.jspecify.annotations.NullMarked;
