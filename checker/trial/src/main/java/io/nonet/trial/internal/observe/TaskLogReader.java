package io.nonet.trial.internal.observe;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Allocations.Output;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.running.TaskOutput;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.start.TaskLog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads as much of a task's output as a round keeps. */
public final class TaskLogReader {
    private static final int LAST_LINES = 100;
    private static final int LINES_AT_EACH_END = 500;
    private static final int LONGEST_LINE = 500;

    private TaskLogReader() {}

    /** The last lines of the first task that has ended by itself; none if there is no such task. */
    public static List<String> ofFirstEnd(RunningJob job, TaskEvents events) {
        List<String> lines = events.firstFailure()
                .filter(end -> end.is(EventType.EXIT))
                .map(end -> log(job, end.allocation(), end.task()).lines())
                .orElse(List.of());
        return lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
    }

    /** The beginning and the end of both its streams. */
    static TaskLog log(RunningJob job, Allocation allocation, String task) {
        TaskOutput output = new TaskOutput(job, allocation, task);
        try {
            return new TaskLog(ends(output.all(Output.STDOUT)), ends(output.all(Output.STDERR)));
        } catch (ClientException e) {
            // The client has removed the allocation.
            return TaskLog.EMPTY;
        }
    }

    private static List<String> ends(Stream<String> all) {
        List<String> lines = all.map(line -> MessageText.shortened(line, LONGEST_LINE))
                .collect(Collectors.toCollection(ArrayList::new));
        if (lines.size() > 2 * LINES_AT_EACH_END) {
            lines.subList(LINES_AT_EACH_END, lines.size() - LINES_AT_EACH_END).clear();
            lines.add(LINES_AT_EACH_END, "[…]");
        }
        return lines;
    }
}
