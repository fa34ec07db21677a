package io.nonet.cluster.internal.running;

import static java.util.stream.Collectors.toSet;

import io.nonet.client.ClientException;
import io.nonet.client.RaftStatistics;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.HealthCheck;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.OwnServices;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Restarts the agent of a node, and waits until it works again in the version that the topology has for it.
 *
 * @param limit the time for the agent to answer, and then for the node's checks to pass; a slow host and slower timers get longer
 */
public record AgentRestart(
        Cluster cluster,
        ClusterDirectory directory,
        Machines machines,
        KnownOutages outages,
        ClusterCredentials credentials,
        AgentReports reports,
        AgentSystems systems,
        Procedure procedure,
        NodeSpec node,
        Agent agent,
        Duration limit) {
    /** A server may convert its data first. Then it reads its Raft log again and waits for the leader. */
    public static final Duration START_LIMIT = Duration.ofMinutes(1);

    /** An agent may crash once for another reason than its configuration. */
    private static final int MOST_PROCESSES = 3;

    private static final String IF_NOT_STARTED =
            "\n  What to do: if it keeps crashing, launch the cluster again. The node cannot go back"
                    + " to its old version, because the new one may have converted its data.";
    private static final String IF_NOT_PASSING =
            "The node runs the new version.\n  What to do: wait until its checks pass, and then"
                    + " upgrade the other nodes. A check with a long interval may not have run yet.";

    /** If the node reaches no leader, it waits only for an answer. It gives up early on an agent that keeps crashing. */
    void run() {
        run(
                Reachability.hasLeader(directory, machines, outages, systems.get(agent), node) && report().isPresent(),
                false,
                () -> {});
    }

    /** Waits only for an answer. */
    public void runWithoutCatchingUp() {
        run(false, false, () -> {});
    }

    /** @param justBefore runs once the agent's state was read */
    void upgrade(Runnable justBefore) {
        run(
                directory.activeFaults().isEmpty()
                        || Reachability.hasLeader(directory, machines, outages, systems.get(agent), node),
                true,
                justBefore);
    }

    /** @param catchesUp whether to wait for its log and its checks */
    private void run(boolean catchesUp, boolean isUpgrade, Runnable justBefore) {
        Machine machine = machines.of(node);
        // The user's own files may give a server an empty folder. The caller then looks at what becomes of that.
        long applied = catchesUp && !credentials.hasVerbatimFiles()
                ? report().flatMap(AgentStatus::raft)
                        .map(RaftStatistics::appliedIndex)
                        .orElse(0L)
                : 0;
        // Consul goes on running the checks while Nomad restarts.
        Set<String> passed = catchesUp && agent == Agent.CONSUL ? passingChecks() : Set.of();
        Duration timeout = machine.hostSpeed()
                .stretch(limit)
                .plus(catchesUp ? systems.get(agent).timers().slack() : Duration.ZERO);
        justBefore.run();
        machine.services().restart(Service.of(agent));
        reports.forget(node, agent);
        Set<String> processes = new HashSet<>();
        await(
                timeout,
                () -> agentProblem(applied, catchesUp),
                () -> {
                    processes.add(isUpgrade ? "" : machine.services().processId(Service.of(agent)));
                    processes.remove("");
                    return processes.size() > MOST_PROCESSES;
                },
                () -> machine.endOfLog(Service.of(agent)) + (isUpgrade ? IF_NOT_STARTED : ""));
        if (!passed.isEmpty()) {
            await(timeout, () -> checksProblem(passed, isUpgrade), () -> false, () -> isUpgrade ? IF_NOT_PASSING : "");
        }
    }

    /**
     * Waits until there is no problem.
     *
     * @param advice follows the last problem in the exception's message
     */
    private void await(
            Duration timeout, Supplier<Optional<String>> problem, BooleanSupplier isHopeless, Supplier<String> advice) {
        long start = cluster.timeline().nanos();
        procedure
                .lastProblem(timeout, () -> problem.get().map(found -> node.name() + ": " + found), isHopeless)
                .ifPresent(last -> {
                    throw new NotReadyException(
                            cluster.name(),
                            Duration.ofSeconds(cluster.timeline().since(start).toSeconds()),
                            List.of(last + ". " + advice.get()));
                });
    }

    private Optional<String> agentProblem(long applied, boolean catchesUp) {
        String version = cluster.topology().versions(node).of(agent);
        // Without a leader, an agent with ACLs cannot check the token that its report needs.
        if (!catchesUp && systems.get(agent).answers(node)) {
            return Optional.empty();
        }
        Optional<AgentStatus> report = report();
        if (report.isEmpty()
                && credentials.hasVerbatimFiles()
                && systems.get(agent).answers(node)) {
            return Optional.empty();
        }
        return report.filter(self -> self.version().equals(AgentSystem.withoutSuffix(version)))
                        .filter(self ->
                                self.raft().map(RaftStatistics::appliedIndex).orElse(applied) >= applied)
                        .isPresent()
                ? Optional.empty()
                : Optional.of("%s is not running version %s: %s"
                        .formatted(
                                agent.title(),
                                version,
                                report.map(self -> "it reports version " + self.version())
                                        .orElse("it does not answer")));
    }

    /** The ids of the checks that pass at the node's Consul agent, without those of the agents; empty if it does not answer. */
    private Set<String> passingChecks() {
        try {
            return cluster.consul(node).services().checks().values().stream()
                    .filter(check -> check.isPassing() && !OwnServices.NAMES.contains(check.serviceName()))
                    .map(HealthCheck::checkId)
                    .collect(toSet());
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return Set.of();
        }
    }

    /**
     * Which of these checks still exist, but do not pass again yet.
     *
     * <p>A restarted Consul agent takes each check as critical until its first run, up to one interval later. The servers learn of both
     * changes up to seconds late. So the agent is asked first: until its checks pass, the servers may show the state before the restart.
     */
    private Optional<String> checksProblem(Set<String> passed, boolean isUpgrade) {
        ConsulClient consul = cluster.consul(node);
        try {
            List<HealthCheck> atAgent = consul.services().checks().values().stream()
                    .filter(check -> passed.contains(check.checkId()))
                    .toList();
            String name = atAgent.stream().map(HealthCheck::node).findFirst().orElse(node.name());
            // The user's limits are not for Nonet's calls.
            ConsulClient servers = credentials.hasVerbatimFiles() ? cluster.consul() : consul;
            Set<String> atServers = servers.with(Consistency.CONSISTENT).health().node(name).stream()
                    .filter(HealthCheck::isPassing)
                    .map(HealthCheck::checkId)
                    .collect(toSet());
            List<String> failing = atAgent.stream()
                    .filter(check -> !check.isPassing() || !atServers.contains(check.checkId()))
                    .map(check -> check.name() + " is " + check.status().label()
                            + (check.isPassing() ? ", but not yet for the servers" : ""))
                    .sorted()
                    .toList();
            return failing.isEmpty()
                    ? Optional.empty()
                    : Optional.of("checks that passed before the " + (isUpgrade ? "upgrade" : "restart")
                            + " do not pass again: " + String.join("; ", failing));
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return Optional.of("cannot read its checks afterwards: " + e.getMessage())
                    .filter(any -> !credentials.hasVerbatimFiles() || !AgentRefusals.isRefusal(e));
        }
    }

    /** The agent's report on itself; empty if it does not answer. */
    Optional<AgentStatus> report() {
        try {
            AgentStatus self = systems.get(agent).self(node);
            return Optional.of(new AgentStatus(AgentSystem.withoutSuffix(self.version()), self.raft()));
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return Optional.empty();
        }
    }
}
