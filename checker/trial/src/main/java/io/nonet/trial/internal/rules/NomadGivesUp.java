package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: Nomad stops trying to run a task that
 * keeps failing, for good or for hours. {@link LimitedRestarts} has the advice.
 */
final class NomadGivesUp implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof JobObservation.NoArtifact seen) {
            Group group = facts.group(seen.group());
            group.task(seen.task())
                    .filter(group::isGivenUpFor)
                    .ifPresent(task -> forGood(ifItFails("the download of task", group, task), group, task, report));
        } else if (facts.observation() instanceof JobObservation.Crashed seen) {
            Group group = facts.group(seen.group());
            TaskBlock task = group.task(seen.task()).orElseThrow();
            Limits limits = facts.job().limits;
            boolean wasReplacedAnyway = seen.isUsedUp() && group.replacements().equals(Optional.of(0));
            boolean mayPause = limits.maxOutage().isPresent()
                    && !limits.isTooLong(task.restart().interval());
            if (seen.isGone()) {
                String crashes = "After task " + task.name() + " had crashed " + Phrases.count(seen.times(), "time");
                forGood(crashes + ", Nomad gave", group, task, report);
            } else if (group.isGivenUpFor(task) && !wasReplacedAnyway) {
                forGood(ifItFails("task", group, task), group, task, report);
            } else if (task.restart().pausesForHours() && !mayPause) {
                forHours(group, task, report);
            }
        }
    }

    private static String ifItFails(String what, Group group, TaskBlock task) {
        long times = (task.restart().attempts() + 1L) * (group.replacements().orElse(0) + 1L);
        return "Computed from the file: if " + what + " " + task.name() + " fails " + times
                + " times in a row, Nomad gives";
    }

    private static void forGood(String when, Group group, TaskBlock task, Report report) {
        int replacements = group.replacements().orElse(0);
        String rest = group.isSystem()
                ? "Nomad does not reschedule the instances of a system job"
                : "the block reschedule allows "
                        + (replacements == 0 ? "no replacement" : "only " + Phrases.count(replacements, "replacement"));
        String cause =
                "Task " + task.name() + " gets " + Phrases.count(task.restart().attempts(), "restart") + " in "
                        + Phrases.time(task.restart().interval())
                        + ". With mode = \"fail\", which is the default, its instance then fails, and " + rest + ".";
        add(when + " an instance of " + group + " up for good", cause, group, report);
    }

    private static void forHours(Group group, TaskBlock task, Report report) {
        String text = "Computed from the file: if task " + task.name() + " fails "
                + (task.restart().attempts() + 1) + " times, an instance of " + group + " stays down for up to "
                + Phrases.time(task.restart().interval());
        String cause = "With mode = \"delay\", a task that has used up its attempts waits for the end of its interval."
                + " It has not failed, so Nomad does not replace its instance.";
        add(text, cause, group, report);
    }

    private static void add(String text, String cause, Group group, Report report) {
        report.add(FindingType.GIVEN_UP, group.origin(), text);
        report.add(FindingType.NOT_RESTARTED, group.origin(), cause);
        report.supersedes(RestartPolicy.class);
    }
}
