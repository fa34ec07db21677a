package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Chaos;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.topology.Agent;
import org.junit.jupiter.api.Test;

@NonetTest
class LeaderTest {
    @Test
    void anOrderOutlivesTheLeader(Cluster cluster) {
        var old = cluster.leaders().consul();
        cluster.consul().kv().put("orders/1", "paid");

        try (var dead = Chaos.on(cluster).kill(old, Agent.CONSUL)) { // fails if the agent still answers
            cluster.leaders().awaitConsulOtherThan(old);
            assertThat(cluster.consul().kv().get("orders/1").orElseThrow().text()).isEqualTo("paid");
        }
    }
}
