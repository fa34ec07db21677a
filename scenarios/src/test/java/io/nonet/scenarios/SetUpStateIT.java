package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.procedures.internal.Reconfiguration;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The tests of a class find what its set-up has made, and no fault or configuration of each other. They run on Consul alone. */
@NonetTest(noNomad = true)
@TestMethodOrder(MethodOrderer.MethodName.class)
class SetUpStateIT {
    private static String ownFault = "";

    @BeforeAll
    static void setUp(Cluster cluster) {
        cluster.consul().kv().put("of/the/set-up", "kept");
        ownFault = Chaos.on(cluster)
                .slowDown(cluster.consulEndpoint("consul-2"), Duration.ofMillis(50))
                .id();
    }

    @Test
    void aLeavesAFaultAndAFile(RunningCluster cluster) {
        assertThat(cluster.topology().agents()).containsExactly(Agent.CONSUL);
        assertThatThrownBy(cluster::nomad).isInstanceOf(EnvironmentUnusableException.class);

        Reconfiguration.on(cluster, ConfigurationFile.of(Agent.CONSUL, "meta.hcl", "node_meta { left = \"behind\" }"))
                .reload(List.of(cluster.node("consul-0")));
        assertThat(self(cluster, "consul-0")).contains("behind");
        Chaos.on(cluster).kill(cluster.node("consul-1"), Agent.CONSUL);
    }

    @Test
    void bFindsOnlyThoseOfTheSetUp(Cluster cluster) {
        assertThat(Chaos.on(cluster).active()).extracting(ActiveFault::id).containsExactly(ownFault);
        assertThat(self(cluster, "consul-1")).contains("consul-1");
        assertThat(self(cluster, "consul-0")).doesNotContain("behind");
        assertThat(cluster.consul().kv().get("of/the/set-up")).isPresent();
    }

    private static String self(Cluster cluster, String node) {
        return cluster.consul(cluster.node(node))
                .api()
                .get("/v1/agent/self")
                .send()
                .text();
    }
}
