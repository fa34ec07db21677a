package io.nonet.trial.internal.observe;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Allocations;
import io.nonet.client.nomad.Allocations.Output;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.observe.Redaction;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.start.TaskLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads what a task has written, without secrets. */
public final class TaskOutput {
    private static final int LAST_LINES = 100;
    private static final int LINES_AT_EACH_END = 500;
    private static final int LONGEST_LINE = 500;
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]*m");

    private static final List<EventType> FAILURES = List.of(
            EventType.CANNOT_START,
            EventType.FAILED_VALIDATION,
            EventType.FAILED_HOOK,
            EventType.TEMPLATE_FAILED,
            EventType.FAILED_EXIT);

    private TaskOutput() {}

    /** The last lines of the first task that has ended by itself; none if there is no such task. */
    public static List<String> ofFirstEnd(RunningJob job, TaskEvents events) {
        List<String> lines = events.firstFailure()
                .filter(end -> end.is(EventType.EXIT))
                .map(end -> log(job, end.allocation(), end.task()).lines())
                .orElse(List.of());
        return lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
    }

    /** Nomad's words for why a task of this allocation has failed, with its last output. Empty if none has. */
    public static Optional<String> whyFailed(RunningJob job, Allocation allocation) {
        for (Map.Entry<String, TaskState> task : new TreeMap<>(allocation.taskStates()).entrySet()) {
            Optional<Event> failure = task.getValue().events().stream()
                    .filter(event -> FAILURES.stream().anyMatch(type -> type.matches(event)))
                    .findFirst();
            if (failure.isPresent()) {
                List<String> lines = log(job, allocation, task.getKey()).lines();
                return Optional.of("Task " + task.getKey() + ": "
                        + failure.get().displayMessage()
                        + (lines.isEmpty() ? "" : "; its last output: " + Phrases.quote(lines.getLast())));
            }
        }
        return Optional.empty();
    }

    /** The beginning and the end of both its streams. */
    static TaskLog log(RunningJob job, Allocation allocation, String task) {
        Allocations allocations = job.nomad().allocations();
        Redaction redaction = job.cluster().timeline().redaction();
        try {
            return new TaskLog(
                    lines(allocations.logs(allocation.id(), task, Output.STDOUT), redaction),
                    lines(allocations.logs(allocation.id(), task, Output.STDERR), redaction));
        } catch (ClientException e) {
            // The client has removed the allocation.
            return TaskLog.EMPTY;
        }
    }

    private static List<String> lines(String text, Redaction redaction) {
        List<String> lines = redaction
                .apply(COLOUR.matcher(text).replaceAll(""))
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> Phrases.shortened(line, LONGEST_LINE))
                .collect(Collectors.toCollection(ArrayList::new));
        if (lines.size() > 2 * LINES_AT_EACH_END) {
            lines.subList(LINES_AT_EACH_END, lines.size() - LINES_AT_EACH_END).clear();
            lines.add(LINES_AT_EACH_END, "[…]");
        }
        return lines;
    }
}
