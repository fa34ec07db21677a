package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nonet.chaos.*;
import io.nonet.chaos.link.Partition;
import io.nonet.junit.NonetCluster;
import io.nonet.topology.Topology;
import java.time.Duration;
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

        var alone = Partition.isolate(cluster.topology(), old.name());
        try (Injection cut = Chaos.on(cluster).inject(NetworkFault.drop(alone))) {
            cut.awaitEffect(); // fails if a link still gets through
            await().atMost(Duration.ofSeconds(30)).ignoreExceptions().untilAsserted(() -> {
                var leader = cluster.leaders().consulOfMost();
                assertThat(leader).isNotEqualTo(old);
                assertThat(cluster.consul(leader).kv().get("orders/1").orElseThrow().text()).isEqualTo("paid");
            });
        }
    }
}
