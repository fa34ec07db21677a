package io.nonet.jobs.internal.running;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Allocations.Output;
import io.nonet.cluster.internal.evidence.TaskLogs;
import io.nonet.scenarios.workload.RunningJob;
import java.util.List;
import java.util.stream.Stream;

/** What a task has written, as Nomad serves it: the lines that are not blank, without colours and without secrets. */
public record TaskOutput(RunningJob job, Allocation allocation, String task) {
    private static final int LINES_IN_A_MESSAGE = 10;

    /** The most that a message reads of a task that writes without line breaks, or has run for long. */
    private static final int BYTES_IN_A_MESSAGE = 4096;

    /**
     * Reads one of the two streams from its beginning.
     *
     * @throws ClientException if the task's client does not answer, or has removed the allocation
     */
    public Stream<String> all(Output output) {
        return lines(job.nomad().allocations().logs(allocation.id(), task, output));
    }

    /** The last lines, in words that follow those about the task's end, such as {@code ; it wrote no output}. */
    String afterItsEnd() {
        List<String> lines;
        try {
            lines = Stream.of(Output.values()).flatMap(this::tail).toList();
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return "; its output cannot be read: " + e.getMessage();
        }
        return lines.isEmpty()
                ? "; it wrote no output"
                : "; its last output:\n  "
                        + String.join(
                                "\n  ", lines.subList(Math.max(0, lines.size() - LINES_IN_A_MESSAGE), lines.size()));
    }

    /** A line that is cut may begin with a part of a secret, which no mask would find. So that line is left out. */
    private Stream<String> tail(Output output) {
        String text = job.nomad().allocations().logTail(allocation.id(), task, output, BYTES_IN_A_MESSAGE);
        return lines(text.getBytes(UTF_8).length < BYTES_IN_A_MESSAGE ? text : text.replaceFirst("^[^\r\n]*", "…"));
    }

    private Stream<String> lines(String text) {
        return job.cluster()
                .timeline()
                .redaction()
                .apply(TaskLogs.withoutColours(text))
                .lines()
                .filter(line -> !line.isBlank());
    }
}
