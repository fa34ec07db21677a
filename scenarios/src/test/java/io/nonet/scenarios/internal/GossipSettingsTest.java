package io.nonet.scenarios.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.nonet.observe.Bound;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GossipSettingsTest {
    /** {@code DefaultLANConfig}, which Consul uses among all agents of a datacenter. */
    private static final GossipSettings LAN = new GossipSettings(Duration.ofSeconds(1), 4);

    /** {@code DefaultWANConfig}, which Nomad always uses among its servers ({@code DefaultConfig} in {@code nomad/config.go}). */
    private static final GossipSettings WAN = new GossipSettings(Duration.ofSeconds(5), 6);

    @Test
    void nineConsulAgentsNoticeAFailureIn12Seconds() {
        assertThat(LAN.failureSeen(9))
                .isEqualTo(new Bound(
                        12,
                        "s",
                        "a round of probes of 8 others + suspicion multiplier 4 × scale 1.00, × probe interval 1 s"));
    }

    @Test
    void threeNomadServersNoticeAFailureIn40Seconds() {
        assertThat(WAN.failureSeen(3).limit()).isEqualTo(40);
    }

    @Test
    void moreThanTenMembersTakeLonger() {
        assertThat(LAN.failureSeen(100).limit()).isEqualTo(99 + 8, within(1e-9));
    }
}
