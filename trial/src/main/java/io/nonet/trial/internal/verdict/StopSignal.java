package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.verdict.TaskEvents.Happened;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The signal with which Nomad told a task to stop.
 *
 * @param nanos on the timeline
 * @param toStop how long the task had from then on; zero if it did not end in that time
 */
record StopSignal(String client, String allocation, String task, long nanos, Duration toStop) {

    /** Those of a group in a round. */
    static List<StopSignal> of(RoundRecord round, GroupRecord seen) {
        Group group = seen.group();
        TaskEvents events = TaskEvents.of(seen);
        List<StopSignal> signals = new ArrayList<>();
        for (Happened one : events.all()) {
            Instant time = one.event().time();
            if (one.event().type().equals("Killing")
                    && time != null
                    && round.timeZero().isPresent()) {
                signals.add(new StopSignal(
                        one.allocation().nodeName(),
                        one.allocation().id(),
                        one.task(),
                        Duration.between(round.timeZero().get(), time)
                                .plus(group.shutdownDelay(one.task()))
                                .toNanos(),
                        events.killedAfterTimeout().contains(one.task())
                                ? Duration.ZERO
                                : group.killTimeout(one.task())));
            }
        }
        return signals;
    }

    /** Sentences, after a space, about the signals on which the main tasks ended. Empty if one was killed, which has a note of its own. */
    static String endedOn(GroupRecord seen) {
        if (!TaskEvents.of(seen).killedAfterTimeout().isEmpty()) {
            return "";
        }
        return seen.group().block().tasks().stream()
                .filter(TaskBlock::isMain)
                .map(task -> "task " + task.name() + " with " + nameOf(task))
                .collect(Collectors.joining(
                        ", and ",
                        " Nomad stops ",
                        ". If the program finishes its requests on another signal, make that its kill_signal."));
    }

    private static String nameOf(TaskBlock task) {
        if (!task.killSignal().isEmpty()) {
            return task.killSignal();
        }
        return task.driver().equals("docker") ? "SIGTERM, unless its image names another" : "SIGINT";
    }

    /** A note for each task that did not end on it. */
    static List<Finding> ignored(RoundRecord round, GroupRecord seen) {
        Group group = seen.group();
        return TaskEvents.of(seen).killedAfterTimeout().stream()
                .map(task -> FindingType.IGNORED_STOP_SIGNAL.finding(
                        "Task %s of %s did not end on its stop signal, and was killed after its kill_timeout of %s. %s"
                                .formatted(
                                        task, group, Phrases.seconds(group.killTimeout(task)), why(round, seen, task))))
                .toList();
    }

    private static String why(RoundRecord round, GroupRecord seen, String task) {
        if (seen.disks().changes().stream()
                .flatMap(change -> change.before().stream())
                .anyMatch(disk -> disk.shells().contains(task))) {
            return "Its first process is a shell, which keeps the signal to itself: start the program with exec.";
        }
        boolean hadClients = round.trafficOf(seen.group()).stream()
                .anyMatch(some -> !some.kept().isEmpty());
        return "The usual cause is a shell that starts the program without exec. Else the program has no handler for the signal, "
                + (hadClients ? "waits for connections that callers keep open, " : "") + "or needs longer.";
    }
}
