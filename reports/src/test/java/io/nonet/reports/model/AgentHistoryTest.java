package io.nonet.reports.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.AgentLog;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Verdict;
import io.nonet.reports.TestingRun;
import io.nonet.reports.internal.html.Page;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lanes of a test's run tell what happened, and what is not known. */
class AgentHistoryTest {
    private static final String LEADS = "agent.server.raft: entering leader state";
    private static final String FOLLOWS = "agent.server.raft: entering follower state";

    private final TestingRun run = new TestingRun(new RunStarted(
            "run",
            "run",
            TestingRun.BEGUN,
            Optional.empty(),
            Stream.of("a", "b", "c")
                    .map(name -> new RunStarted.Node(name, "consul-server"))
                    .toList(),
            Map.of("consul", "1.14.3"),
            Map.of(),
            "nonet",
            Optional.empty()));

    @TempDir
    private Path folder;

    private static String line(int second, String text) {
        return TestingRun.BEGUN.plusSeconds(second) + " " + text;
    }

    private void logs(String node, String... lines) {
        run.at(20, new AgentLog(node, "consul", List.of(lines)));
    }

    private void fault(int second, String id, String kind, String target, FaultStage stage, String detail) {
        run.at(second, TestingRun.fault(id, kind, List.of(target), stage, Optional.of(detail)));
    }

    /** The test sees the leader before it cuts it off, and the next one when that is elected. */
    private void cutOffTheLeader() {
        run.at(1, new LeaderChanged(ClusterSystem.CONSUL, Optional.of("a"), Optional.of(2L), Optional.empty()));
        fault(4, "f1", "partition", "a | b,c", FaultStage.INJECTED, "");
        run.at(10, new LeaderChanged(ClusterSystem.CONSUL, Optional.of("b"), Optional.of(3L), Optional.empty()));
    }

    private RunReport read() {
        return RunReader.read(
                run.at(20, new RunFinished(Verdict.PASSED, "done")).write(folder));
    }

    private static List<String> bars(RunReport report, String lane) {
        return report.lanes().stream()
                .flatMap(group -> group.eventful().stream())
                .filter(one -> one.name().equals(lane))
                .flatMap(one -> one.bars().stream())
                .map(bar -> (bar.fromNanos() / 1_000_000_000 + " " + bar.tone() + " " + bar.label()).strip())
                .toList();
    }

    @Test
    void anElectionIsATimeWithoutALeader() {
        cutOffTheLeader();
        logs("a", line(-30, LEADS), line(5, FOLLOWS));
        logs("b", line(9, LEADS));
        logs("c", line(-30, FOLLOWS));

        assertThat(bars(read(), "Consul leader")).containsExactly("0 LEADER a", "5 DOWN none", "9 LEADER b");
    }

    @Test
    void aServerWithoutALogMayHaveLed() {
        cutOffTheLeader();
        logs("a", line(-30, LEADS), line(5, FOLLOWS));
        logs("b", line(9, LEADS));

        assertThat(bars(read(), "Consul leader")).containsExactly("0 LEADER a", "5 UNKNOWN unknown", "9 LEADER b");
    }

    @Test
    void withoutLogsTheLeaderIsUnknownFromTheFaultOn() {
        cutOffTheLeader();

        assertThat(bars(read(), "Consul leader"))
                .containsExactly("1 LEADER a, term 2", "4 UNKNOWN unknown", "10 LEADER b, term 3");
    }

    @Test
    void aRestartThatIsNoFaultIsShownAlsoWithoutAShutdownInTheLog() {
        String running = "agent: Consul agent running!";
        logs("c", line(3, "agent: shutdown complete"), "==> Starting", line(4, ""), line(5, running));
        logs("b", line(7, ""), "==> Starting", line(8, ""), line(9, running));
        RunReport report = read();

        assertThat(bars(report, "c/consul")).endsWith("3 DOWN down", "4 STARTING starting", "5 UP");
        assertThat(bars(report, "b/consul")).endsWith("8 STARTING starting", "9 UP");
    }

    @Test
    void anAgentStaysDownUntilItsLastFaultIsHealed() {
        fault(2, "f1", "kill", "a/consul", FaultStage.INJECTED, "");
        fault(4, "f2", "machine-down", "a", FaultStage.INJECTED, "");
        fault(6, "f1", "kill", "a/consul", FaultStage.HEALED, "");
        fault(7, "f1", "kill", "a/consul", FaultStage.HEAL_PROVED, "");

        assertThat(bars(read(), "a/consul")).last().isEqualTo("4 DOWN down by f2");
    }

    @Test
    void aHealedFaultTellsWhatWasVerifiedAndClaimsNoRecovery() {
        for (String id : List.of("f1", "f2")) {
            fault(1, id, "partition", "a | b,c", FaultStage.INJECTED, "");
            fault(2, id, "partition", "a | b,c", FaultStage.PROVED, "drop");
            fault(3, id, "partition", "a | b,c", FaultStage.HEALED, "");
        }
        fault(4, "f1", "partition", "a | b,c", FaultStage.HEAL_PROVED, Fault.NOT_VERIFIED + ", because of f2");
        fault(5, "f2", "partition", "a | b,c", FaultStage.HEAL_PROVED, "42 probes work as before");
        RunReport report = read();

        assertThat(report.faults()).map(fault -> fault.missingStage().isEmpty()).containsExactly(false, true);
        assertThat(report.faults().get(1).stageTimes()).contains("42 probes");
        assertThat(bars(report, "f1 partition a | b,c")).last().isEqualTo("4 UNPROVED");
        assertThat(Page.ofRun(report)).doesNotContain("recovered");
    }

    @Test
    void anAllocationThatNomadHasRemovedEnds() {
        run.at(1, new AllocationChanged("1", "j", "g", "a", "run", "pending", Optional.empty()));
        run.at(2, new AllocationChanged("1", "j", "g", "a", "stop", AllocationChanged.REMOVED, Optional.empty()));

        assertThat(bars(read(), "g 1 on a")).containsExactly("1 STARTING pending", "2 DONE removed");
    }
}
