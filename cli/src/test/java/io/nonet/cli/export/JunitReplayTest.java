package io.nonet.cli.export;

import static io.nonet.cli.export.TestingRecord.awkwardText;
import static io.nonet.cli.export.TestingRecord.injected;
import static io.nonet.cli.export.TestingRecord.meant;
import static io.nonet.cli.export.TestingRecord.reached;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Fault;
import io.nonet.chaos.FullClientDisk;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.SealFault;
import io.nonet.chaos.SeededRandom;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.link.Partition;
import io.nonet.cli.TestingJavac;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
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
    void textsAndFaultsAreTheSameAfterTheCompiler() throws Exception {
        Random random = new Random(5);
        List<Object> values = new ArrayList<>(
                List.of("é".repeat(40_000), new SealFault("a"), new FullClientDisk("a"), ServiceFault.isolate("db")));
        Stream.generate(() -> awkwardText(random)).limit(1000).forEach(values::add);
        SeededRandom faults = new SeededRandom(5);
        for (int i = 0; i < 10; i++) {
            Fault.Kind.supported().forEach(kind -> values.add(kind.draw(faults, Topology.nineNodes())));
        }
        JavaSource java = new JavaSource();
        String list = values.stream()
                .map(value -> JavaSource.comment(value.toString()) + "\n" + java.value(value, Set.of()))
                .collect(Collectors.joining(",\n"))
                .indent(4);
        java.imports().addAll(List.of("java.util.List", "java.time.Duration"));

        TestingJavac.compile(Files.writeString(
                folder.resolve("Values.java"),
                "import " + String.join("; import ", java.imports())
                        + "; public class Values { public static Object[] all = {" + list + "}; }"));

        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            assertThat(Stream.of((Object[])
                                    loader.loadClass("Values").getField("all").get(null))
                            .map(JunitReplayTest::withoutDescription))
                    .containsExactlyElementsOf(values.stream()
                            .map(JunitReplayTest::withoutDescription)
                            .toList());
        }
    }

    private static Object withoutDescription(Object value) {
        return value instanceof NetworkFault network
                ? List.of(
                        network.links().partition().ways(),
                        network.links().scope(),
                        network.links().effect())
                : value;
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
                        "start",
                        "upgrade --nomad=1.6.3 --consul 1.14.3",
                        "node add nomad-client",
                        "node add node-0",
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
                        "exec all consul members -token=a",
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
    void theAssertionComesWhileTheLastFaultHolds() throws IOException {
        record.ran(0, "kill node-0", injected("f1")).ran(5, "heal", reached("f1", FaultStage.HEALED));

        assertThat(compiled())
                .containsSubsequence("new MachineFault", LibraryCalls.ASSERTION, "healAll", "missing.add");
    }

    private String compiled() throws IOException {
        Path file = folder.resolve("IncidentTest.java");
        String text = JunitReplay.write(record.replay(), file).text();
        TestingJavac.compile(Files.writeString(file, text));
        return text;
    }
}
