package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.EMPTY_VOLUME;
import static io.nonet.trial.internal.finding.FindingType.UNUSED_VOLUME;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.trial.internal.facts.EmptyVolumes;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. A job that mounts a volume means to keep data there. Records
 * and the user's check know better whether it does.
 */
final class UnusedVolume implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (!facts.mayHaveLostData()) {
            return;
        }
        for (EmptyVolumes empty : facts.data.unexplainedVolumes()) {
            Origin task = facts.group.task(empty.task()).orElseThrow().origin();
            String text = "The volume at " + Phrases.some(empty.paths()) + " of task " + empty.task() + " stayed empty";
            if (!empty.instead().isEmpty()) {
                String instead = ". The task created " + Phrases.some(empty.instead())
                        + " instead, which each restart discards.";
                report.add(UNUSED_VOLUME, task, text + instead);
            } else if (facts.data.hasLeftItsVolumes && !empty.isOnlyItsDisk()) {
                report.add(
                        FindingType.STRANDED_VOLUME,
                        task,
                        "The volume at " + Phrases.some(empty.paths()) + " of task " + empty.task()
                                + " is local to each client, and Nomad moved the group to another. Tie it to one client with a constraint. If your clients share that path, say so with --volume-on NAME=shared.");
            } else {
                report.add(
                        EMPTY_VOLUME,
                        task,
                        text
                                + ", so nothing shows that its data would be kept. Test that with --records or --check, or name what it need not keep with --cache.");
            }
        }
    }
}
