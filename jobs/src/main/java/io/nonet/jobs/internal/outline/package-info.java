/** Finds where the blocks of a job file are. Not part of the API. */
@NullMarked
package io.nonet.jobs.internal.outline;

import org.jspecify.annotations.NullMarked;
