/** The way from a job to its findings. {@link io.nonet.pipeline.internal.Pipeline} has it from end to end. */
@NullMarked
package io.nonet.pipeline.internal;

import org.jspecify.annotations.NullMarked;
