package io.nonet.cli.internal.use;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.cluster.internal.egress.RefusedCalls;
import io.nonet.operator.internal.CheckedStatus;
import io.nonet.operator.internal.CheckedStatus.AgentStatus;
import io.nonet.operator.internal.CheckedStatus.NodeStatus;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {
    private static final RefusedCalls REFUSED = new RefusedCalls(List.of("api.example.com:443"));
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @Test
    void printsATableAndWhetherTheClusterIsReady() {
        assertThat(status(List.of()).lines(NOW))
                .containsExactly(
                        "NODE            ROLE           ADDRESS     MACHINE  CONSUL         PORT  NOMAD  PORT",
                        "consul-0        consul-server  10.64.0.11  up       alive, leader  1000  -      -",
                        "nomad-client-0  nomad-client   10.64.0.12  up       alive          1001  ready  1002",
                        "nomad-client-1  nomad-client   -           down     -              -     -      -",
                        "",
                        "Consul's voters: consul-0, consul-1; without a vote: consul-2.",
                        "The agents listen on https://127.0.0.1:PORT, and require the operator's certificate.",
                        REFUSED.words(Topology.nineNodes()),
                        "Versions: Consul 1.14.3 and Nomad 1.6.3, nomad-client-0=1.5.6.",
                        "Cluster x is ready; it expires in 1 h 0 min.");
    }

    @Test
    void printsTheProblemsLast() {
        assertThat(status(List.of("The machine of nomad-client-1 is down or gone."))
                        .lines(NOW))
                .endsWith(
                        "Cluster x is not ready; it expires in 1 h 0 min:",
                        "  - The machine of nomad-client-1 is down or gone.");
    }

    @Test
    void jsonHasAllFields() {
        JsonNode json = status(List.of("p")).json();

        assertThat(json.path("cluster").asText()).isEqualTo("x");
        assertThat(json.path("refused").path(0).asText()).isEqualTo("api.example.com:443");
        assertThat(json.path("ready").asBoolean()).isFalse();
        assertThat(json.path("problems").path(0).asText()).isEqualTo("p");
        assertThat(json.path("expires").asText()).isEqualTo("2030-01-01T01:00:00Z");
        assertThat(json.path("versions").path("nomad").asText()).isEqualTo("1.6.3, nomad-client-0=1.5.6");
        assertThat(json.path("nodes").path(0).toString())
                .isEqualTo("{\"name\":\"consul-0\",\"role\":\"consul-server\",\"address\":\"10.64.0.11\",\"up\":true,"
                        + "\"runs\":[\"consul-server\"],\"consul\":{\"url\":\"https://127.0.0.1:1000\",\"leader\":true,\"status\":\"alive\"},"
                        + "\"nomad\":null}");
    }

    private static ClusterStatus status(List<String> problems) {
        return new ClusterStatus(
                new CheckedStatus(
                        Topology.builder()
                                .name("x")
                                .version(Agent.NOMAD, "nomad-client-0=1.5.6")
                                .build(),
                        problems,
                        List.of(
                                new NodeStatus(
                                        new NodeSpec("consul-0", Role.CONSUL_SERVER),
                                        "10.64.0.11",
                                        true,
                                        Optional.of(agent(1000, true, "alive")),
                                        Optional.empty(),
                                        Optional.empty()),
                                new NodeStatus(
                                        new NodeSpec("nomad-client-0", Role.NOMAD_CLIENT),
                                        "10.64.0.12",
                                        true,
                                        Optional.of(agent(1001, false, "alive")),
                                        Optional.of(agent(1002, false, "ready")),
                                        Optional.empty()),
                                new NodeStatus(
                                        new NodeSpec("nomad-client-1", Role.NOMAD_CLIENT),
                                        "-",
                                        false,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty())),
                        Optional.of(NOW.plusSeconds(3600)),
                        Optional.empty(),
                        Map.of(Agent.CONSUL, List.of("consul-0", "consul-1")),
                        List.of(),
                        REFUSED),
                false);
    }

    private static AgentStatus agent(int port, boolean leader, String status) {
        return new AgentStatus(URI.create("https://127.0.0.1:" + port), leader, status);
    }
}
