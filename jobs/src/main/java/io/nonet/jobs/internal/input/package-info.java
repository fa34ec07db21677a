/** Reads the files of values that come with a job. */
@NullMarked
package io.nonet.jobs.internal.input;

import org.jspecify.annotations.NullMarked;
