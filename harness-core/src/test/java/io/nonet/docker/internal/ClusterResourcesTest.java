package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterResourcesTest {

    private final TestingEngine engine = new TestingEngine()
            .answers("GET /containers/json", 200, "[]")
            .answers("GET /volumes", 200, "{\"Volumes\": []}")
            .answers("DELETE /networks/", 204, "");

    @Test
    void removesTheNetworkOfAClusterWhoseContainersAreGone() throws IOException {
        engine.answers("GET /networks", 200, network(3));

        assertThat(removeAll()).isEqualTo(1);
        assertThat(engine.changes()).containsExactly("DELETE /networks/n1");
    }

    private int removeAll() {
        return ClusterResources.find(engine.client(), "nonet").removeAll(engine.client());
    }

    private static String network(int clients) throws IOException {
        Topology topology = Topology.builder().nomadClients(clients).build();
        String label = TopologyText.write(topology, Addresses.assign(topology, Subnet.parse("10.64.0.0/24")));
        Map<String, String> labels = Map.of(Labels.CLUSTER, "nonet", Labels.TOPOLOGY, label);
        return new ObjectMapper().writeValueAsString(List.of(Map.of("Id", "n1", "Name", "nonet", "Labels", labels)));
    }
}
