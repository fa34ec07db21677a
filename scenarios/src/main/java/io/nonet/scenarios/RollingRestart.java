package io.nonet.scenarios;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.RaftStatistics;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.steps.MachineProcess;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.ElectionBound;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks a restart of all agents of Consul or Nomad, one by one, while clients write and tasks run. No request to the job fails, and the
 * same allocations and processes run afterwards. No acknowledged write is lost, and each restart stops writes for no longer than one
 * election takes. Not thread-safe.
 */
final class RollingRestart implements ClusterStory {
    /** The count in the file of the job {@code web}. */
    private static final int TASKS = 3;

    /** The longest time between two acknowledged writes on a busy machine, as long as there is a leader. */
    private static final Duration USUAL_GAP = Duration.ofSeconds(1);

    private final RaftSteps raft;
    private final AgentSystem system;
    private final WriteTraffic traffic;
    private final long firstTerm;
    private final List<NodeSpec> left;
    private final Map<NodeSpec, String> processes;

    /** The leader's Raft and the time before one restart. */
    record Before(RaftStatistics leader, long nanos) {}

    private RollingRestart(RaftSteps raft, WriteTraffic traffic, long firstTerm) {
        this.raft = raft;
        this.system = raft.system();
        this.traffic = traffic;
        this.firstTerm = firstTerm;
        this.left = new ArrayList<>(system.agents());
        this.processes = Parallel.byItem(system.agents(), this::process);
    }

    /** @param restartAll restarts or upgrades each agent between {@link #before} and {@link #checkRestarted} */
    static void underLoad(RaftSteps raft, Consumer<RollingRestart> restartAll) {
        try (var workload = WorkloadSteps.begin(raft.cluster(), raft.cluster().machines(), raft.story())) {
            RunningJob web = workload.run("web", TASKS);
            Set<String> allocations = web.runningIds();
            Map<String, List<MachineProcess>> servers = webServers(raft);
            raft.premise(
                    "each client runs one task of the job",
                    () -> assertThat(servers.values()).allMatch(running -> running.size() == 1));
            try (var traffic = workload.askFor(web.id())) {
                whileClientsWrite(raft, restartAll);
                workload.enoughAnswers("at the end", traffic, raft.now());
                workload.noneFailed(traffic);
            }
            raft.check("the same tasks still run", () -> {
                assertThat(web.runningIds()).as("allocations").isEqualTo(allocations);
                assertThat(webServers(raft)).as("processes by client").isEqualTo(servers);
            });
            workload.awaitHealthy(web, TASKS);
        }
    }

    private static Map<String, List<MachineProcess>> webServers(RaftSteps raft) {
        return raft.clients().stream()
                .collect(toMap(
                        NodeSpec::name,
                        client -> MachineProcess.matching(
                                raft.cluster().machines().of(client), "nginx: master")));
    }

    private static void whileClientsWrite(RaftSteps raft, Consumer<RollingRestart> restartAll) {
        NodeSpec first = raft.leader();
        long term = raft.recordLeader(first);
        try (var traffic = raft.writeThroughOthers(first)) {
            RollingRestart rolling = new RollingRestart(raft, traffic, term);
            raft.awaitWrites("before the first restart", traffic, 0);
            restartAll.accept(rolling);
            raft.premise(
                    "each agent was restarted", () -> assertThat(rolling.left).isEmpty());
            raft.step("stop the writes", traffic::close);
            raft.checkNoWriteLost(traffic);
        }
    }

    @Override
    public RunningCluster cluster() {
        return raft.cluster();
    }

    @Override
    public Story story() {
        return raft.story();
    }

    /** The agents that have not been restarted yet. */
    List<NodeSpec> left() {
        return List.copyOf(left);
    }

    Before before(NodeSpec leader) {
        return new Before(system.raft(leader), now());
    }

    /**
     * Waits for an agent that was restarted, and checks that this has caused at most one election.
     *
     * <p>One election is allowed even if the agent is not the leader. The leader steps down when it has not heard from a majority for its
     * lease, 500 ms, and a machine that is starting an agent may be that slow, especially while a follower is down.
     */
    void checkRestarted(NodeSpec node, Before before) {
        step(
                "wait until it answers",
                () -> await(node.name() + " answers", RaftSteps.RESTARTS_WITHIN).until(() -> system.answers(node)));
        premise(
                "the agent runs as a new process",
                () -> assertThat(process(node)).isNotEqualTo(processes.get(node)));
        Bound election = raft.electionTime();
        raft.awaitAgreedLeader(election);
        if (system.servers().contains(node)) {
            raft.awaitCaughtUp(node, before.leader().lastLogIndex());
        }
        awaitReady();
        raft.awaitWrites("after the restart of " + node.name(), traffic, now());
        long term = system.raft(raft.leader()).term();
        check(
                "the restart caused at most one election",
                () -> assertThat(term - before.leader().term())
                        .as("new Raft terms")
                        .isLessThanOrEqualTo(ElectionBound.ROUNDS));
        measure(
                "time-without-acknowledged-writes",
                traffic.gapsAfter(before.nanos(), USUAL_GAP),
                ElectionBound.writeOutage(election, RaftSteps.CALL_TIMEOUT));
        left.remove(node);
        if (system.servers().contains(node) && Collections.disjoint(left, system.servers())) {
            measure("elections", (double) (term - firstTerm), "elections");
        }
    }

    private String process(NodeSpec node) {
        return cluster().machines().of(node).services().processId(system.service());
    }
}
