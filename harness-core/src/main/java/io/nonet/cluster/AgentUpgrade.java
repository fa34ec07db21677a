package io.nonet.cluster;

import static java.util.stream.Collectors.toSet;

import io.nonet.client.ClientException;
import io.nonet.client.RaftStatistics;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.HealthCheck;
import io.nonet.cluster.AgentSystem.Self;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.MachineFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Upgrades the agent of a node, as {@link Cluster#upgrade} describes, without checking the version.
 *
 * @param limit the time for the restarted agent to report the new version, and then for the node's checks to pass; a slow host gets longer
 */
record AgentUpgrade(Cluster cluster, NodeSpec node, Agent agent, String version, Duration limit) {
    /** A server may convert its data first. Then it reads its Raft log again and waits for the leader. */
    static final Duration START_LIMIT = Duration.ofMinutes(1);

    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);

    private static final String IF_NOT_STARTED =
            "\n  What to do: if it keeps crashing, launch the cluster again. The node cannot go back"
                    + " to its old version, because the new one may have converted its data.";
    private static final String IF_NOT_PASSING =
            "The node runs the new version.\n  What to do: wait until its checks pass, and then"
                    + " upgrade the other nodes. A check with a long interval may not have run yet.";

    void run() {
        Machine machine = cluster.machine(node);
        Optional<Self> before = report();
        if (cluster.topology().versions(node).of(agent).equals(version) && isUpgraded(before, 0)) {
            return;
        }
        long applied =
                before.flatMap(Self::raft).map(RaftStatistics::appliedIndex).orElse(0L);
        machine.install(agent, version);
        machine.write(MachineFiles.upgrade(
                agent, version, path -> machine.run(COMMAND_LIMIT, "cannot read " + path, List.of("cat", path))));
        // Consul goes on running the checks while Nomad restarts.
        Set<String> passed = agent == Agent.CONSUL ? passingChecks() : Set.of();
        // Before the restart: from now on the agent starts with the new version, even if this process is killed.
        cluster.recordUpgrade(node, agent, version);
        machine.services().restart(Service.of(agent));
        await(machine, () -> agentProblem(applied), () -> Boot.endOfLog(machine, Service.of(agent)) + IF_NOT_STARTED);
        if (!passed.isEmpty()) {
            await(machine, () -> checksProblem(passed), () -> IF_NOT_PASSING);
        }
    }

    /**
     * Waits until there is no problem.
     *
     * @param advice follows the last problem in the exception's message
     */
    private void await(Machine machine, Supplier<Optional<String>> problem, Supplier<String> advice) {
        Duration stretched = machine.hostSpeed().stretch(limit);
        try {
            Awaitility.await(agent.title() + " " + version + " on " + node.name())
                    .pollDelay(Duration.ZERO)
                    // Awaitility's default, which a test may have changed.
                    .pollInterval(Duration.ofMillis(100))
                    .atMost(stretched)
                    .until(() -> problem.get().isEmpty());
        } catch (ConditionTimeoutException e) {
            throw new NotReadyException(
                    cluster.name(),
                    stretched,
                    problem.get().map(last -> node.name() + ": " + last + ". " + advice.get()).stream()
                            .toList());
        }
    }

    private Optional<String> agentProblem(long applied) {
        Optional<Self> report = report();
        return isUpgraded(report, applied)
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
                    .filter(check -> check.isPassing() && !AgentSystem.OWN_SERVICES.contains(check.serviceName()))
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
    private Optional<String> checksProblem(Set<String> passed) {
        ConsulClient consul = cluster.consul(node);
        try {
            List<HealthCheck> atAgent = consul.services().checks().values().stream()
                    .filter(check -> passed.contains(check.checkId()))
                    .toList();
            Set<String> atServers = consul.with(Consistency.CONSISTENT).health().node(node.name()).stream()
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
                    : Optional.of(
                            "checks that passed before the upgrade do not pass again: " + String.join("; ", failing));
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return Optional.of("cannot read its checks after the upgrade: " + e.getMessage());
        }
    }

    /** Whether the agent reports the new version and, if it is a server, has applied its log up to this index. */
    private boolean isUpgraded(Optional<Self> report, long applied) {
        return report.filter(self -> self.version().equals(AgentSystem.withoutSuffix(version)))
                .filter(self -> self.raft().map(RaftStatistics::appliedIndex).orElse(applied) >= applied)
                .isPresent();
    }

    /** The agent's report on itself; empty if it does not answer. */
    private Optional<Self> report() {
        try {
            Self self = new AgentSystem(cluster, agent).self(node);
            return Optional.of(new Self(AgentSystem.withoutSuffix(self.version()), self.raft()));
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return Optional.empty();
        }
    }
}
