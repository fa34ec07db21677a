/** Says on which clients a job may run. Not part of the API. */
@NullMarked
package io.nonet.jobs.internal.placement;

import org.jspecify.annotations.NullMarked;
