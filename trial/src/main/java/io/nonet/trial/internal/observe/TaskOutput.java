package io.nonet.trial.internal.observe;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocations.Output;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;
import java.util.stream.Stream;

/** Reads why a task has ended. */
public final class TaskOutput {
    private static final int MOST_LINES = 100;
    private static final int LONGEST_LINE = 500;

    private TaskOutput() {}

    /** The last lines of the first task that has ended by itself, without secrets; none if there is no such task. */
    public static List<String> ofFirstEnd(RunningJob job, TaskEvents events) {
        return events.firstFailure()
                .filter(end -> end.is(EventType.EXIT))
                .map(end -> lines(job, end))
                .orElse(List.of());
    }

    private static List<String> lines(RunningJob job, TaskEvent end) {
        try {
            List<String> lines = Stream.of(Output.values())
                    .flatMap(stream -> job.nomad()
                            .allocations()
                            .logs(end.allocation().id(), end.task(), stream)
                            .lines())
                    .filter(line -> !line.isBlank())
                    .toList();
            return lines.stream()
                    .skip(Math.max(0, lines.size() - MOST_LINES))
                    .map(job.cluster().timeline().redaction()::apply)
                    .map(line -> Phrases.shortened(line, LONGEST_LINE))
                    .toList();
        } catch (ClientException e) {
            // The client has removed the allocation.
            return List.of();
        }
    }
}
