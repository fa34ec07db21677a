package io.nonet.export.internal;

import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.internal.fault.FaultJson;
import io.nonet.cli.internal.command.SecretMask;
import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.RecordedCommand;
import io.nonet.topology.Layout;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The record of a cluster of three machines, with times in seconds. */
final class TestingRecord {
    private static final List<String> PIECES = List.of(
            "'",
            "\"",
            "\"\"\"",
            "\\",
            "\n",
            "\r",
            " ",
            "\t",
            "$(touch bad)",
            "`touch bad`",
            "$HOME",
            "EOF\n",
            "*/",
            "\\u000a",
            "\\u",
            "é",
            "😀",
            "’",
            "\033",
            "*",
            "~/",
            "#",
            "%s",
            "@STEPS@",
            "a",
            "done",
            ";",
            "}",
            "import x;\n");

    private final Path folder;
    private final List<List<TimedObservation<?>>> commands = new ArrayList<>();

    private final List<TimedObservation<?>> history = new ArrayList<>();

    TestingRecord(Path folder) {
        this.folder = folder;
    }

    static String awkwardText(Random random) {
        return random.ints(random.nextInt(7), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    /** A command that succeeds at once. */
    TestingRecord ran(int second, String line, Observation... seen) {
        return began(second, List.of(line.split(" "))).saw(second, seen).saw(second, new Observation.CommandEnded(0));
    }

    /** An {@code exec} that ends with 1 at once, and these lines of standard error. */
    TestingRecord failed(int second, String line, String... errors) {
        return began(second, List.of(line.split(" ")))
                .saw(
                        second,
                        new Observation.CommandOutput("node-0", 1, List.of(), List.of(errors)),
                        new Observation.CommandEnded(1));
    }

    /** What the agents' logs and Nomad tell. Call it in the order of time. */
    TestingRecord changed(int second, Observation... seen) {
        for (Observation observation : seen) {
            history.add(new TimedObservation<>(Instant.ofEpochSecond(second), 0, observation));
        }
        return this;
    }

    /** Of Consul; null for none. */
    static Observation leader(@Nullable String node) {
        return new Observation.LeaderChanged(
                ClusterSystem.CONSUL, Optional.ofNullable(node), Optional.empty(), Optional.empty());
    }

    static Observation running(String id, String node) {
        return new Observation.AllocationChanged(id, "web", "web", node, "run", "running", Optional.empty());
    }

    TestingRecord began(int second, List<String> words) {
        commands.add(new ArrayList<>());
        return saw(second, new Observation.CommandStarted(SecretMask.words(words)));
    }

    TestingRecord saw(int second, Observation... seen) {
        for (Observation observation : seen) {
            commands.get(commands.size() - 1)
                    .add(new TimedObservation<>(Instant.ofEpochSecond(second), 0, observation));
        }
        return this;
    }

    Observation file(String name, String text) throws IOException {
        Path copy = Files.writeString(Files.createTempFile(folder, "copy", ""), text);
        return new Observation.CommandInput(name, Optional.of(copy.toString()));
    }

    static Observation meant(String word, String... nodes) {
        return new Observation.NodesNamed(word, List.of(nodes));
    }

    static Observation injected(String id, Fault fault) {
        return new Observation.Fault(
                id + " " + fault.kind(),
                fault.kind(),
                fault.targets(),
                FaultStage.INJECTED,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(FaultJson.MAPPER.valueToTree(fault).toString()));
    }

    static Observation injected(String id) {
        return injected(id, new MachineFault("node-0"));
    }

    static Observation reached(String id, FaultStage stage) {
        return new Observation.Fault(
                id + " kill",
                "kill",
                List.of(),
                stage,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    Replay replay() {
        return replay(Topology.builder().layout(Layout.THREE).acl(true).vault(true));
    }

    Replay replay(Topology.Builder builder) {
        Topology topology = builder.subnet(Subnet.parse("10.83.7.0/24")).build();
        return ReplayReader.read(
                "run",
                topology,
                commands.stream()
                        .map(seen -> new RecordedCommand(folder, new Observations(seen)))
                        .toList(),
                history,
                List.of());
    }
}
