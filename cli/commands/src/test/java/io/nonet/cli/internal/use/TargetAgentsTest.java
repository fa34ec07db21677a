package io.nonet.cli.internal.use;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingMachine;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TargetAgentsTest {
    private static final Topology TOPOLOGY =
            Topology.builder().datacenter("east").region("eu").build();

    @Test
    void serversHaveServerNamesForTls() {
        Map<String, String> variables = variables("consul-0", Optional.of("nomad-server-0"));

        assertThat(ClientVariables.NAMES).containsAll(variables.keySet());
        assertThat(variables)
                .containsEntry("CONSUL_HTTP_ADDR", "https://127.0.0.1:1000")
                .containsEntry("CONSUL_CACERT", "/w/ca.pem")
                .containsEntry("CONSUL_CLIENT_CERT", "/w/operator.pem")
                .containsEntry("CONSUL_CLIENT_KEY", "/w/operator-key.pem")
                .containsEntry("CONSUL_TLS_SERVER_NAME", "server.east.consul")
                .containsEntry("CONSUL_HTTP_TOKEN", "of-consul")
                .containsEntry("NOMAD_TOKEN", "of-nomad")
                .containsEntry("NOMAD_ADDR", "https://127.0.0.1:1001")
                .containsEntry("NOMAD_TLS_SERVER_NAME", "server.eu.nomad");
    }

    @Test
    void clientsHaveClientNamesForTls() {
        assertThat(variables("nomad-client-1", Optional.of("nomad-client-1")))
                .containsEntry("CONSUL_TLS_SERVER_NAME", "client.east.consul")
                .containsEntry("NOMAD_TLS_SERVER_NAME", "client.eu.nomad");
        assertThat(variables("nomad-server-1", Optional.of("nomad-server-1")))
                .containsEntry("CONSUL_TLS_SERVER_NAME", "client.east.consul")
                .containsEntry("NOMAD_TLS_SERVER_NAME", "server.eu.nomad");
    }

    @Test
    void aCommandWithoutAnAgentReachesNothing() {
        assertThat(variables("consul-2", Optional.empty()))
                .containsEntry("CONSUL_HTTP_ADDR", "https://127.0.0.1:1000")
                .containsEntry("CONSUL_GRPC_ADDR", ClientVariables.NOWHERE)
                .containsEntry("NOMAD_ADDR", ClientVariables.NOWHERE)
                .containsEntry("VAULT_ADDR", ClientVariables.NOWHERE)
                .doesNotContainKeys("NOMAD_TOKEN", "NOMAD_CLIENT_KEY", "VAULT_TOKEN");
    }

    private static Map<String, String> variables(String consul, Optional<String> nomad) {
        return new TargetAgents(Optional.of(machine(consul)), nomad.map(TargetAgentsTest::machine), Optional.empty())
                .addresses()
                .variables(TOPOLOGY, new ClusterDirectory(Path.of("/w")), agent -> Optional.of("of-" + agent.label()));
    }

    private static TestingMachine machine(String node) {
        return new TestingMachine(TOPOLOGY.node(node), "10.64.0.11", 1000, true);
    }
}
