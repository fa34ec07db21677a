package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.IGNORED_STOP_SIGNAL;
import static io.nonet.trial.internal.round.DisturbanceEffect.FREEZES_TASK;

import io.nonet.trial.internal.facts.GroupFacts;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a task did not end on its stop signal. */
final class IgnoredStopSignal implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (facts.job.substitutes().standIns() || facts.impact.has(FREEZES_TASK)) {
            return;
        }
        for (String task : facts.killed) {
            String text =
                    "Task " + task + " of " + facts.group + " did not end on its stop signal, and was killed after "
                            + facts.group.killTimeoutInWords(task) + ". ";
            report.add(IGNORED_STOP_SIGNAL, text + why(facts, task));
        }
    }

    private static String why(GroupFacts facts, String task) {
        if (facts.seen.disks().changes().stream()
                .flatMap(change -> change.before().stream())
                .anyMatch(disk -> disk.shells().contains(task))) {
            return "Its first process is a shell, which keeps the signal to itself: start the program with exec.";
        }
        boolean hadClients =
                facts.services.stream().anyMatch(one -> !one.traffic.kept().isEmpty());
        return "The usual cause is a shell that starts the program without exec. Else the program has no handler for the signal, "
                + (hadClients ? "waits for connections that callers keep open, " : "") + "or needs longer.";
    }
}
