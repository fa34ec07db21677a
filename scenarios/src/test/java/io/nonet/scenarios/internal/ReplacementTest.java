package io.nonet.scenarios.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.internal.Json;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.observe.Bound;
import io.nonet.topology.Agent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplacementTest {
    private static final AgentTimers STOCK = new AgentTimers(Agent.NOMAD, List.of(Json.object()), Json.object());

    @Test
    void followsTheServersTimers() {
        var report = Json.object();
        report.putObject("Server")
                .put("HeartbeatGrace", "2m")
                .put("MinHeartbeatTTL", "1500ms")
                .put("FailoverHeartbeatTTL", "1m");
        Bound bound =
                Replacement.byNewLeader(new AgentTimers(Agent.NOMAD, List.of(report), Json.object()), Duration.ZERO);

        assertThat(bound.limit()).isEqualTo(3 + 120 + 5 + 60);
        assertThat(bound.formula()).contains(" 1.5 s", " 120 s", " 60 s");
    }

    @Test
    void addsTheGracePeriodToTheLongestHeartbeatInterval() {
        assertThat(Replacement.bySameLeader(STOCK, Duration.ZERO))
                .isEqualTo(new Bound(
                        35, "s", "2 × min_heartbeat_ttl 10 s + heartbeat_grace 10 s + 5 s for a busy machine"));
    }

    @Test
    void addsTheJobsRescheduleDelayUnderEitherLeader() {
        Duration delay = Duration.ofSeconds(5);
        assertThat(Replacement.bySameLeader(STOCK, delay).limit()).isEqualTo(35 + 5);
        assertThat(Replacement.byNewLeader(STOCK, delay).limit()).isEqualTo(35 + 5 + 300);
        assertThat(Replacement.byNewLeader(STOCK, delay).formula()).contains(" + reschedule delay 5 s + ");
    }

    @Test
    void adds5MinutesForANewLeader() {
        Bound bound = Replacement.byNewLeader(STOCK, Duration.ZERO);
        assertThat(bound.limit()).isEqualTo(35 + 300);
        assertThat(bound.formula()).endsWith(" + failover_heartbeat_ttl 300 s of a new leader");
    }
}
