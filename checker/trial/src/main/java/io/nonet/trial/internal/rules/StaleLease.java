package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a bridge network could not be restored
 * after a reboot.
 */
final class StaleLease implements Rule<TaskFacts> {
    @Override
    public void check(TaskFacts tasks, Report report) {
        tasks.failedBy(EventType.STALE_LEASE).ifPresent(one -> {
            String text = "After the reboot, Nomad " + tasks.group().nomad()
                    + " could not restore the bridge network of " + Phrases.name(one.allocation())
                    + ", since the lease of its address was still on the disk. That fails the instance, whatever its block restart says"
                    + (tasks.group().isSystem() ? ", and nothing reschedules one of a system job." : ".");
            report.add(FindingType.STALE_LEASE, tasks.origin(one), text);
            report.supersedes(TaskEnded.class, PortTaken.class);
        });
    }
}
