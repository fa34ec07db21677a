package io.nonet.export.internal;

import static io.nonet.export.internal.TestingRecord.awkwardText;
import static io.nonet.export.internal.TestingRecord.injected;
import static io.nonet.export.internal.TestingRecord.leader;
import static io.nonet.export.internal.TestingRecord.meant;
import static io.nonet.export.internal.TestingRecord.reached;
import static io.nonet.export.internal.TestingRecord.running;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.cli.TestingJavac;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JunitReplayTest {
    private final Path folder;
    private final TestingRecord record;

    JunitReplayTest(@TempDir Path folder) {
        this.folder = folder;
        this.record = new TestingRecord(folder);
    }

    @Test
    void textsAndValuesAreTheSameAfterTheCompiler() throws Exception {
        Random random = new Random(5);
        List<Object> values = new ArrayList<>(List.of(
                "é".repeat(40_000),
                new Effect.Latency(Duration.ofMillis(20), Duration.ZERO),
                new Effect.Refuse(),
                Scope.ALL,
                DrainSpec.forced(),
                7));
        Stream.generate(() -> awkwardText(random)).limit(1000).forEach(values::add);
        JavaSource java = new JavaSource();
        String list = values.stream()
                .map(value -> JavaSource.comment(value.toString()) + "\n"
                        + (value instanceof String text ? JavaSource.literal(text) : java.value(Calls.argument(value))))
                .collect(Collectors.joining(",\n"))
                .indent(4);

        TestingJavac.compile(Files.writeString(
                folder.resolve("Values.java"),
                java.imports() + "public class Values { public static Object[] all = {" + list + "}; }"));

        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            assertThat((Object[]) loader.loadClass("Values").getField("all").get(null))
                    .containsExactlyElementsOf(values);
        }
    }

    @Test
    void everyCommandCompilesAgainstThePublicLibrary() throws IOException {
        Random random = new Random(6);
        record.began(0, List.of("partition", "--isolate", "leader:consul", "--tasks", "--for", "5s"))
                .saw(
                        0,
                        meant("leader:consul", "node-1"),
                        injected("f1", TaskPartition.drop(Partition.isolate(Topology.of(Layout.THREE), "node-1"))))
                .saw(5, reached("f1", FaultStage.HEALED), new Observation.CommandEnded(1))
                .ran(1, "restart node-0 machine --force --no-repair", injected("f2"))
                .ran(9, "configure all a.hcl --restart", record.file("a.hcl", "a = 1\n"))
                .ran(9, "cp a leader:consul:/tmp", record.file("a", awkwardText(random)));
        Stream.of(
                        "heal --wait",
                        "stop",
                        "stop node-1 nomad",
                        "drain node-2",
                        "slow node-0 node-1 --latency 20ms",
                        "partition node-0 / node-1 --mode refuse --protocol tcp",
                        "start",
                        "upgrade --nomad=1.6.3 --consul 1.14.3",
                        "node add nomad-client",
                        "node add node-0",
                        "rotate certificates node-0",
                        "node remove node-3",
                        "node replace node-1 --keep-data",
                        "node wipe all --force",
                        "snapshot save b",
                        "snapshot restore b",
                        "snapshot restore b/nomad.snap --keystore b/keystore",
                        "rotate gossip --agent consul",
                        "rotate certificates --lifetime 30s",
                        "rotate ca",
                        "cp node-0:/etc .",
                        "exec all -- consul members -token=a",
                        "exec all vault login a")
                .forEach(line -> record.ran(9, line));
        assertThat(record.replay().omissions()).isEmpty();
        for (int i = 0; i < 50; i++) {
            List<String> words =
                    List.of("exec", "node-0", "--", awkwardText(random), awkwardText(random), "a".repeat(i * 2));
            record.began(9, words).began(9, words).saw(9, new Observation.CommandEnded(0));
        }

        assertThat(compiled()).doesNotContain(".internal.", "io.nonet.cli");
    }

    @Test
    void aPartitionAndItsHealingAreShortAndWaitForStates() throws IOException {
        record.changed(0, leader("node-1"))
                .changed(13, leader(null))
                .changed(14, leader("node-2"))
                .ran(10, "partition --isolate node-1", injected("f1"))
                .failed(17, "exec node-1 -- consul kv get a", "Error: 500 (No cluster leader)")
                .ran(18, "exec node-2 -- consul kv get a")
                .ran(20, "heal f1 --wait", reached("f1", FaultStage.HEALED));

        assertThat(compiled())
                .containsSubsequence(
                        "@NonetTest(layout = \"three\", acl = true",
                        "String leader = operator.awaitLeader(Agent.CONSUL);",
                        "Injections fault = operator.isolate(leader);",
                        "String leader2 = operator.awaitLeader(Agent.CONSUL);",
                        "// TODO: replace this symptom",
                        "operator.exec(leader, ",
                        "\"exited with code 1:\", \"Error: 500\", \"No cluster leader\"",
                        "operator.exec(leader2, ",
                        "operator.heal(fault);",
                        "operator.awaitReady();")
                .doesNotContain("node-", "hold", "abort", "private")
                .satisfies(text -> assertThat(text.lines()).hasSizeLessThanOrEqualTo(45));
    }

    @Test
    void holdsOnlyForARealPauseDuringAFault() throws IOException {
        record.changed(0, leader("node-1"))
                .changed(52, leader(null))
                .ran(0, "exec all -- true")
                .ran(50, "kill followers:consul", meant("followers:consul", "node-0", "node-2"), injected("f1"))
                .ran(73, "exec node-1 -- true")
                .ran(77, "restart node-0");

        assertThat(compiled())
                .containsSubsequence(
                        "49 s before step 2",
                        "String follower = operator.others(\"consul-server\", leader).get(0);",
                        "operator.awaitNoLeader(Agent.CONSUL);",
                        "operator.hold(Duration.ofSeconds(20));",
                        "operator.restart(follower);")
                .containsOnlyOnce("operator.hold(");
    }

    @Test
    void theNameOfAClientFollowsItsJob() throws IOException {
        record.changed(2, running("1a2b3c4d", "nomad-client-2"))
                .changed(5, new Observation.NodeRegistered("nomad-client-2", "down", true, false))
                .ran(0, "exec nomad-client-0 -- true")
                .ran(3, "kill nomad-client-2", injected("f1"))
                .ran(6, "exec nomad-client-0 -- nomad alloc status 1a2b3c4d");

        assertThat(compiled(record.replay(Topology.builder().nomadClients(4))))
                .containsSubsequence(
                        "@RegisterExtension",
                        "String jobClient = operator.awaitAllocations(\"web\", \"running\", 1).get(0).nodeName();",
                        "operator.kill(jobClient);",
                        "operator.awaitDown(Agent.NOMAD, jobClient);",
                        "operator.exec(otherClient,",
                        "allocationId.substring(0, 8)");
    }

    @Test
    void aRefusedOperationMustBeRefusedInTheSameWords() throws IOException {
        record.began(0, List.of("restart", "all"))
                .saw(
                        1,
                        Observation.Step.failed(
                                "nonet restart", Duration.ZERO, "Refused: node-1 is needed for the quorum"),
                        new Observation.CommandEnded(3));

        assertThat(compiled())
                .containsSubsequence(
                        "assertThatThrownBy(() -> operator.restart(\"all\"))",
                        "\"Refused\", \"is needed for the quorum\"")
                .doesNotContain("abort");
    }

    @Test
    void aTestThatChecksNothingIsSkippedAndShowsWhereTheFaultHolds() throws IOException {
        record.ran(0, "exec all -- true")
                .ran(1, "kill node-0 --for 30s", injected("f1"), reached("f1", FaultStage.HEALED));

        assertThat(compiled())
                .containsSubsequence(
                        "operator.kill(",
                        "operator.hold(Duration.ofSeconds(30));",
                        "// TODO",
                        "operator.heal(fault);",
                        "abort(");
    }

    private String compiled() throws IOException {
        return compiled(record.replay());
    }

    private String compiled(Replay replay) throws IOException {
        Path file = folder.resolve("IncidentTest.java");
        String text = JunitReplay.write(replay, file).text();
        TestingJavac.compile(Files.writeString(file, text));
        return text;
    }
}
