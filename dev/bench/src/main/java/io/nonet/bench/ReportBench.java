package io.nonet.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Outcome;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFile;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.RunIndex;
import io.nonet.reports.internal.Comparison;
import io.nonet.reports.model.RunReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Measures how long a new JVM needs to read a run file and write a report of it; prints JSON.
 *
 * <p>Arguments: {@code write KIND OBSERVATIONS FILE} creates the run file; its kind is {@code log lines}, {@code requests} or
 * {@code mixed}. {@code html KIND OBSERVATIONS FILE} writes its HTML report. Instead of {@code html} it can be another format, {@code all}
 * for reports in all formats with their index, or {@code compare} to compare the run with itself.
 */
final class ReportBench {
    private static final long MIB = 1L << 20;
    private static final Instant BEGUN = Instant.parse("2026-03-01T12:00:00Z");
    private static final long LENGTH = Duration.ofMinutes(10).toNanos();
    private static final int NODES = 9;
    private static final int FAULTS = 5;
    private static final int KINDS = 100;
    private static final List<FaultStage> STAGES =
            List.of(FaultStage.INJECTED, FaultStage.PROVED, FaultStage.HEALED, FaultStage.HEAL_PROVED);

    private ReportBench() {}

    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[3]);
        if (arguments[0].equals("write")) {
            write(arguments[1], Integer.parseInt(arguments[2]), file);
        } else {
            System.out.println(render(arguments[0], file)
                    .put("report", arguments[0])
                    .put("case", arguments[1])
                    .put("observations", arguments[2]));
        }
    }

    private static Path report(String kind, Path file) throws IOException {
        if (kind.equals("all")) {
            return RunIndex.writeReports(file.resolveSibling("."), "all", List.of(file))
                    .orElseThrow();
        }
        String report = kind.equals("compare")
                ? Comparison.of(RunReader.read(file), RunReader.read(file)).json()
                : ReportFormat.valueOf(kind.toUpperCase(Locale.ROOT).replace('-', '_'))
                        .text(RunReader.read(file));
        return Files.writeString(file.resolveSibling("report"), report);
    }

    private static ObjectNode render(String kind, Path file) throws IOException {
        long start = System.nanoTime();
        Path page = report(kind, file);
        long rendered = System.nanoTime();
        return new ObjectMapper()
                .createObjectNode()
                .put(
                        "virtual machine",
                        ManagementFactory.getRuntimeMXBean().getInputArguments().toString())
                .put("rendered, ms", (rendered - start) / 1_000_000)
                .put(
                        "with the JVM's start, ms",
                        ManagementFactory.getRuntimeMXBean().getUptime())
                .put("processor time in all, ms", ProcessCost.processorMillis())
                .put("report, KiB", Files.size(page) / 1024)
                .put("peak heap, MiB", peakHeap())
                .put("peak resident memory, MiB", ProcessCost.peakMemory());
    }

    /** The highest heap usage in MiB, including objects that could have been collected. */
    private static long peakHeap() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getType() == MemoryType.HEAP)
                        .map(MemoryPoolMXBean::getPeakUsage)
                        .mapToLong(usage -> usage.getUsed())
                        .sum()
                / MIB;
    }

    /** Writes a made-up run of ten minutes on nine nodes; the same parameters always give the same run. */
    private static void write(String kind, int observations, Path file) {
        Random random = new Random(1);
        try (RunFile run = RunFile.create(file)) {
            run.seen(new TimedObservation<>(BEGUN, 0, started()));
            for (int at = 1; at < observations - 1; at++) {
                long nanos = LENGTH / observations * at;
                Observation seen = switch (kind) {
                    case "log lines" -> log(at);
                    case "requests" -> request(at, nanos, random);
                    case "mixed" -> mixed(at, nanos, random);
                    default -> throw new IllegalArgumentException("unknown kind of observations: " + kind);
                };
                run.seen(new TimedObservation<>(BEGUN.plusNanos(nanos), nanos, seen));
            }
            run.seen(new TimedObservation<>(
                    BEGUN.plusNanos(LENGTH), LENGTH, new RunFinished(Verdict.FAILED, "it is made up")));
        }
    }

    private static RunStarted started() {
        List<RunStarted.Node> nodes = IntStream.range(0, NODES)
                .mapToObj(at -> new RunStarted.Node(node(at), at < 3 ? "consul-server" : "nomad-client"))
                .toList();
        return new RunStarted(
                "20260301T120000.000Z-run",
                "ten-minutes",
                BEGUN,
                Optional.of(1L),
                nodes,
                Map.of("consul", "1.14.3"),
                Map.of("nonet/machine", "sha256:5f0c"),
                "./nonet scenario run ten-minutes --seed 1",
                Optional.empty());
    }

    /** Of 100: 48 requests, 40 log lines, 12 of other kinds. */
    private static Observation mixed(int at, long nanos, Random random) {
        String node = node(at);
        return switch (at % KINDS) {
            case 1 -> Check.of("what is looked at holds, number " + at / KINDS % 50, at / KINDS % 331 != 7, "1", "2");
            case 2, 3, 4, 5 ->
                new Fault(
                        "pause-" + at / KINDS % FAULTS,
                        "pause",
                        List.of(node(at / KINDS) + "/consul"),
                        STAGES.get(at % KINDS - 2),
                        Optional.of("state T of its processes"),
                        Optional.of(Fault.Affected.ofNode(node(at / KINDS), Optional.of("consul"))),
                        Optional.empty(),
                        Optional.empty());
            case 6, 7, 8, 9 ->
                new NodeState(node, Optional.of("consul"), at % 2 == 0 ? NodeState.State.DOWN : NodeState.State.UP);
            case 10, 11, 12 ->
                new LeaderChanged(
                        ClusterSystem.CONSUL,
                        Optional.of(node),
                        Optional.of((long) at / KINDS),
                        Optional.of(node(at / KINDS)));
            default -> at % KINDS < 60 ? request(at, nanos, random) : log(at);
        };
    }

    private static Request request(int at, long nanos, Random random) {
        boolean answered = at % 20 != 0;
        Duration latency = Duration.ofNanos(1_000_000L + random.nextInt(60_000_000));
        long start = Math.max(0, nanos - latency.toNanos());
        String operation = at % 3 == 0 ? "read" : "write";
        Optional<String> value = Optional.of(Integer.toString(at));
        Outcome outcome = answered ? Outcome.OK : Outcome.INFO;
        Optional<String> error = answered ? Optional.empty() : Optional.of("timeout");
        return new Request(
                "writer-" + at % 10, operation, node(at), Optional.of("key"), value, outcome, start, latency, error);
    }

    private static LogLine log(int at) {
        return new LogLine(
                node(at),
                "consul",
                "2026-03-01T12:00:00.000Z [INFO]  agent.server.raft: entering follower state: follower=\"Node at "
                        + "10.83.7.11:8300 [Follower]\" leader-address= leader-id= number=" + at);
    }

    private static String node(int at) {
        return (at % NODES < 3 ? "consul-" : "nomad-") + at % NODES;
    }
}
