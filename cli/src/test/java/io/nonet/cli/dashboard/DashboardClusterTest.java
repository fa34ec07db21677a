package io.nonet.cli.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.cli.TestingMachine;
import io.nonet.cli.TestingTerminal;
import io.nonet.cli.command.CliContext;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.operator.internal.CheckedStatus;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DashboardClusterTest {
    private static final NodeSpec SERVER = Topology.nineNodes().node("consul-1");

    @Test
    void clusterWithAFailedAgentIsNotReady(@TempDir Path folder) {
        Cluster cluster = StandingCluster.of(folder, node -> new TestingMachine(node, "10.64.0.11", 1, true));
        CliContext context =
                new CliContext(TestingTerminal.plain().terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
                    throw new EnvironmentUnusableException("No engine.", "Start one.");
                });
        try (DashboardCluster shown = new DashboardCluster(context, cluster)) {
            assertThat(shown.nodes(List.of(seen("alive"))).path("ready").asBoolean())
                    .isTrue();
            JsonNode failed = shown.nodes(List.of(seen("failed")));
            assertThat(failed.path("ready").asBoolean()).isFalse();
            assertThat(failed.path("problems").path(0).asText()).startsWith("consul-1: ");
        }
    }

    private static CheckedStatus.NodeStatus seen(String status) {
        CheckedStatus.AgentStatus agent =
                new CheckedStatus.AgentStatus(URI.create("https://127.0.0.1:1"), false, status);
        return new CheckedStatus.NodeStatus(
                SERVER, "10.64.0.12", true, Optional.of(agent), Optional.empty(), Optional.empty());
    }
}
