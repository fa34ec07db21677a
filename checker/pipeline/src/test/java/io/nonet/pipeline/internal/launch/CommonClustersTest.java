package io.nonet.pipeline.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.NodeGroup;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class CommonClustersTest {
    @Test
    void jobsWithOtherVolumesAndSizesShareOneClusterThatHasAll() {
        List<Topology> common = CommonClusters.of(List.of(
                cluster(client -> client.hostVolume("a", "/a").cpu(9000)),
                cluster(client -> client.hostVolume("b", "/b").cpu(3000)).toBuilder()
                        .vault(true)
                        .build()));

        assertThat(common)
                .containsOnly(
                        cluster(client -> client.hostVolume("a", "/a")
                                        .hostVolume("b", "/b")
                                        .cpu(9000))
                                .toBuilder()
                                .vault(true)
                                .build());
    }

    @Test
    void whatDecidesAPlacementIsNeverMerged() {
        List<Topology> own = List.of(
                cluster(client -> client.hostVolume("a", "/a")),
                cluster(client -> client.hostVolume("a", "/mnt/nonet-shared/a")),
                cluster(client -> client.meta("rack", "a")),
                cluster(client -> client.nodeClass("large")),
                cluster(client -> client.datacenter("east")),
                cluster(client -> client.privileged(true)),
                cluster(client -> client).toBuilder().offline(true).build());

        assertThat(CommonClusters.of(own)).isEqualTo(own);
    }

    private static Topology cluster(UnaryOperator<NodeGroup> client) {
        return Topology.builder()
                .group(NodeGroup.named("server").runs(Role.CONSUL_SERVER, Role.NOMAD_SERVER))
                .group(client.apply(NodeGroup.named("client").runs(Role.NOMAD_CLIENT)))
                .build();
    }
}
