/** The first step: from files and settings to a job with its request. */
@NullMarked
package io.nonet.pipeline.internal.read;

import org.jspecify.annotations.NullMarked;
