package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a task got no token from Vault. */
final class VaultLogin implements Rule<TaskFacts> {
    @Override
    public void check(TaskFacts tasks, Report report) {
        tasks.failedBy(EventType.NO_VAULT_TOKEN).ifPresent(one -> {
            String text = "Nomad killed " + one.subject() + ", since it got no token from Vault: "
                    + Phrases.quote(EventType.vaultReason(one.event()))
                    + ". It does not restart such a task; the block reschedule decides whether and when another replaces it.";
            report.add(FindingType.VAULT_LOGIN, tasks.origin(one), text);
            report.supersedes(TaskEnded.class, PortTaken.class);
        });
    }
}
