package io.nonet.reports.model;

import static io.nonet.reports.TestingRun.BEGUN;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.CommandEnded;
import io.nonet.observe.Observation.CommandOutput;
import io.nonet.observe.Observation.CommandStarted;
import io.nonet.observe.Observation.DeploymentChanged;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Verdict;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.TestingRun;
import io.nonet.reports.model.internal.Words;
import io.nonet.reports.summary.internal.Narrative;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The record of a cluster of Nomad alone, which {@code a} leads after its launch. It was saved at 100 s. */
class ClusterOutcomeTest {
    private static final RunStarted STARTED = new RunStarted(
            "run",
            "up",
            BEGUN,
            Optional.empty(),
            List.of(),
            Map.of("nomad", "1.6.3"),
            Map.of(),
            "nonet up",
            Optional.empty());
    private static final String ELECTED = "nomad.raft: entering leader state";
    private static final String FOLLOWS = "nomad.raft: entering follower state";

    private final TestingRun gathered = new TestingRun(STARTED).at(100, new Phase("save logs", Duration.ZERO));
    private final List<TestingRun> commands = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void elect() throws IOException {
        log(1, "a", ELECTED);
    }

    private void log(int second, String node, String text) throws IOException {
        Path log = Files.createDirectories(folder.resolve("nodes/" + node)).resolve("nomad.log");
        Files.writeString(log, BEGUN.plusSeconds(second) + " [INFO]  " + text + "\n", CREATE, APPEND);
    }

    private TestingRun command(int second, String line) {
        commands.add(new TestingRun(STARTED).at(second, new CommandStarted(List.of(line.split(" ")))));
        return commands.get(commands.size() - 1);
    }

    private static Fault fault(String kind, String node, FaultStage stage) {
        return new Fault(
                node + " " + kind,
                kind,
                List.of(node + "/nomad"),
                stage,
                Optional.empty(),
                Optional.of(new Fault.Affected(
                        Optional.of(node), Optional.of("nomad"), Optional.empty(), Optional.empty(), Optional.empty())),
                Optional.empty(),
                Optional.empty());
    }

    /** The allocation {@code new} replaces {@code old}. */
    private static Observation allocation(String id, String node, String desired, String status) {
        return new AllocationChanged(
                id, "web", "web", node, desired, status, id.equals("new") ? Optional.of("old") : Optional.empty());
    }

    private RunReport read() throws IOException {
        Files.move(gathered.write(folder), folder.resolve("gathered.json"));
        Path typed = Files.createDirectory(folder.resolve("commands"));
        for (int i = 0; i < commands.size(); i++) {
            Files.move(commands.get(i).write(typed), typed.resolve(i + ".json"));
        }
        return RunReader.read(new TestingRun(STARTED)
                .at(5, new RunFinished(Verdict.PASSED, "launched"))
                .write(folder));
    }

    @ParameterizedTest
    @EnumSource
    void eachFormatBeginsWithWhatTheClusterDid(ReportFormat format) throws IOException {
        log(20, "a", FOLLOWS);
        gathered.at(10, new DeploymentChanged("d", "web", 1, "failed", "Failed due to progress deadline"));
        command(8, "cp first-command a:/tmp").at(9, new CommandEnded(0));
        command(30, "exec a -- nomad status")
                .at(
                        31,
                        new CommandOutput(
                                "a",
                                1,
                                List.of(),
                                List.of(
                                        "No cluster leader",
                                        "```" + TestingRun.HOSTILE + TestingRun.CONTROL_CHARACTERS)))
                .at(31, new CommandEnded(1));

        String text = format.text(read());

        assertThat(text.substring(0, text.indexOf("first-command")))
                .containsSubsequence(
                        "lasted until the end",
                        "at least 80.0 s. Deployments: 1 failed. 1 command failed.",
                        "web version 1 failed: Failed due to progress deadline",
                        "From 20.0 s to the end of the record",
                        "a: No cluster leader");
        assertThat(TestingRun.controlCharacters(text)).isEmpty();
        if (format == ReportFormat.HTML) {
            assertThat(text).doesNotContain("<img src=x");
        }
    }

    @Test
    void anOutageThatLastsIsCalledSoWithTheTotalOfAll() throws IOException {
        log(20, "a", FOLLOWS);
        log(23, "a", ELECTED);
        log(60, "a", FOLLOWS);
        gathered.at(70, new NodeRegistered("b", "down", true, false));

        assertThat(read().outcome().summary())
                .containsSubsequence("lasted until the end", "40.0 s", "2 times", "43.0 s", "1 client stayed down");
    }

    @Test
    void aRestartComesBeforeTheLossOfTheLeaderThatItCaused() throws IOException {
        log(20, "a", "agent: shutdown complete");
        log(22, "a", ELECTED);
        command(15, "restart a").at(23, fault("restart", "a", FaultStage.INJECTED));

        RunReport run = read();

        assertThat(run.entries())
                .extracting(entry -> Words.seconds(entry.nanos()) + " " + entry.text())
                .containsSubsequence("20.0 s a/nomad", "20.0 s leader: none");
        assertThat(run.outcome().lines())
                .containsExactly("From 20.0 s to 22.0 s (2.0 s) Nomad had no leader. a led before and after.");
    }

    @Test
    void aPausedLeaderIsNoLeaderAndIsNeverHiddenBehindOtherFaults() throws IOException {
        for (int i = 0; i < 25; i++) {
            command(10, "pause follower")
                    .at(10, fault("pause", "follower-" + i, FaultStage.INJECTED))
                    .at(11, fault("pause", "follower-" + i, FaultStage.HEALED));
        }
        command(20, "pause a --for 10s")
                .at(20, fault("pause", "a", FaultStage.INJECTED))
                .at(30, fault("pause", "a", FaultStage.HEALED));

        RunReport run = read();

        assertThat(run.outcome().summary()).isEqualTo("Nomad had no leader for 10.0 s.");
        assertThat(Narrative.of(run).story())
                .anyMatch(sentence -> sentence.endsWith("a was the leader of Nomad."))
                .contains("5 more faults were injected.");
    }

    @Test
    void aLeaderThatWasReplacedWhilePausedDoesNotLeadAgain() throws IOException {
        log(23, "b", ELECTED);
        command(20, "pause a --for 10s")
                .at(20, fault("pause", "a", FaultStage.INJECTED))
                .at(30, fault("pause", "a", FaultStage.HEALED));

        ClusterOutcome outcome = read().outcome();

        assertThat(outcome.lines())
                .containsExactly("From 20.0 s to 23.0 s (3.0 s) Nomad had no leader. a led before, b after.");
        assertThat(outcome.leaderBefore(
                        ClusterSystem.NOMAD, Duration.ofSeconds(20).toNanos()))
                .contains("a");
        assertThat(outcome.leaderBefore(
                        ClusterSystem.NOMAD, Duration.ofSeconds(40).toNanos()))
                .contains("b");
    }

    @Test
    void aLostAllocationStaysLostWhenItsClientComesBack() throws IOException {
        gathered.at(20, new NodeRegistered("b", "down", true, false))
                .at(21, allocation("old", "b", "stop", "lost"))
                .at(22, allocation("new", "c", "run", "running"))
                .at(40, new NodeRegistered("b", "ready", true, false))
                .at(41, allocation("old", "b", "stop", "complete"));

        assertThat(read().outcome().lines())
                .containsExactly(
                        "From 20.0 s to 40.0 s (20.0 s) the client b was down in Nomad.",
                        "At 21.0 s 1 allocation of web was lost: old on b, replaced by new on c (running at 22.0 s).");
    }

    @Test
    void aDrainTellsWhatWasNotReplacedAndAStoppedJobNothing() throws IOException {
        gathered.at(20, new NodeRegistered("b", "ready", false, true))
                .at(21, allocation("old", "b", "stop", "running"))
                .at(21, allocation("new", "c", "run", "pending"))
                .at(22, allocation("other", "b", "stop", "running"))
                .at(50, allocation("stopped", "c", "stop", "complete"));

        assertThat(read().outcome().lines())
                .hasSize(2)
                .endsWith("At 21.0 s 2 allocations of web were stopped on a drained client: old on b, replaced by"
                        + " new on c (not seen running); other on b, with no replacement in the record.");
    }

    @Test
    void manyEventsOfOneKindHideNoneOfAnother() throws IOException {
        for (int second = 10; second < 50; second++) {
            command(second, "exec a -- false").at(second, new CommandEnded(1));
        }
        gathered.at(25, new DeploymentChanged("d", "web", 0, "successful", ""));

        ClusterOutcome outcome = read().outcome();

        assertThat(outcome.summary()).isEqualTo("Deployments: 1 successful. 40 commands failed.");
        assertThat(outcome.events()).hasSize(16);
        assertThat(outcome.lines().get(0)).endsWith("Its output is not recorded, as with a terminal.");
        assertThat(outcome.gaps()).singleElement().asString().contains("leaves out 25 events");
    }

    @Test
    void manyShortOutagesHideNoLongOne() throws IOException {
        for (int second = 10; second < 98; second += second == 24 ? 42 : 2) {
            log(second, "a", FOLLOWS);
            log(second + (second == 24 ? 40 : 1), "a", ELECTED);
        }

        ClusterOutcome outcome = read().outcome();

        assertThat(outcome.events()).hasSize(16).anyMatch(event -> event.text().contains("(40.0 s)"));
    }

    @Test
    void saysWhatItCouldNotSee() throws IOException {
        Files.delete(folder.resolve("nodes/a/nomad.log"));
        gathered.at(100, Observation.Step.warning("no Nomad server answered"));
        command(120, "kill a").at(121, fault("kill", "a", FaultStage.INJECTED));

        assertThat(read().outcome().lines())
                .containsExactly(
                        "The logs of Nomad have no election, so its leaders are unknown. They need the log level INFO.",
                        "The logs and Nomad's state were last saved at 100.0 s, so what the cluster did later is unknown.",
                        "No Nomad server answered.");
    }
}
