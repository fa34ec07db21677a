package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DATA_STAYS;

import io.nonet.trial.internal.advice.DataAdvice;
import io.nonet.trial.internal.facts.GroupData;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.FindingType;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: data was lost because of where or when
 * it was saved.
 */
final class NoLastingStorage implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        GroupData data = facts.data;
        if (!data.dependsOnStorage()) {
            return;
        }
        boolean wasStopped = facts.impact.stopsInstances();
        if (data.evidence(false) == GroupData.Evidence.NONE) {
            add(
                    DataAdvice.of(facts.group, facts.seen.disks(), data.files, wasStopped)
                            .withHostNames(data.files, facts.seen.disks()),
                    report);
        }
        data.writes().filter(one -> one.lost() > 0 && !one.looksLikeACache()).forEach(writes -> {
            String task = writes.task();
            if (data.files.data().stream().noneMatch(file -> file.task().equals(task))) {
                add(DataAdvice.forTask(facts.group, facts.seen.disks(), task, wasStopped), report);
            }
            // A server that is stopped in order saves all that it has.
            if (!wasStopped || facts.killed.contains(task)) {
                writes.weakness().ifPresent(setting -> report.advise(DataAdvice.saveFirst(facts.group, task, setting)));
            }
        });
    }

    private static void add(DataAdvice found, Report report) {
        found.advice.forEach(report::advise);
        found.wrongMounts.forEach((block, text) -> report.add(FindingType.WRONG_MOUNT, block, text));
        found.obstacles.forEach(text -> report.add(DATA_STAYS, text));
    }
}
