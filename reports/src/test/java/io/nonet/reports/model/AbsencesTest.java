package io.nonet.reports.model;

import static io.nonet.reports.TestingRun.BEGUN;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.CommandEnded;
import io.nonet.observe.Observation.CommandStarted;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.State;
import io.nonet.observe.Verdict;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.TestingRun;
import io.nonet.reports.model.ClusterOutcome.Event;
import io.nonet.reports.model.ClusterOutcome.Kind;
import io.nonet.reports.model.Lane.Bar;
import io.nonet.reports.model.Lane.Tone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The record of a kept cluster with the server {@code s} and the client {@code c}, which runs an allocation. It was saved at 100 s. */
class AbsencesTest {
    private static final RunStarted STARTED = new RunStarted(
            "run",
            "up",
            BEGUN,
            Optional.empty(),
            List.of(new RunStarted.Node("s", "nomad-server"), new RunStarted.Node("c", "nomad-client")),
            Map.of("nomad", "1.6.3"),
            Map.of(),
            "nonet up",
            Optional.empty());
    private static final String ALLOCATION = "web 1 on c";
    private static final List<String> LANES =
            List.of("Nomad leader", "Nomad members", "s", "s/nomad", "c", "c/nomad", "c in Nomad", ALLOCATION);
    private static final List<Tone> WELL = List.of(Tone.UP, Tone.LEADER);

    private final TestingRun gathered = new TestingRun(STARTED)
            .at(6, new NodeRegistered("c", "ready", true, false))
            .at(7, new AllocationChanged("1", "web", "web", "c", "run", "running", Optional.empty()))
            .at(100, new Phase("save logs", Duration.ZERO));
    private final List<TestingRun> commands = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void launch() throws IOException {
        start(1);
    }

    private void start(int second) throws IOException {
        log(second, "s", "nomad.raft: initial configuration");
        log(second, "s", "serf: EventMemberJoin: s.global");
        log(second + 1, "s", "nomad.raft: entering leader state");
        log(second, "c", "client: started client");
    }

    private void log(int second, String node, String text) throws IOException {
        Path log = Files.createDirectories(folder.resolve("nodes/" + node)).resolve("nomad.log");
        Files.writeString(log, BEGUN.plusSeconds(second) + " [INFO]  " + text + "\n", CREATE, APPEND);
    }

    private void absent(String how, int from, int to, String... nodes) throws IOException {
        for (String node : nodes) {
            log(to, node, "nonet: this machine was " + how + " for " + (to - from) + " s");
        }
    }

    private TestingRun command(int from, int to, String line) {
        commands.add(new TestingRun(STARTED)
                .at(from, new CommandStarted(List.of(line.split(" "))))
                .at(to, new CommandEnded(0)));
        return commands.getLast();
    }

    private void found(State state, String... nodes) {
        for (String node : nodes) {
            gathered.at(100, new NodeState(node, Optional.empty(), state));
        }
    }

    private RunReport read() throws IOException {
        Files.move(gathered.write(folder), folder.resolve("gathered.json"));
        Path typed = Files.createDirectory(folder.resolve("commands"));
        for (int i = 0; i < commands.size(); i++) {
            Files.move(commands.get(i).write(typed), typed.resolve(i + ".json"));
        }
        TestingRun launch = new TestingRun(STARTED);
        for (String node : List.of("s", "c")) {
            launch.at(1, new NodeState(node, Optional.empty(), State.UP))
                    .at(2, new NodeState(node, Optional.of("nomad"), State.UP));
        }
        return RunReader.read(
                launch.at(5, new RunFinished(Verdict.PASSED, "launched")).write(folder));
    }

    private static long nanos(int second) {
        return Duration.ofSeconds(second).toNanos();
    }

    private static Bar at(RunReport run, String lane, int second) {
        List<Bar> bars = run.lanes().stream()
                .flatMap(group -> group.lanes().stream())
                .filter(one -> one.name().equals(lane))
                .flatMap(one -> one.bars().stream())
                .filter(bar -> bar.fromNanos() <= nanos(second) && nanos(second) < bar.toNanos())
                .toList();
        assertThat(bars).as("%s at %d s", lane, second).hasSize(1);
        return bars.getFirst();
    }

    private static void assertWell(RunReport run, int second) {
        assertThat(LANES)
                .allSatisfy(lane ->
                        assertThat(at(run, lane, second).tone()).as(lane).isIn(WELL));
    }

    private static void assertNothingIsWell(RunReport run, int second) {
        assertThat(LANES)
                .allSatisfy(lane ->
                        assertThat(at(run, lane, second).tone()).as(lane).isNotIn(WELL));
    }

    private static Event only(RunReport run, Kind kind) {
        List<Event> events = run.outcome().events().stream()
                .filter(event -> event.kind() == kind)
                .toList();
        assertThat(events).hasSize(1);
        return events.getFirst();
    }

    @Test
    void aStoppedClusterIsDownByItsCommand() throws IOException {
        command(28, 31, "stop");
        log(30, "s", "agent: shutdown complete");
        absent("off", 30, 60, "s", "c");
        start(61);

        RunReport run = read();

        assertWell(run, 20);
        assertNothingIsWell(run, 45);
        assertWell(run, 70);
        assertThat(List.of("s", "c/nomad", "Nomad members", ALLOCATION))
                .allSatisfy(lane -> assertThat(at(run, lane, 45).label()).contains("down", "nonet stop"));
        assertThat(only(run, Kind.MACHINES_OFF).text()).contains("all 2 machines", "30.0 s", "nonet stop");
    }

    @ParameterizedTest
    @EnumSource
    void eachFormatCountsARebootAsATimeWithoutALeader(ReportFormat format) throws IOException {
        absent("off", 30, 60, "s", "c");
        start(61);

        RunReport run = read();

        assertNothingIsWell(run, 45);
        assertThat(format.text(run)).contains("2 machines were off for 30.0 s", "no leader for 32.0 s");
    }

    @Test
    void aHostThatSleptLeadsOnAfterwards() throws IOException {
        absent("paused", 30, 60, "s", "c");

        RunReport run = read();

        assertNothingIsWell(run, 45);
        assertWell(run, 61);
        assertThat(only(run, Kind.MACHINES_PAUSED).toNanos()).hasValue(nanos(60));
    }

    @Test
    void aKilledClientTakesOnlyItsOwnLanesDown() throws IOException {
        absent("off", 30, 60, "c");
        log(62, "c", "client: started client");

        RunReport run = read();

        assertThat(LANES)
                .filteredOn(lane -> at(run, lane, 45).tone() == Tone.DOWN)
                .containsExactly("c", "c/nomad", ALLOCATION);
        assertThat(at(run, "c/nomad", 61).tone()).isEqualTo(Tone.DOWN);
        assertThat(run.outcome().events()).extracting(Event::subject).containsExactly("c");
    }

    @Test
    void aPowerCutIsToldOnceAndEndsItsAllocations() throws IOException {
        command(29, 61, "kill c machine --for 30s")
                .at(30, powerCut(FaultStage.INJECTED))
                .at(60, powerCut(FaultStage.HEALED));
        absent("off", 29, 59, "c");

        RunReport run = read();

        assertThat(at(run, ALLOCATION, 45).label()).contains("down by f1");
        assertThat(run.outcome().events()).isEmpty();
    }

    private static Fault powerCut(FaultStage stage) {
        return new Fault(
                "f1 machine-down",
                "machine-down",
                List.of("c"),
                stage,
                Optional.empty(),
                Optional.of(Fault.Affected.ofNode("c", Optional.empty())),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void aClusterThatIsStillStoppedSaysSoFirst() throws IOException {
        command(28, 31, "stop");
        log(30, "s", "agent: shutdown complete");
        found(State.DOWN, "s", "c");

        RunReport run = read();

        assertNothingIsWell(run, 99);
        assertThat(only(run, Kind.MACHINES_OFF).toNanos()).isEqualTo(OptionalLong.empty());
        assertThat(run.outcome().summary())
                .startsWith("2 machines were down at the end.")
                .contains("at least 70.0 s");
    }

    @Test
    void machinesThatAreFoundDownAreUnknownSinceTheirLastLine() throws IOException {
        log(30, "s", "something");
        log(30, "c", "something");
        found(State.DOWN, "s", "c");

        RunReport run = read();

        assertWell(run, 20);
        assertThat(LANES)
                .allSatisfy(
                        lane -> assertThat(at(run, lane, 31).tone()).as(lane).isEqualTo(Tone.UNKNOWN));
        assertThat(run.outcome().summary()).startsWith("2 machines were down at the end.");
    }

    @Test
    void aServerThatGaveNoLogsMayHaveLed() throws IOException {
        log(30, "s", "nomad.raft: entering follower state");
        found(State.FROZEN, "s");

        RunReport run = read();

        assertThat(at(run, "Nomad leader", 50).tone()).isEqualTo(Tone.UNKNOWN);
        assertThat(run.outcome().events()).isEmpty();
        assertThat(run.outcome().gaps()).hasSize(1);
    }

    @Test
    void allocationsAreUnknownIfNomadGaveNoAnswer() throws IOException {
        gathered.at(100, new NodeState("s", Optional.of("nomad"), State.FROZEN));

        RunReport run = read();

        assertThat(LANES)
                .filteredOn(lane -> at(run, lane, 50).tone() == Tone.UNKNOWN)
                .containsExactly("c in Nomad", ALLOCATION);
    }

    @Test
    void allIsUnknownAfterTheLastSaving() throws IOException {
        command(150, 151, "exec s -- true");

        RunReport run = read();

        assertWell(run, 99);
        assertNothingIsWell(run, 120);
    }

    @Test
    void machinesThatWereOffWhenSavedMayHaveStartedLater() throws IOException {
        command(28, 31, "stop");
        found(State.DOWN, "s", "c");
        command(110, 130, "start");

        assertThat(at(read(), "c", 125).tone()).isEqualTo(Tone.UNKNOWN);
    }

    @Test
    void aNodeWithoutLogsIsUnknown() throws IOException {
        Files.delete(folder.resolve("nodes/c/nomad.log"));
        Files.delete(folder.resolve("nodes/c"));

        RunReport run = read();

        assertThat(at(run, "c/nomad", 50).tone()).isEqualTo(Tone.UNKNOWN);
        assertThat(at(run, "Nomad leader", 50).tone()).isEqualTo(Tone.LEADER);
        assertThat(run.outcome().gaps()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyAbsencesLeaveEachLaneWithOneStateAtATime(long seed) throws IOException {
        Random random = new Random(seed);
        for (int i = 0; i < 20; i++) {
            int to = random.nextInt(100);
            absent(
                    random.nextBoolean() ? "off" : "paused",
                    to - random.nextInt(120),
                    to,
                    random.nextBoolean() ? "s" : "c");
        }

        RunReport run = read();

        for (int second = 7; second < 100; second++) {
            for (String lane : LANES) {
                assertThat(at(run, lane, second).detail()).isNotEmpty();
            }
        }
    }
}
