package io.nonet.reports.model;

import io.nonet.observe.TimedObservation;
import io.nonet.reports.model.internal.UnusableFolderException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The logs and states that {@link io.nonet.observe.RunFolder} saved in {@code nodes/} beside a run file.
 *
 * @param nodes that folder
 * @param first the run's first observation, to convert times of day
 */
record NodeFiles(Path nodes, TimedObservation<?> first) {
    static final String FOLDER = "nodes/";

    private static final String LOG = ".log";
    private static final int MAX_FILES = 400;
    /** A log line whose time is further away from the run has a wrong time. */
    private static final Duration MAX_DISTANCE = Duration.ofDays(365);
    /** The time in a log line: Consul and Nomad begin with it, Toxiproxy has a JSON field. */
    private static final Pattern TIME = Pattern.compile(
            "^\\s*(?:\\{.*\"time\":\")?(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?(?:Z|[+-]\\d\\d:\\d\\d))");

    /** Gets the lines of logs. */
    interface Lines {
        /** Takes a line of a source such as {@code consul-0/consul}. */
        void add(long nanos, String source, String line);
    }

    /**
     * Lists the files, and passes the lines of the agents' logs to each of these readers.
     *
     * @return the files, relative to the run file
     */
    List<String> read(List<Lines> readers) {
        if (!Files.isDirectory(nodes)) {
            return List.of();
        }
        try (Stream<Path> found = Files.walk(nodes)) {
            List<String> files = found.filter(Files::isRegularFile)
                    .map(file -> FOLDER + nodes.relativize(file).toString().replace('\\', '/'))
                    .sorted()
                    .limit(MAX_FILES)
                    .toList();
            for (String file : files) {
                if (file.endsWith(LOG) && !readers.isEmpty()) {
                    addLines(file, readers);
                }
            }
            return files;
        } catch (IOException | UncheckedIOException e) {
            throw new UnusableFolderException(
                    "The logs and states of the run in " + nodes.getParent() + " can't be read",
                    "Check the permissions of its folder nodes, or move that away.",
                    e);
        }
    }

    private void addLines(String file, List<Lines> readers) throws IOException {
        String source = file.substring(FOLDER.length(), file.length() - LOG.length());
        // Not Files.lines, which fails at bytes that are not UTF-8.
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(Files.newInputStream(nodes.resolveSibling(file)), StandardCharsets.UTF_8))) {
            addLines(source, lines.lines(), readers);
        }
    }

    /** Passes the lines of one log to each of these readers. */
    void addLines(String source, Stream<String> lines, List<Lines> readers) {
        Optional<Long> nanos = Optional.empty();
        for (Iterator<String> rest = lines.iterator(); rest.hasNext(); ) {
            String line = rest.next();
            // A line without a time belongs to the one before it.
            Optional<Long> own = nanos(line);
            nanos = own.isPresent() ? own : nanos;
            if (nanos.isPresent()) {
                for (Lines reader : readers) {
                    reader.add(nanos.get(), source, line);
                }
            }
        }
    }

    /** The time of a log line since the run began; empty if the line has no time or an impossible one. */
    private Optional<Long> nanos(String line) {
        Matcher matcher = TIME.matcher(line);
        if (!matcher.find()) {
            return Optional.empty();
        }
        try {
            Instant time = OffsetDateTime.parse(matcher.group(1)).toInstant();
            Duration since = Duration.between(first.time(), time);
            return since.abs().compareTo(MAX_DISTANCE) > 0
                    ? Optional.empty()
                    : Optional.of(first.nanos() + since.toNanos());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
