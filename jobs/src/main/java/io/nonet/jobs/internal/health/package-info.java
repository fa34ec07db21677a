/** Decides which allocations count for a job, whether they still run, and whether they have stayed up for long enough. */
@NullMarked
package io.nonet.jobs.internal.health;

import org.jspecify.annotations.NullMarked;
