/** Mistakes that a job file shows by itself, and that Nomad finds only when a task starts. */
@NullMarked
package io.nonet.jobs.internal.mistakes;

import org.jspecify.annotations.NullMarked;
