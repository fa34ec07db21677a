package io.nonet.cluster;

import io.nonet.client.ClientException;
import io.nonet.client.RaftStatistics;
import io.nonet.cluster.AgentSystem.Self;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.MachineFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Upgrades the agent of a node, as {@link Cluster#upgrade} describes, without checking the version.
 *
 * @param limit the time from the agent's restart until it must report the new version; a slow host gets longer
 */
record AgentUpgrade(Cluster cluster, NodeSpec node, Agent agent, String version, Duration limit) {
    /** A server may convert its data first. Then it reads its Raft log again and waits for the leader. */
    static final Duration START_LIMIT = Duration.ofMinutes(1);

    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);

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
        // Before the restart: from now on the agent starts with the new version, even if this process is killed.
        cluster.recordUpgrade(node, agent, version);
        machine.services().restart(Service.of(agent));
        awaitUpgraded(machine, applied);
    }

    private void awaitUpgraded(Machine machine, long applied) {
        Duration stretched = machine.hostSpeed().stretch(limit);
        try {
            Awaitility.await(agent.title() + " " + version + " on " + node.name())
                    .pollDelay(Duration.ZERO)
                    // Awaitility's default, which a test may have changed.
                    .pollInterval(Duration.ofMillis(100))
                    .atMost(stretched)
                    .until(() -> isUpgraded(report(), applied));
        } catch (ConditionTimeoutException e) {
            String reported =
                    report().map(self -> "it reports version " + self.version()).orElse("it does not answer");
            String log = Boot.endOfLog(machine, Service.of(agent))
                    + "\n  What to do: if it keeps crashing, launch the cluster again. The node cannot go back to its old"
                    + " version, because the new one may have converted its data.";
            throw new NotReadyException(
                    cluster.name(),
                    stretched,
                    List.of("%s: %s is not running version %s: %s. %s"
                            .formatted(node.name(), agent.title(), version, reported, log)));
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
            return Optional.empty();
        }
    }
}
