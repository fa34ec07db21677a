package io.nonet.cluster.internal.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.observe.Redaction;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.NodeSpec;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The last lines of the tasks' logs, without secrets. They come from the clients' disks, so no agent has to work.
 *
 * @param gaps what could not be read, and why
 */
public record TaskLogs(List<Log> all, List<String> gaps) {
    /** The size limit of one stream. */
    static final int MOST_BYTES = 32 << 10;

    static final String CUT = "[… earlier output is left out]\n";

    private static final String ALLOCATIONS = "/var/lib/nomad/alloc";
    private static final int MOST_FILES_PER_CLIENT = 200;
    private static final Duration LIMIT = Duration.ofSeconds(6);

    /**
     * Prints a line for each of the two newest files of each stream: allocation, name and end. Nomad numbers the files that it
     * rotates. Names and contents are in Base64, and a task's own links are not followed.
     */
    private static final String SCRIPT = """
            cd "$1" 2>/dev/null || exit 0
            shift
            [ $# -gt 0 ] || set -- $(ls -t)
            left=%d
            for id; do
                for file in "$id"/alloc/logs/*.std???.* "$id"/alloc/logs/.*.std???.*; do
                    number=${file##*.}
                    case $number in '' | 0?* | *[!0-9]*) continue ;; esac
                    [ -f "$file" ] && [ -s "$file" ] && [ ! -L "$file" ] && [ ! -e "${file%%.*}.$((number + 2))" ] || continue
                    [ $((left -= 1)) -ge 0 ] || { echo more; exit; }
                    echo "$id $(printf %%s "${file##*/}" | base64 | tr -d '\\n') $(tail -c %d "$file" | base64 | tr -d '\\n')"
                done
            done
            """.formatted(MOST_FILES_PER_CLIENT, MOST_BYTES);

    private static final Pattern LINE = Pattern.compile("(\\S+) (\\S+) (\\S*)");
    private static final Pattern FILE = Pattern.compile("(.+)\\.(stdout|stderr)\\.(\\d{1,9})", Pattern.DOTALL);
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]*m");

    /**
     * Reads one of a task's logs.
     *
     * @param stream {@code stdout} or {@code stderr}
     * @param text safe to print; begins with {@link #CUT} if there was more
     */
    public record Log(String allocation, String task, String stream, String text) {}

    private record Part(int number, String base64) {}

    /** @param allocations the most important first */
    static TaskLogs read(Cluster cluster, Machines machines, List<Allocation> allocations, Redaction redaction) {
        Map<NodeSpec, List<String>> ids = new LinkedHashMap<>();
        for (NodeSpec client : cluster.topology().nomadClients()) {
            ids.put(
                    client,
                    allocations.stream()
                            .filter(allocation -> allocation.nodeName().equals(client.name()))
                            .map(Allocation::id)
                            .toList());
        }
        ids.values().removeIf(List::isEmpty);
        return read(machines, ids, redaction);
    }

    /** Returns the logs of whatever allocations the clients have, for a cluster whose servers do not list them. */
    static TaskLogs readAll(Cluster cluster, Machines machines, Redaction redaction) {
        Map<NodeSpec, List<String>> ids = new LinkedHashMap<>();
        cluster.topology().nomadClients().forEach(client -> ids.put(client, List.of()));
        return read(machines, ids, redaction);
    }

    private static TaskLogs read(Machines machines, Map<NodeSpec, List<String>> ids, Redaction redaction) {
        Queue<Log> logs = new ConcurrentLinkedQueue<>();
        Queue<String> gaps = new ConcurrentLinkedQueue<>();
        Parallel.forEach(List.copyOf(ids.entrySet()), client -> {
            String what = "the tasks' output on " + client.getKey().name();
            try {
                String printed = machines.of(client.getKey())
                        .exec(LIMIT, command(ALLOCATIONS, client.getValue()))
                        .stdout();
                logs.addAll(parse(printed, redaction));
                if (printed.endsWith("\nmore\n")) {
                    gaps.add(what + ": only " + MOST_FILES_PER_CLIENT + " files were read");
                }
            } catch (RuntimeException e) {
                gaps.add(what + ": " + e.getMessage());
            }
        });
        return new TaskLogs(List.copyOf(logs), gaps.stream().sorted().toList());
    }

    /** @param ids empty for all */
    static List<String> command(String folder, List<String> ids) {
        return Stream.concat(Stream.of("sh", "-c", SCRIPT, "sh", folder), ids.stream())
                .toList();
    }

    static List<Log> parse(String printed, Redaction redaction) {
        Map<List<String>, List<Part>> streams = new LinkedHashMap<>();
        for (String line : printed.lines().toList()) {
            Matcher fields = LINE.matcher(line);
            if (!fields.matches()) {
                continue;
            }
            Matcher file = FILE.matcher(new String(Base64.getDecoder().decode(fields.group(2)), UTF_8));
            if (file.matches()) {
                streams.computeIfAbsent(
                                List.of(fields.group(1), file.group(1), file.group(2)), key -> new ArrayList<>())
                        .add(new Part(Integer.parseInt(file.group(3)), fields.group(3)));
            }
        }
        List<Log> logs = new ArrayList<>();
        streams.forEach((key, parts) -> logs.add(new Log(key.get(0), key.get(1), key.get(2), text(parts, redaction))));
        return logs;
    }

    private static String text(List<Part> parts, Redaction redaction) {
        parts.sort(Comparator.comparingInt(Part::number));
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        parts.forEach(part -> joined.writeBytes(Base64.getDecoder().decode(part.base64())));
        boolean isCut = parts.get(0).number() > 0 || joined.size() >= MOST_BYTES;
        String plain = withoutColours(end(joined.toByteArray()));
        // Escapes and marks make it longer again.
        byte[] visible = VisibleText.ofLines(isCut ? redaction.applyToEnd(plain) : redaction.apply(plain))
                .getBytes(UTF_8);
        return (isCut || visible.length > MOST_BYTES ? CUT : "") + end(visible);
    }

    /** Removes the escape sequences with which programs colour their output. */
    public static String withoutColours(String text) {
        return COLOUR.matcher(text).replaceAll("");
    }

    /** The last {@link #MOST_BYTES}, from the start of a character on. */
    private static String end(byte[] bytes) {
        int start = Math.max(0, bytes.length - MOST_BYTES);
        for (int skipped = 0; skipped < 3 && start < bytes.length && (bytes[start] & 0xc0) == 0x80; skipped++) {
            start++;
        }
        return new String(bytes, start, bytes.length - start, UTF_8);
    }

    /** By task, and standard error first. */
    public List<Log> of(String allocation) {
        return all.stream()
                .filter(log -> log.allocation().equals(allocation))
                .sorted(Comparator.comparing(Log::task).thenComparing(Log::stream))
                .toList();
    }
}
