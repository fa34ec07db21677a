package io.nonet.trial.internal.verdict;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Sighting.Launches;
import io.nonet.trial.internal.verdict.TaskEvents.Happened;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Counts the runs of a group of a batch job: was its work finished, lost, or done twice? */
final class WorkJudge {
    private final RoundRecord round;
    private final Group group;
    private final List<Happened> events;
    private final long begun;
    private final long finished;
    private final boolean wasSpared;

    WorkJudge(RoundRecord round, GroupRecord seen) {
        this.round = round;
        this.group = seen.group();
        this.wasSpared = seen.wasSpared();
        this.events = new TaskEvents(group, List.of(), seen.seen()).all();
        this.begun = mainTasks()
                .mapToLong(task -> events.stream()
                        .filter(one ->
                                one.task().equals(task) && one.event().type().equals("Started"))
                        .count())
                .max()
                .orElse(0);
        this.finished = seen.seen().stream()
                .filter(run -> mainTasks().allMatch(task -> hasFinished(run, task)))
                .count();
    }

    private Stream<String> mainTasks() {
        return group.block().tasks().stream().filter(TaskBlock::isMain).map(TaskBlock::name);
    }

    /** A program that is told to stop may exit with 0, too. */
    private boolean hasFinished(Allocation run, String task) {
        return events.stream()
                .filter(one ->
                        one.allocation().id().equals(run.id()) && one.task().equals(task))
                .anyMatch(one -> (one.isExit()
                                && !one.wasAsked()
                                && "0".equals(one.event().details().get("exit_code")))
                        || (one.event().type().equals("Leader Task Dead")
                                && run.clientStatus().equals("complete")));
    }

    /** @param isOver whether Nomad has ended the job */
    List<Finding> findings(boolean isOver, boolean checkPassed) {
        String runs = "The work of " + group + " was begun " + Phrases.count(begun, "time") + " and finished "
                + Phrases.count(finished, "time") + "; its count is " + group.count() + ".";
        boolean isIndirect = round.impact().kind() == Kind.INDIRECT;
        if (finished < group.count()) {
            return isOver
                    ? List.of(
                            FindingType.WORK_LOST.finding(runs + " Nomad does not run the rest."),
                            FindingType.RUN_POLICY.finding(whyLost()))
                    : List.of();
        }
        if (begun <= group.count()) {
            return List.of(
                    isIndirect || wasSpared
                            ? FindingType.RUNS.finding(runs)
                            : FindingType.NOT_SHOWN.finding(
                                    "The work of " + group + " was over before the disturbance had interrupted it."));
        }
        if (finished == group.count() && !isIndirect && !forbidsARepeat()) {
            return List.of((checkPassed ? FindingType.RUNS : FindingType.BEGUN_AGAIN)
                    .finding(runs + (checkPassed ? "" : " What the interrupted run had done was done again.")));
        }
        return checkPassed
                ? List.of(FindingType.WORK_REPEATED.excused(runs + " Your check passed.", Optional.empty()))
                : List.of(FindingType.WORK_REPEATED.finding(runs), FindingType.RUN_POLICY.finding(whyRepeated()));
    }

    private boolean forbidsARepeat() {
        return group.replacements().equals(Optional.of(0))
                && group.block().tasks().stream()
                        .filter(TaskBlock::isMain)
                        .allMatch(task ->
                                task.restart().attempts() == 0 && task.restart().fails());
    }

    private String whyLost() {
        if (events.stream().anyMatch(one -> one.event().type().equals("Not Restarting"))) {
            return "The block restart allowed no further attempt, and the block reschedule no further replacement.";
        }
        if (events.stream()
                .anyMatch(one -> one.isExit()
                        && one.wasAsked()
                        && "0".equals(one.event().details().get("exit_code")))) {
            return "The task exited with 0 when Nomad told it to stop, so Nomad took its work for done. Let it exit with another code then.";
        }
        return "Nomad " + group.nomad() + " did not replace the run that it had stopped or lost.";
    }

    private String whyRepeated() {
        if (finished > group.count()) {
            return "A client that has lost its servers goes on working, and Nomad starts the same work elsewhere.";
        }
        return round.impact().kind() == Kind.INDIRECT
                ? "Nomad restarted a task whose work was under way, although nothing had crashed."
                : "The file allows no restart and no rescheduling, but these count only for tasks that fail. Nomad replaces a run that it has stopped or lost anyway.";
    }

    /** Nomad makes no launch while the last one runs, if the file prohibits an overlap. */
    static List<Finding> of(Launches seen) {
        String text =
                "The job's schedule had " + seen.due() + " launches meanwhile, and Nomad made " + seen.made() + ".";
        if (seen.made() >= seen.due()) {
            return seen.due() == 0 ? List.of() : List.of(FindingType.RUNS.finding(text));
        }
        return List.of(FindingType.MISSED_LAUNCH.finding(text
                + (seen.prohibitsOverlap()
                        ? " With prohibit_overlap it skips each launch until the interrupted run is over."
                        : " It makes up for one launch at most after a time without a leader.")));
    }
}
