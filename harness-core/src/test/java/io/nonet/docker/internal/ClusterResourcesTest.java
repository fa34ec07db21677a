package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterResourcesTest {
    private static final String IMAGE =
            "[{\"Id\": \"sha256:1\", \"RepoTags\": [\"nonet/machine:consul-1.14.3-nomad-1.4.3\"]}]";

    private final TestingEngine engine = new TestingEngine()
            .answers("GET /containers/json", 200, "[]")
            .answers("GET /volumes", 200, "{\"Volumes\": []}")
            .answers("DELETE /networks/", 204, "")
            .answers("POST /containers/create", 201, "{\"Id\": \"helper\"}")
            .answers("POST /containers/helper/start", 204, "")
            .answers("DELETE /containers/helper", 204, "");

    @Test
    void removesCgroupsEvenIfTheClientsContainersAreGone() throws IOException {
        engine.answers("GET /networks", 200, network(3))
                .answers("GET /images/json", 200, IMAGE)
                .answers("POST /containers/helper/wait", 200, "{\"StatusCode\": 0}");

        assertThat(removeAll()).isEqualTo(1);
        assertThat(engine.changes())
                .containsExactly(
                        "POST /containers/create",
                        "POST /containers/helper/start",
                        "POST /containers/helper/wait",
                        "DELETE /containers/helper",
                        "DELETE /networks/n1");
    }

    @Test
    void keepsTheNetworkIfCgroupsCannotBeRemoved() throws IOException {
        engine.answers("GET /networks", 200, network(3))
                .answers("GET /images/json", 200, IMAGE)
                .answers("POST /containers/helper/wait", 200, "{\"StatusCode\": 1}");

        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(this::removeAll)
                .withMessageContaining("Cgroups of cluster nonet could not be removed");
        assertThat(engine.changes()).doesNotContain("DELETE /networks/n1");
    }

    @Test
    void failsIfThereIsNoImageToCheckForCgroups() throws IOException {
        engine.answers("GET /networks", 200, network(3)).answers("GET /images/json", 200, "[]");

        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(this::removeAll)
                .withMessageContaining("no image to check this with");
        assertThat(engine.changes()).containsExactly("DELETE /networks/n1");
    }

    @Test
    void doesNotCheckForCgroupsThatAreRemovedWithTheMachines() throws IOException {
        engine.answers("GET /networks", 200, network(3, Map.of(Labels.OWN_CONTROL_GROUPS, "true")));

        assertThat(removeAll()).isEqualTo(1);
        assertThat(engine.changes()).containsExactly("DELETE /networks/n1");
    }

    @Test
    void doesNotCheckForCgroupsIfTheClusterHasNoClients() throws IOException {
        engine.answers("GET /networks", 200, network(0));

        assertThat(removeAll()).isEqualTo(1);
        assertThat(engine.changes()).containsExactly("DELETE /networks/n1");
    }

    private int removeAll() {
        return ClusterResources.find(engine.client(), "nonet").removeAll(engine.client());
    }

    private static String network(int clients) throws IOException {
        return network(clients, Map.of());
    }

    private static String network(int clients, Map<String, String> extraLabels) throws IOException {
        Topology topology = Topology.builder().nomadClients(clients).build();
        String label = TopologyText.write(topology, Addresses.assign(topology, Subnet.parse("10.64.0.0/24")));
        Map<String, String> labels = new HashMap<>(extraLabels);
        labels.put(Labels.CLUSTER, "nonet");
        labels.put(Labels.TOPOLOGY, label);
        return new ObjectMapper().writeValueAsString(List.of(Map.of("Id", "n1", "Name", "nonet", "Labels", labels)));
    }
}
