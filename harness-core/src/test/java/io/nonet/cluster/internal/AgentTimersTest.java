package io.nonet.cluster.internal;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.Json;
import io.nonet.topology.Agent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentTimersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CONSUL | 0   | {"ConsulRaftElectionTimeout": "1s", "RetryJoinLAN": ["a"], "RetryJoinIntervalLAN": "1s"}
            CONSUL | 104 | {}
            CONSUL | 7   | {"ConsulRaftElectionTimeout": "1s", "RetryJoinLAN": ["a"], "RetryJoinIntervalLAN": "8s"}
            CONSUL | 24  | {"ConsulRaftElectionTimeout": "1s", "GossipLANProbeInterval": "2s"}
            NOMAD  | 0   | {"Server": {"RaftMultiplier": null, "HeartbeatGrace": 0}}
            NOMAD  | 0   | {"Client": {"ServerJoin": {"RetryJoin": [], "RetryInterval": 30000000000}}}
            NOMAD  | 19  | {"Client": {"ServerJoin": {"RetryJoin": ["a"], "RetryInterval": 20000000000}}}
            NOMAD  | 110 | {"Server": {"HeartbeatGrace": 120000000000}}
            NOMAD  | 26  | {"Server": {"RaftMultiplier": 2, "HeartbeatGrace": 1000000000}}
            """)
    void onlySlowerTimersLengthenAWait(Agent agent, int seconds, String report) throws IOException {
        assertThat(new AgentTimers(agent, List.of(json(report)), Json.object()).slack())
                .hasSeconds(seconds);
    }

    @Test
    void theSlowestAgentCountsAlsoIfItHasTheDefault() throws IOException {
        List<JsonNode> reports = List.of(json("{\"Server\": {\"HeartbeatGrace\": 2000000000}}"), Json.object());

        assertThat(new AgentTimers(Agent.NOMAD, reports, Json.object()).heartbeatGrace())
                .isEqualTo(Duration.ofSeconds(10));
    }

    private static JsonNode json(String text) throws IOException {
        return requireNonNull(Json.parse(text, JsonNode.class));
    }
}
