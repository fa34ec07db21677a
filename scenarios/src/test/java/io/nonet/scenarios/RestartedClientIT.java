package io.nonet.scenarios;

import static io.nonet.scenarios.workload.Polling.READY_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A restarted client whose first registration finds no leader, in a Nomad that meanwhile shows it as ready. */
class RestartedClientIT {
    /** The election takes longer than a registration waits for it. */
    private static final String NOMAD = """
            server {
              enabled = true
              bootstrap_expect = 1
              raft_multiplier = 8
            }
            client { enabled = true }
            """;

    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(AgentFilesReader.ofTexts("own", Map.of("node/nomad.d/nomad.hcl", NOMAD), List.of()).toBuilder()
                    .version(Agent.NOMAD, "1.4.3")
                    .offline(true)
                    .build())
            .build();

    @Test
    void theClusterIsReadyOnlyWithItsNewRegistration(RunningCluster cluster) {
        NodeSpec client = cluster.topology().nomadClients().getFirst();
        NodeStub before = cluster.nomad().nodes().current(client.name()).orElseThrow();

        cluster.restarts().restart(cluster.systems().nomad(), client);
        cluster.readiness().check().await(READY_AGAIN);

        NodeStub after = cluster.nomad().nodes().current(client.name()).orElseThrow();
        assertThat(after.modifyIndex()).isGreaterThan(before.modifyIndex());
        assertThat(after.status()).isEqualTo("ready");
    }
}
