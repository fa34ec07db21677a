package io.nonet.observe.internal;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.nonet.observe.Freshness;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.HistoryJudged;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.support.internal.FileErrors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads run files, including those of runs that were killed or are still running. */
public final class RunFileReader {
    /** Low enough that the sum of two times does not overflow. */
    private static final long LONGEST_NANOS = Duration.ofDays(36_500).toNanos();

    private static final Instant EARLIEST = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999999999Z");

    private final Path file;
    /** The number of the current line, counted from 1; 0 before the first. */
    private int number;

    private long lastNanos;
    private boolean finished;

    private RunFileReader(Path file) {
        this.file = file;
    }

    /**
     * Reads the whole file into memory.
     *
     * @throws RunFileException if it cannot be read, has another schema version, or has an invalid line; only an incomplete last line is
     *     accepted
     */
    public static RecordedRun read(Path file) {
        List<TimedObservation<?>> observations = new ArrayList<>();
        RunFileEnd end = read(file, observations::add);
        RunStarted started = (RunStarted) observations.get(0).observation();
        return new RecordedRun(
                started,
                new Observations(observations),
                end.cutOff() ? OptionalInt.of(end.lines()) : OptionalInt.empty());
    }

    /**
     * Reads the file line by line, without keeping it in memory.
     *
     * @param listener gets each observation in the order of the file; the first is a {@link RunStarted}
     * @throws RunFileException if it cannot be read, has another schema version, or has an invalid line; only an incomplete last line is
     *     accepted
     */
    public static RunFileEnd read(Path file, ObservationListener listener) {
        try (InputStream in = Files.newInputStream(file)) {
            return new RunFileReader(file).read(new Lines(in), listener);
        } catch (NoSuchFileException e) {
            throw new RunFileException(file, "there is no such run file", e);
        } catch (IOException e) {
            throw new RunFileException(file, "can't read the run file: " + FileErrors.reason(e), e);
        }
    }

    private RunFileEnd read(Lines lines, ObservationListener listener) throws IOException {
        for (Optional<Lines.Line> next = lines.next(); next.isPresent(); next = lines.next()) {
            Lines.Line line = next.get();
            if (finished && line.text().isBlank()) {
                continue;
            }
            number = line.number();
            TimedObservation<?> seen;
            try {
                seen = parse(line);
            } catch (JsonProcessingException e) {
                if (number > 1 && !line.complete()) {
                    return new RunFileEnd(number, true);
                }
                throw new RunFileException(
                        file, number, "expected an observation in JSON, but " + FileErrors.reasonInLine(e), e);
            }
            requirePossible(seen);
            listener.seen(seen);
        }
        if (number == 0) {
            throw invalid("is empty: the harness was stopped before it wrote anything");
        }
        return new RunFileEnd(number, false);
    }

    private TimedObservation<?> parse(Lines.Line line) throws JsonProcessingException {
        if (!line.utf8()) {
            throw new JsonParseException("it is not valid UTF-8");
        }
        if (number == 1) {
            String schema = ObservationJson.schema(line.text()).orElse("none");
            if (!schema.equals(ObservationJson.SCHEMA)) {
                throw invalid(
                        "expected a run file of schema [%s], but was [%s]: is this a run file of this version of nonet?"
                                .formatted(ObservationJson.SCHEMA, schema));
            }
        }
        return ObservationJson.fromLine(line.text());
    }

    /**
     * Refuses a line that is valid JSON but impossible in a run: a clock that goes back, a time before the start of the run, a second
     * start, a line after the end. {@code Timeline} and {@link RunFile} never write such a line.
     */
    private void requirePossible(TimedObservation<?> seen) {
        Observation observation = seen.observation();
        if (finished) {
            throw invalid("expected nothing after run-finished");
        }
        boolean first = number == 1;
        if (observation instanceof RunStarted != first) {
            throw invalid("expected run-started in the first line" + (first ? "" : " only"));
        }
        if (seen.nanos() < lastNanos) {
            throw invalid("nanos: expected a clock that never goes back, but was [%d] after [%d]"
                    .formatted(seen.nanos(), lastNanos));
        }
        requireDuration("nanos", seen.nanos());
        requireDate("time", seen.time());
        if (observation instanceof RunStarted start) {
            requireDate("startedAt", start.startedAt());
        } else if (observation instanceof Step step) {
            step.duration().ifPresent(took -> requireDuration("durationNanos", took.toNanos()));
        } else if (observation instanceof Phase phase) {
            requireDuration("durationNanos", phase.duration().toNanos());
        } else if (observation instanceof HistoryJudged judged) {
            judged.windows().stream()
                    .flatMap(window -> window.operations().stream())
                    .forEach(asked -> requireDuration("startNanos", asked.startNanos()));
        } else if (observation instanceof Request request) {
            long latency = request.latency().toNanos();
            requireDuration("startNanos", request.startNanos());
            requireDuration("latencyNanos", latency);
            requireDuration("startNanos and latencyNanos", request.startNanos() + latency);
            request.freshness()
                    .flatMap(Freshness::lastContact)
                    .ifPresent(contact -> requireDuration("lastContactNanos", contact.toNanos()));
        }
        finished = observation instanceof RunFinished;
        lastNanos = seen.nanos();
    }

    private void requireDuration(String field, long nanos) {
        if (nanos < 0 || nanos > LONGEST_NANOS) {
            throw invalid("%s: expected from 0 to 100 years, but was [%d]".formatted(field, nanos));
        }
    }

    private void requireDate(String field, Instant time) {
        if (time.isBefore(EARLIEST) || time.isAfter(LATEST)) {
            throw invalid("%s: expected a year from 0 to 9999, but was [%s]".formatted(field, time));
        }
    }

    private RunFileException invalid(String problem) {
        return new RunFileException(file, number, problem, null);
    }

    /** Splits a stream into lines. Unlike the JDK's readers, it shows whether the last line has a line end. */
    public static final class Lines {
        // Not a buffered stream: it takes a lock for each byte, which was a third of the time of reading a run.
        private static final int BUFFER_SIZE = 64 * 1024;
        /** Replaces invalid bytes when UTF-8 is decoded. */
        private static final char REPLACEMENT = '\uFFFD';

        private final InputStream in;
        private final byte[] buffer = new byte[BUFFER_SIZE];
        /** The bytes of the current line so far. */
        private final ByteArrayOutputStream current = new ByteArrayOutputStream();

        /** The position of the next byte in the buffer. */
        private int next;
        /** The number of bytes in the buffer. */
        private int filled;

        private int number;

        public Lines(InputStream in) {
            this.in = in;
        }

        /** The next line; empty at the end of the stream. */
        public Optional<Line> next() throws IOException {
            current.reset();
            while (next < filled || fill()) {
                int from = next;
                while (next < filled && buffer[next] != '\n') {
                    next++;
                }
                current.write(buffer, from, next - from);
                if (next < filled) {
                    next++;
                    return Optional.of(line(true));
                }
            }
            return current.size() == 0 ? Optional.empty() : Optional.of(line(false));
        }

        private boolean fill() throws IOException {
            next = 0;
            filled = Math.max(0, in.read(buffer));
            return filled > 0;
        }

        private Line line(boolean complete) {
            number++;
            String text = current.toString(StandardCharsets.UTF_8);
            // Encoding it again is slow, so this happens only if there may have been an invalid byte.
            boolean utf8 = text.indexOf(REPLACEMENT) < 0
                    || Arrays.equals(text.getBytes(StandardCharsets.UTF_8), current.toByteArray());
            boolean marked = number == 1 && text.startsWith("\uFEFF");
            return new Line(number, marked ? text.substring(1) : text, complete, utf8);
        }

        /**
         * A line without its end.
         *
         * @param number counted from 1
         * @param complete whether it had a line end
         * @param utf8 whether it is valid UTF-8; if not, the text has {@code U+FFFD} in place of invalid bytes
         */
        public record Line(int number, String text, boolean complete, boolean utf8) {}
    }
}
