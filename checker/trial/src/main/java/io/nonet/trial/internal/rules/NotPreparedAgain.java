package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NOT_PREPARED_AGAIN;
import static io.nonet.trial.internal.round.DisturbanceEffect.ENDS_TASKS;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.TaskEvents;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a task started again in its old
 * allocation and did not work there, without what had prepared its first start.
 */
final class NotPreparedAgain implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        boolean isReboot = facts.impact.has(ENDS_TASKS);
        for (Allocation old : facts.seen.before()) {
            TaskEvents own = new TaskEvents(
                    facts.group,
                    facts.events.all().stream().filter(one -> one.isOf(old)).toList());
            Optional<TaskEvent> start = own.of(EventType.STARTED)
                    .filter(own::isLasting)
                    .findFirst()
                    .filter(one -> hasFailedSince(one, own, facts));
            for (TaskBlock task : facts.group.block().tasks()) {
                Optional<String> step = leftOut(task, own, isReboot);
                if (start.isPresent() && step.isPresent()) {
                    String text =
                            "Nomad started " + start.get().subject() + " again in the same allocation, and did not "
                                    + step.get() + " task " + task.name() + " again.";
                    String reboot = " A reboot empties the folder secrets, and undoes all that is not on the disk.";
                    report.add(NOT_PREPARED_AGAIN, task.origin(), text + (isReboot ? reboot : ""));
                    return;
                }
            }
        }
    }

    private static boolean hasFailedSince(TaskEvent start, TaskEvents own, GroupFacts facts) {
        boolean isBroken = facts.round.checkFailed() || facts.job.unhealthy().isPresent() || !facts.answersAgain();
        return (isBroken && facts.seen.stillRuns(start.allocation()))
                || own.all().stream()
                        .dropWhile(one -> !one.equals(start))
                        .anyMatch(one -> one.isOwnExit() && own.isLasting(one));
    }

    private static Optional<String> leftOut(TaskBlock task, TaskEvents own, boolean isReboot) {
        if (task.preparesOnce()
                && own.of(EventType.STARTED).map(TaskEvent::task).noneMatch(task.name()::equals)) {
            return Optional.of("run the " + task.hook());
        }
        boolean lacksArtifact = isReboot && task.downloadsSecrets() && !own.have(EventType.DOWNLOADING_ARTIFACTS);
        return lacksArtifact ? Optional.of("download the artifact of") : Optional.empty();
    }
}
