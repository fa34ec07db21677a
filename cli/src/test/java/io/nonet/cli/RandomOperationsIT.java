package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nonet.chaos.internal.schedule.SeededRandom;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random sequences of operations and faults, while clients write. An operation may be refused or killed. It must not cost a quorum, nor
 * report success without one. After each sequence {@code nonet heal} makes the cluster ready, and all acknowledged writes are there.
 *
 * <p>{@code -Dnonet.sequences=20 -Dnonet.sequences.seed=7} runs the sequences of the seeds 7 to 26, on one cluster.
 */
class RandomOperationsIT {
    private static final int SEQUENCES = Integer.getInteger("nonet.sequences", 3);
    private static final long FIRST_SEED = Long.getLong("nonet.sequences.seed", 1);

    /** Three servers of both systems that also run tasks, and one client, have all kinds of links with few machines. */
    private static final String TOPOLOGY = """
            layout: three
            nomad-clients: 1
            drivers: [raw_exec]
            """;

    /** An election takes seconds, and each write to a server that does not work waits for 2 s. */
    private static final Duration FOR_WRITES = Duration.ofSeconds(12);

    private final String name = "random-" + UUID.randomUUID().toString().substring(0, 8);
    private final CliContext context = CliContext.ofThisProcess();
    private final List<String> story = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void down() {
        assertThat(nonet("down")).isZero();
    }

    @Test
    void healMakesTheClusterReadyWithAllAcknowledgedWrites() throws Exception {
        Files.writeString(folder.resolve("cluster.yaml"), TOPOLOGY);
        Files.writeString(folder.resolve("level.hcl"), "log_level = \"info\"");
        assertThat(nonet("up --config ./cluster.yaml")).as(this::told).isZero();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEQUENCES; seed++) {
            story.clear();
            note("seed " + seed);
            sequence(seed);
        }
    }

    private void sequence(long seed) throws Exception {
        SeededRandom random = new SeededRandom(seed);
        try (AcknowledgedWrites writes = new AcknowledgedWrites(this::cluster, "seed-" + seed)) {
            assertThat(writes.workWithin(FOR_WRITES.multipliedBy(3)))
                    .as(this::told)
                    .isTrue();
            // F is a fault, O an operation, and K one that is killed.
            String steps = random.oneOf(List.of("FO", "FOO", "FFO", "FOF", "OFO", "FK", "KF", "FKO"));
            for (int i = 0; i < steps.length(); i++) {
                char step = steps.charAt(i);
                if (step == 'F') {
                    // It is refused if its target has a fault already.
                    assertThat(nonet(fault(random)))
                            .as(this::told)
                            .isIn(ExitCode.OK, ExitCode.FAILED, ExitCode.UNUSABLE);
                } else if (step == 'O') {
                    operate(operation(random, true), writes);
                } else {
                    kill(operation(random, false), Duration.ofMillis(random.between(0, 6000)));
                }
            }
            assertThat(nonet("heal --wait")).as(this::told).isZero();
            assertThat(nonet("status")).as(this::told).isZero();
            assertThat(writes.missing()).as(this::told).isEmpty();
            note("all " + writes.count() + " acknowledged writes are there");
        }
    }

    private void operate(String operation, AcknowledgedWrites writes) {
        boolean worked = writes.workWithin(FOR_WRITES);
        boolean isWhole = isWhole();
        boolean restores = operation.startsWith("snapshot restore");
        writes.pause(restores);
        int exitCode = restores ? nonet("snapshot save ./saved --force") : ExitCode.OK;
        if (exitCode == ExitCode.OK) {
            exitCode = nonet(operation);
        }
        writes.pause(false);
        if (isWhole) {
            assertThat(exitCode).as(this::told).isZero();
        } else if (worked) {
            assertThat(exitCode).as(this::told).isIn(ExitCode.OK, ExitCode.UNUSABLE);
        } else {
            assertThat(exitCode).as(this::told).isIn(ExitCode.OK, ExitCode.UNUSABLE, ExitCode.FAILED);
        }
        // A restart may be one of several that a lost quorum needs.
        if (worked || (exitCode == ExitCode.OK && !operation.startsWith("restart"))) {
            assertThat(writes.workWithin(FOR_WRITES.multipliedBy(3)))
                    .as(() -> "writes after the operation\n" + told())
                    .isTrue();
        }
    }

    /** Whether nothing is there that could justify a refusal. */
    private boolean isWhole() {
        RunningCluster cluster = cluster();
        return cluster.directory().activeFaults().isEmpty()
                && cluster.operations().unfinished().isEmpty();
    }

    /** Sends SIGKILL this long after the operation has begun to change the cluster. */
    private void kill(String operation, Duration after) throws Exception {
        Path record = folder.resolve(".nonet/" + name + "/unfinished.json");
        boolean isWhole = isWhole();
        TestingCommand command = TestingCommand.start(folder, words(operation));
        await().atMost(Duration.ofMinutes(3))
                .until(() -> Files.exists(record) || !command.process().isAlive());
        boolean hasEnded = command.process().waitFor(after.toMillis(), TimeUnit.MILLISECONDS);
        command.process().destroyForcibly().waitFor();
        note(operation + ": "
                + (hasEnded ? "exit code " + command.exitCode() : "killed after " + after.toMillis() + " ms"));
        note(command.said().indent(4).stripTrailing());
        if (hasEnded && isWhole) {
            assertThat(command.exitCode()).as(this::told).isZero();
        }
        if (Files.exists(record)) {
            assertThat(nonet("status")).as(this::told).isEqualTo(ExitCode.FAILED);
            assertThat(story.get(story.size() - 1))
                    .contains("unfinished: " + operation.split(" ", -1)[0]);
        }
    }

    private String fault(SeededRandom random) {
        List<String> nodes = new ArrayList<>(names(cluster().topology().nodes()));
        Collections.rotate(nodes, random.between(0, 59));
        String agent = nodes.get(0) + " " + random.oneOf(List.of("consul", "nomad"));
        return random.oneOf(List.of(
                "partition --isolate " + nodes.get(0),
                "partition --isolate " + nodes.get(0),
                "partition " + nodes.get(0) + " / " + nodes.get(1),
                "kill " + agent,
                "kill " + agent,
                "pause " + agent,
                "kill " + nodes.get(0) + " machine"));
    }

    /** @param isFinished else only those are drawn that {@code nonet heal} can finish */
    private String operation(SeededRandom random, boolean isFinished) {
        Topology topology = cluster().topology();
        List<String> nodes = names(topology.nodes());
        // Operations beside a fault are mostly refused unless they are on its node.
        List<String> faulty = nodes.stream()
                .filter(node -> story.stream()
                        .anyMatch(line -> line.matches("(kill|pause|partition --isolate) " + node + "\\b.*")))
                .toList();
        String node = random.oneOf(random.between(0, 1) == 0 || faulty.isEmpty() ? nodes : faulty);
        String agent = random.oneOf(List.of("consul", "nomad"));
        // The cluster keeps at least three servers and one other client.
        List<String> surplus = topology.nomadServers().size() > 3
                ? names(topology.nomadServers())
                : names(topology.nodes().stream()
                        .filter(one -> !one.is(Role.NOMAD_SERVER))
                        .toList());
        String resize = nodes.size() > 4
                ? "node remove " + (surplus.contains(node) ? node : random.oneOf(surplus))
                : "node add " + random.oneOf(nodes);
        List<String> operations = new ArrayList<>(List.of(
                resize,
                resize,
                "node replace " + node + random.oneOf(List.of("", " --keep-data")),
                "node replace " + node + " --new-address" + random.oneOf(List.of("", " --keep-data")),
                "node wipe " + node,
                "configure " + node + " ./level.hcl --agent " + agent + random.oneOf(List.of("", " --restart")),
                "rotate " + random.oneOf(List.of("gossip", "ca", "certificates " + node))));
        if (isFinished) {
            operations.add("restart " + node + " " + random.oneOf(List.of(agent, "machine")));
            operations.add("snapshot restore ./saved");
        }
        return random.oneOf(operations);
    }

    private static List<String> names(List<NodeSpec> nodes) {
        return nodes.stream().map(NodeSpec::name).toList();
    }

    private RunningCluster cluster() {
        return context.open(name);
    }

    /** Returns its exit code. It runs in this process, which saves the start of a JVM. */
    private int nonet(String line) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, UTF_8);
        CliContext own = new CliContext(
                new Terminal(stream, stream, false, false),
                context.clock(),
                folder,
                context.environment(),
                context.engine());
        long start = context.clock().millis();
        int exitCode = new Main(own, false).run(words(line));
        note(line + ": exit code " + exitCode + " after " + (context.clock().millis() - start) / 1000 + " s");
        note(printed.toString(UTF_8).indent(4).stripTrailing());
        return exitCode;
    }

    /** A word that begins with a dot is a file in the test's folder. */
    private String[] words(String line) {
        return Stream.of((line + " --name " + name).split(" ", -1))
                .map(word -> word.startsWith("./") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new);
    }

    private void note(String line) {
        story.add(line);
        System.out.println(line);
    }

    private String told() {
        return String.join("\n", story);
    }
}
