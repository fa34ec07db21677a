/**
 * Submits a job, waits for it, and sends it traffic.
 *
 * <p>{@code JobVersion} is a job as it was last submitted or scaled, and decides for all waits which allocations count. Each wait of a
 * {@code RunningJob} is a {@code JobWait}, which reads a {@code JobState} until it lacks nothing. Nothing is green until the
 * {@code ClientView} agrees, which has the {@code LiveTasks} on the machines. In a test, {@code EarlyExitCheck} waits for crashes
 * afterwards, as one of the extension's {@code LateChecks}. {@code Overlaps} finds the copies that have ever run at once. Before traffic
 * can pass, {@code ChangesUnderWay} must find nothing, and {@code OutageWords} explains each {@code Outage} that is too long.
 *
 * <p>{@code StartBlocker} is the table of what keeps a job from starting, and decides whether that ends a wait. {@code StartWatch} finds
 * blockers in tasks, and {@code SchedulerStall} in the scheduler.
 */
@NullMarked
package io.nonet.jobs.internal.running;

import org.jspecify.annotations.NullMarked;
