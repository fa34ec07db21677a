package io.nonet.scenarios;

import static io.nonet.scenarios.ShellJob.SLEEP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injections;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.operator.Operator;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The tests of the commands cover all methods. These use them as a test does, on a cluster that is reset in between. */
@NonetTest(layout = "three")
class OperatorIT {
    @Test
    void healingEndsOnlyTheOperatorsDrains(Cluster cluster) {
        Operator operator = Operator.on(cluster);
        RunningJob job = RunningJob.deploy(cluster, new ShellJob("moved", "raw_exec", "", "", SLEEP).file());
        String first = job.running().get(0).nodeName();

        operator.drain(first);
        job.awaitHealthy();
        String second = job.running().get(0).nodeName();
        assertThat(second).isNotEqualTo(first);
        NodeSpec idle = cluster.nodes("all").stream()
                .filter(node -> !List.of(first, second).contains(node.name()))
                .findFirst()
                .orElseThrow();
        String idleId = cluster.nomad().nodes().list().stream()
                .filter(node -> node.name().equals(idle.name()))
                .findFirst()
                .orElseThrow()
                .id();
        cluster.nomad().nodes().drain(idleId, DrainSpec.forced());
        operator.heal();

        assertThat(cluster.nomad().nodes().list())
                .filteredOn(node -> !node.isEligible())
                .extracting(node -> node.name())
                .containsExactly(idle.name());
    }

    @Test
    void stoppedAgentStaysDownUntilItsFaultIsClosed(RunningCluster cluster) {
        Operator operator = Operator.on(cluster);
        NodeSpec leader = cluster.leaders().consul();
        var services = cluster.machines().of(leader).services();

        try (Injections stopped = operator.stop("leader:consul")) {
            operator.hold(Duration.ofSeconds(3));
            assertThat(services.isRunning(Service.CONSUL)).isFalse();
            assertThat(services.isRunning(Service.NOMAD)).isTrue();
            assertThat(stopped.each()).hasSize(1);
        }
        operator.awaitReady();

        assertThat(services.isRunning(Service.CONSUL)).isTrue();
    }

    @Test
    void lastingFaultIsHealedAndTellsItsSteps(RunningCluster cluster) {
        List<String> lines = new CopyOnWriteArrayList<>();

        Injections cut = Operator.on(cluster)
                .reportingTo(lines::add)
                .lasting(Duration.ofSeconds(1))
                .isolate("node-2");

        String id = cut.each().get(0).id();
        assertThat(lines).filteredOn(line -> line.startsWith(id)).hasSizeGreaterThanOrEqualTo(3);
        assertThat(Chaos.on(cluster).active()).isEmpty();
        assertThat(cluster.readiness().check().problems()).isEmpty();
    }

    @Test
    void drainWithoutWaitingReturnsWhileItIsStuck(Cluster cluster) {
        Operator operator = Operator.on(cluster);
        operator.drain(operator.others("nomad-client", "node-0").toArray(String[]::new));
        RunningJob job = RunningJob.deploy(cluster, new ShellJob("stuck", "", "count = 2", SLEEP).file());

        operator.withoutWaiting().drain(DrainSpec.withoutDeadline(), "node-0");

        assertThat(job.running()).isNotEmpty();
        assertThat(operator.status().problems()).hasSize(3).allMatch(problem -> problem.contains("nonet heal"));
        operator.heal();
        operator.awaitReady();
    }

    @Test
    void wrongWordChangesNothing(RunningCluster cluster) {
        Operator operator = Operator.on(cluster);

        assertThatThrownBy(() -> operator.kill("node-0", "node-7")).isInstanceOf(TopologyException.class);
        assertThatThrownBy(() -> operator.drain("node-0", "node-7")).isInstanceOf(TopologyException.class);

        assertThat(Chaos.on(cluster).active()).isEmpty();
        assertThat(cluster.readiness().check().problems()).isEmpty();
    }
}
