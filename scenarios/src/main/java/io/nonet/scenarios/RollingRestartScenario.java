package io.nonet.scenarios;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.RaftStatistics;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.ServiceControl;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Scenario;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.MachineProcess;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.WorkloadStory;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** All Nomad agents are restarted one by one while clients write; tasks keep running. */
@NonetTest
@Scenario(
        name = "rolling-restart",
        summary = "Tasks and requests survive a rolling restart of all Nomad agents.",
        typicalSeconds = 25)
public record RollingRestartScenario(Cluster cluster, Story story) implements ClusterStory {
    /** The count in the file of the job {@code web}. */
    private static final int TASKS = 3;

    /** @deprecated {@link RaftStory#awaitCaughtUp} waits for this long */
    @Deprecated
    public static final Duration CATCHES_UP = RaftStory.RESTARTS_WITHIN;

    /** The longest time between two acknowledged writes on a busy machine, as long as there is a leader. */
    private static final Duration USUAL_GAP = Duration.ofSeconds(1);

    @Test
    @DisplayName("restarting Nomad agent by agent stops no task")
    void nomadIsRestartedAgentByAgent() {
        rollingRestart(
                RaftStory.nomad(cluster, story),
                node -> cluster.machine(node).services().restart(Service.NOMAD));
    }

    /**
     * Restarts all agents of Consul or Nomad one by one, as operators do, while clients write and tasks run. The servers come first,
     * the leader last, and each only once autopilot reports all servers as healthy. The agents in client mode follow. No request to the
     * job fails, and the same allocations and processes run afterwards. No acknowledged write is lost, and each restart stops writes for
     * no longer than one election takes.
     *
     * @param restart restarts the agent on a node, or upgrades it
     */
    void rollingRestart(RaftStory raft, Consumer<NodeSpec> restart) {
        try (var workload = WorkloadStory.begin(cluster, story)) {
            RunningJob web = workload.run("web", TASKS);
            Set<String> allocations = web.runningIds();
            Map<String, List<MachineProcess>> processes = webServers();
            premise("each client runs one task of the job", () -> assertThat(processes.values())
                    .allMatch(running -> running.size() == 1));
            try (var traffic = workload.askFor(web.id())) {
                restartAll(raft, restart);
                workload.enoughAnswers("at the end", traffic, now());
                workload.noneFailed(traffic);
            }
            check("the same tasks still run", () -> {
                assertThat(web.runningIds()).as("allocations").isEqualTo(allocations);
                assertThat(webServers()).as("processes by client").isEqualTo(processes);
            });
            workload.awaitHealthy(web, TASKS);
        }
    }

    private Map<String, List<MachineProcess>> webServers() {
        return clients().stream()
                .collect(toMap(
                        NodeSpec::name, client -> MachineProcess.matching(cluster.machine(client), "nginx: master")));
    }

    private void restartAll(RaftStory raft, Consumer<NodeSpec> restart) {
        AgentSystem system = raft.system();
        NodeSpec first = raft.leader();
        long term = raft.recordLeader(first);
        try (var traffic = raft.writeThroughOthers(first)) {
            raft.awaitWrites("before the first restart", traffic, 0);
            raft.leaderLast((next, leader) -> restartOne(raft, restart, next, leader, traffic));
            long elected = system.raft(raft.leader()).term();
            measure("elections", (double) (elected - term), "elections");
            for (NodeSpec node : system.agents()) {
                if (!system.servers().contains(node)) {
                    restartOne(raft, restart, node, raft.leader(), traffic);
                }
            }
            step("stop the writes", traffic::close);
            raft.checkNoWriteLost(traffic);
        }
    }

    /**
     * Restarts one agent, and checks that this causes at most one election.
     *
     * <p>One election is allowed even if the agent is not the leader. The leader steps down when it has not heard from a majority for its
     * lease, 500 ms, and a machine that is starting an agent may be that slow, especially while a follower is down.
     */
    private void restartOne(
            RaftStory raft, Consumer<NodeSpec> restart, NodeSpec node, NodeSpec leader, WriteTraffic traffic) {
        AgentSystem system = raft.system();
        RaftStatistics before = system.raft(leader);
        long since = now();
        ServiceControl services = cluster.machine(node).services();
        String process = services.processId(system.service());
        step(
                "restart the agent of " + node.name() + (node.equals(leader) ? ", the leader" : ""),
                () -> restart.accept(node));
        step("wait until it answers", () -> await(node.name() + " answers", RaftStory.RESTARTS_WITHIN)
                .until(() -> system.answers(node)));
        premise("the agent runs as a new process", () -> assertThat(services.processId(system.service()))
                .isNotEqualTo(process));
        Bound election = raft.electionTime();
        raft.awaitAgreedLeader(election);
        if (system.servers().contains(node)) {
            raft.awaitCaughtUp(node, before.lastLogIndex());
        }
        awaitReady();
        raft.awaitWrites("after the restart of " + node.name(), traffic, now());
        long term = system.raft(raft.leader()).term();
        check(
                "the restart caused at most one election",
                () -> assertThat(term - before.term()).as("new Raft terms").isLessThanOrEqualTo(ElectionBound.ROUNDS));
        measure(
                "time-without-acknowledged-writes",
                traffic.gapsAfter(since, USUAL_GAP),
                ElectionBound.writeOutage(election, RaftStory.CALL_TIMEOUT));
    }

    /** @deprecated use {@link RaftStory#leaderLast} */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public void leaderLast(AgentSystem system, BiConsumer<NodeSpec, NodeSpec> restart) {
        new RaftStory(cluster, story, system).leaderLast(restart);
    }
}
