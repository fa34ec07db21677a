package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Chaos;
import io.nonet.junit.NonetCluster;
import io.nonet.topology.Topology;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.*;

@Testcontainers
class ElectionTest {
    @Container
    static final NonetCluster nonet = NonetCluster.of(
            Topology.builder().consulServers(3).nomadServers(3).nomadClients(3).build());

    @Test
    void anOrderOutlivesTheLeader() {
        var cluster = nonet.cluster();
        var old = cluster.leaders().consul();
        cluster.consul().kv().put("orders/1", "paid");

        try (var cut = Chaos.on(cluster).isolate(old)) { // fails if a link still gets through
            cluster.leaders().awaitConsulOtherThan(old);
            assertThat(cluster.consul().kv().get("orders/1").orElseThrow().text()).isEqualTo("paid");
        }
    }
}
