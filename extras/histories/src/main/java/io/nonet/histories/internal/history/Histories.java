package io.nonet.histories.internal.history;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observations;
import io.nonet.observe.Outcome;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.observe.internal.RunFileEnd;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/** Reads histories from files and runs. */
public final class Histories {
    private static final String RUN_FILE = "run.json";
    private static final String RUN_SCHEMA = "nonet-run/";

    private Histories() {}

    /**
     * Reads a history from a file of events (Nonet's JSON or Jepsen's {@code history.edn}), a run file, or the folder of a run.
     *
     * @param model what the operations work on; empty to detect it from the operations
     * @throws HistoryException if it cannot be read or has nothing that can be judged; the message says where and why
     */
    public static History read(Path path, Optional<Model> model) {
        Path file = Files.isDirectory(path) ? path.resolve(RUN_FILE) : path;
        return inMemory(file.toString(), () -> read(file, model, HistoryBuilder.MAX_OPERATIONS));
    }

    static History read(Path file, Optional<Model> model, int maxOperations) {
        HistoryBuilder builder = new HistoryBuilder(file.toString(), maxOperations);
        Optional<HistoryFile> events = readEvents(file, builder);
        if (events.isPresent()) {
            return events.get().history(model);
        }
        RunHistory run = new RunHistory(builder);
        try {
            RunFileEnd end = RunFileReader.read(file, run::add);
            if (end.cutOff()) {
                builder.cutOff(end.lines());
            }
            return run.history(model);
        } catch (RunFileException e) {
            throw new HistoryException(e.getMessage(), e);
        }
    }

    /** Reads a file of events; empty if it is a run file instead. A method of its own, so that the bytes are freed afterwards. */
    private static Optional<HistoryFile> readEvents(Path file, HistoryBuilder builder) {
        byte[] bytes = bytes(file);
        if (!isRun(bytes)) {
            return Optional.of(new HistoryFile(bytes, builder));
        }
        if (!Files.isRegularFile(file)) {
            throw new HistoryException(file + ": a run cannot be read from a pipe; give its file or folder", null);
        }
        return Optional.empty();
    }

    /**
     * Creates a history from the requests of a run, which may still be in progress.
     *
     * @throws HistoryException if no request can be judged
     */
    public static History of(Observations seen, Model model) {
        String name = "recorded requests";
        return inMemory(name, () -> {
            RunHistory run = new RunHistory(new HistoryBuilder(name, HistoryBuilder.MAX_OPERATIONS));
            seen.all().forEach(run::add);
            return run.history(Optional.of(model));
        });
    }

    /** Reports a history that needs too much memory. How many operations fit depends on their values and on the machine. */
    static History inMemory(String name, Supplier<History> reading) {
        try {
            return reading.get();
        } catch (OutOfMemoryError e) {
            String problem = "is too large for the %d MiB of memory that Java may use here; split it by key, or give"
                    + " Java more: JAVA_TOOL_OPTIONS=-Xmx8g";
            throw new HistoryException(
                    name + ": " + problem.formatted(Runtime.getRuntime().maxMemory() >> 20), e);
        }
    }

    /** Reads the whole file at once, because a pipe can be read only once. */
    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            throw new HistoryException(file + ": there is no such file", e);
        } catch (AccessDeniedException e) {
            throw new HistoryException(file + ": you do not have permission to read it", e);
        } catch (IOException e) {
            throw new HistoryException(file + ": cannot be read: " + FileErrors.reason(e), e);
        }
    }

    /** Whether the first line has the schema of a run file; other files may contain that name in a value. */
    private static boolean isRun(byte[] bytes) {
        int end = 0;
        while (end < bytes.length && bytes[end] != '\n') {
            end++;
        }
        String first = new String(bytes, 0, end, StandardCharsets.UTF_8);
        try {
            return first.contains(RUN_SCHEMA)
                    && HistoryFile.json(first).path("schema").asText().startsWith(RUN_SCHEMA);
        } catch (JsonProcessingException e) {
            // A run file that was cut off in its first line; the reader of run files reports that.
            return first.startsWith("{\"schema\":");
        }
    }

    /**
     * Makes a history of the requests in a run file. All initial values are null.
     *
     * <p>Requests of other models are ignored, unless they use one of the history's keys.
     */
    private static final class RunHistory {
        private final HistoryBuilder builder;
        private int line;

        RunHistory(HistoryBuilder builder) {
            this.builder = builder;
        }

        /** Adds two events: the request, and its answer. */
        void add(TimedObservation<?> seen) {
            line++;
            if (seen.observation() instanceof Request request) {
                JsonNode value = value(request);
                // The value of a watch is [waited on,index,value]: first what was requested, then the answer.
                boolean isWatch = request.operation().equals("watch") && value.isArray() && value.size() == 3;
                JsonNode asked = isWatch ? value.path(0) : value;
                JsonNode answered = isWatch
                        ? JsonNodeFactory.instance.arrayNode().addAll(List.of(value.path(1), value.path(2)))
                        : value;
                // An answer comes after its request, even if the clock did not advance.
                long end = request.startNanos() + Math.max(1, request.latency().toNanos());
                builder.add(event(request, asked, request.startNanos(), Optional.empty()));
                builder.add(event(request, answered, end, Optional.of(request.outcome())));
            }
        }

        private JsonNode value(Request request) {
            try {
                return HistoryFile.json(request.value().orElse("null"));
            } catch (JsonProcessingException e) {
                throw builder.wrong(line, "value: expected JSON text, but " + FileErrors.reason(e));
            }
        }

        private HistoryEvent event(Request request, JsonNode value, long nanos, Optional<Outcome> outcome) {
            return new HistoryEvent(
                    line,
                    outcome,
                    builder.name(request.client()).orElseThrow(),
                    builder.name(request.operation()).orElseThrow(),
                    request.key().flatMap(builder::name),
                    value,
                    OptionalLong.of(nanos),
                    builder.name(request.target()),
                    request.freshness());
        }

        History history(Optional<Model> wanted) {
            // At the same time, answers come before requests: an answer is timed after it arrived, and a request before
            // it is sent.
            List<HistoryEvent> events = builder.events();
            events.sort(comparingLong((HistoryEvent event) -> event.time().orElseThrow())
                    .thenComparing(HistoryEvent::isRequest));
            Model model = wanted.orElseGet(() -> Model.of(events));
            Set<Optional<String>> keys = events.stream()
                    .filter(event -> model.functions().contains(event.function()))
                    .map(HistoryEvent::key)
                    .collect(toSet());
            events.removeIf(event -> !model.functions().contains(event.function())
                    && (event.key().isEmpty() || !keys.contains(event.key())));
            return builder.build(model, NullNode.getInstance(), Map.of());
        }
    }
}
