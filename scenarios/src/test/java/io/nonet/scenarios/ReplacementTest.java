package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Bound;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReplacementTest {
    @Test
    void addsTheGracePeriodToTheLongestHeartbeatInterval() {
        assertThat(Replacement.bySameLeader(Duration.ZERO))
                .isEqualTo(new Bound(
                        35, "s", "2 × min_heartbeat_ttl 10 s + heartbeat_grace 10 s + 5 s for a busy machine"));
    }

    @Test
    void addsTheJobsRescheduleDelayUnderEitherLeader() {
        Duration delay = Duration.ofSeconds(5);
        assertThat(Replacement.bySameLeader(delay).limit()).isEqualTo(35 + 5);
        assertThat(Replacement.byNewLeader(delay).limit()).isEqualTo(35 + 5 + 300);
        assertThat(Replacement.byNewLeader(delay).formula()).contains(" + reschedule delay 5 s + ");
    }

    @Test
    void adds5MinutesForANewLeader() {
        Bound bound = Replacement.byNewLeader(Duration.ZERO);
        assertThat(bound.limit()).isEqualTo(35 + 300);
        assertThat(bound.formula()).endsWith(" + failover_heartbeat_ttl 300 s of a new leader");
    }
}
