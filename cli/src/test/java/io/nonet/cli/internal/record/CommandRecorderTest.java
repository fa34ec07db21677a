package io.nonet.cli.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingMachine;
import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.LaunchedTopology;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.observe.Observation.CommandCalled;
import io.nonet.observe.Observation.NodesNamed;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.KeptRun;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.model.RunReader;
import io.nonet.topology.Subnet;
import io.nonet.topology.internal.Addresses;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CommandRecorderTest {
    private final TestingTerminal terminal = TestingTerminal.plain();
    private CliContext context;
    private RunningCluster cluster;
    private ProvisionedCluster found;
    private KeptRun run;

    @BeforeEach
    void launch(@TempDir Path folder) {
        Clock clock = Clock.systemUTC();
        context = new CliContext(terminal.terminal(), clock, folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
        cluster = StandingCluster.of(folder, node -> new TestingMachine(node, "10.64.0.11", 1, true));
        RunRecord launch = RunRecord.start(
                folder.resolve("runs"),
                "up nonet",
                Optional.empty(),
                Optional.empty(),
                cluster.topology(),
                Map.of(),
                "nonet up",
                clock);
        launch.finish(Verdict.PASSED, "ready");
        run = new KeptRun(launch.folder().path());
        Lease lease = new Lease(
                launch.folder().runId(),
                Owner.current(),
                true,
                Instant.MAX,
                cluster.directory().path());
        found = new ProvisionedCluster("nonet", Optional.empty(), Optional.of(lease), List.of(), true);
    }

    private CommandRecorder start(String line, String... inputs) {
        CommandRecorder recorder = new CommandRecorder(context, List.of(line.split(" ")));
        recorder.connected(
                found, cluster, cluster.provisioner(), cluster.directory(), cluster.machines(), List.of(inputs));
        return recorder;
    }

    @Test
    void commandsThatOverlapOrAreKilledLeaveTheOthersWhole() throws IOException {
        start("pause consul-0 --name=nonet");
        try (Stream<Path> files = Files.list(run.commandsFolder())) {
            Files.writeString(files.findFirst().orElseThrow(), "{\"time\":", StandardOpenOption.APPEND);
        }
        Files.createFile(run.commandsFolder().resolve("empty.json"));
        Parallel.forEach(
                List.of(0, 1, 2, 3),
                code -> start("exec --name nonet consul-1 -- x --name y").ended(code));

        assertThat(run.commands())
                .extracting(command -> command.exitCode().orElse(-1))
                .containsExactlyInAnyOrder(-1, 0, 1, 2, 3);
        assertThat(run.commands().get(0).words()).containsExactly("pause", "consul-0");
        assertThat(run.commands().get(1).words()).containsExactly("exec", "consul-1", "--", "x", "--name", "y");
        assertThat(terminal.said()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(ReportFormat.class)
    void eachFormatHasTheCommandsAndNoPass(ReportFormat format) {
        start("exec consul-0 -- uptime <script>").ended(0);
        String text = format.text(RunReader.read(run.runFile()));
        assertThat(text.replaceAll("(?s)<style>.*</style>", ""))
                .contains("-- uptime")
                .doesNotContain("passed", "SUCCESSFUL", "<error");
    }

    @Test
    void keepsEachCallAsData() {
        start("restart --force consul-0 consul").ended(0);

        CommandCalled call =
                run.commands().get(0).observations().values(CommandCalled.class).get(0);
        assertThat(call.options()).containsExactly("--force");
        assertThat(call.operands()).containsExactly("consul-0", "consul");
        assertThat(call.invocations().get(0))
                .map(CommandCalled.Invocation::method)
                .containsExactly("forced", "restart");
    }

    @Test
    void anIdOfAClientIsKnownButATokenIsNot() {
        String id = "1a2b3c4d-1111-4222-8333-444455556666";
        String token = "9a2b3c4d-1111-4222-8333-444455556666";

        TypedIds ids = TypedIds.of(List.of("nomad node status 1a2b", id, token), Map.of(id, "node-1"), List.of());

        assertThat(ids.words()).containsExactly("nomad node status 1a2b", "1a2b3c4d-...", token);
        assertThat(ids.nodes())
                .containsExactly(
                        new NodesNamed("1a2b", List.of("node-1")), new NodesNamed("1a2b3c4d-...", List.of("node-1")));
    }

    @Test
    void aStoredValueHasTheSameMarkWhereItComesBack() {
        for (String line : List.of(
                "consul kv put a hunter22", "consul kv put b consul", "echo hunter22 consul", "grep -q consul")) {
            start("exec consul-0 -- " + line).ended(0);
        }

        assertThat(run.commands())
                .extracting(command -> String.join(" ", command.words()))
                .containsExactlyInAnyOrder(
                        "exec consul-0 -- consul kv put a [secret:VALUE_1]",
                        "exec consul-0 -- consul kv put b [secret:VALUE_2]",
                        "exec consul-0 -- echo [secret:VALUE_1] consul",
                        "exec consul-0 -- grep -q [secret:VALUE_2]");
        cluster.directory().delete();
        assertThat(cluster.directory().path()).doesNotExist();
    }

    @Test
    void secretsStayOutOfWordsErrorsAndCopies() throws IOException {
        Files.writeString(cluster.directory().path().resolve("consul-gossip.key"), "plainword");
        Files.writeString(context.workingDirectory().resolve("a.hcl"), "password = \"hunter2\"\nother = \"plainword\"");
        Files.writeString(context.workingDirectory().resolve("a.snap"), "\0hunter2");
        CommandRecorder recorder = start("exec consul-0 -- x -token=hunter2 plainword", "a.hcl", "a.snap");
        recorder.failed(new IllegalStateException("refused: password = \"hunter2\""));
        recorder.ended(1);

        assertThat(run.commands().get(0).files().get("a.hcl")).isPresent();
        assertThat(RunReader.read(run.runFile()).failures()).hasSize(1);
        try (Stream<Path> files = Files.walk(run.folder())) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("hunter2", "plainword"));
        }
    }

    @Test
    void aFullRecordTakesNoMoreAndSaysSo() throws IOException {
        start("heal").ended(0);
        try (RandomAccessFile large =
                new RandomAccessFile(run.commandsFolder().resolve("copy").toFile(), "rw")) {
            large.setLength((long) KeptRun.MOST_MEBIBYTES << 20);
        }
        start("heal").ended(0);

        assertThat(run.commands()).hasSize(1);
        assertThat(terminal.said()).contains(KeptRun.FULL);
        assertThat(RunReader.read(run.runFile()).ending().reason()).contains(KeptRun.FULL);
    }

    @Test
    void aCommandThatFindsNoRoomIsNamedAsMissing() throws IOException {
        // No folder can be made for the commands.
        Files.createFile(run.commandsFolder());
        start("pause consul-0").ended(0);
        Files.delete(run.commandsFolder());
        start("heal").ended(0);

        assertIncomplete();
    }

    @Test
    void aCommandThatAPowerCutHasEmptiedIsNamedAsMissing() throws IOException {
        start("heal").ended(0);
        assertThat(run.lacksCommands()).isFalse();
        Files.createFile(run.commandsFolder().resolve("1-emptied.json"));

        assertIncomplete();
    }

    private void assertIncomplete() {
        assertThat(run.commands()).hasSize(1);
        assertThat(ReportFormat.values())
                .allSatisfy(format -> assertThat(format.text(RunReader.read(run.runFile())))
                        .containsIgnoringCase(KeptRun.INCOMPLETE));
        LaunchedTopology.write(
                RunFolder.of(run.folder()),
                cluster.topology(),
                Addresses.assign(cluster.topology(), Subnet.parse("10.64.0.0/24")),
                text -> text);
        assertThat(Exporter.installed().script(run.runFile()).notes())
                .anyMatch(note -> note.contains(KeptRun.INCOMPLETE));
    }

    @Test
    void aDamagedOrDeletedRunStopsNoCommand() throws IOException {
        Files.writeString(run.runFile(), "damaged\n");
        start("heal").ended(0);
        assertThat(terminal.said()).contains("run.json");

        RunFolder.of(run.folder()).delete();
        start("down").ended(0);
        assertThat(run.folder()).doesNotExist();
    }
}
