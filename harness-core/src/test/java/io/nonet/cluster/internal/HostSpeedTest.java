package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HostSpeedTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @Test
    void doesNotStretchLimitsOnAUsualHost() {
        assertThat(HostSpeed.USUAL.stretch(LIMIT)).isEqualTo(LIMIT);
        assertThat(HostSpeed.ofCommand(Duration.ofMillis(60)).stretch(LIMIT)).isEqualTo(LIMIT);
        assertThat(HostSpeed.ofCommand(Duration.ofMillis(60)).words(LIMIT)).isEqualTo("10 s");
    }

    @Test
    void stretchesLimitsOnASlowHost() {
        HostSpeed slow = HostSpeed.ofCommand(Duration.ofMillis(1050));

        assertThat(slow.stretch(LIMIT)).isEqualTo(Duration.ofSeconds(105));
        assertThat(slow.words(LIMIT)).isEqualTo("105 s (extended: commands take 1.1 s there)");
    }

    @Test
    void aSingleSlowCommandDoesNotStretchLimitsForEver() {
        HostSpeed heldUp = HostSpeed.ofCommand(Duration.ofMinutes(1));

        assertThat(heldUp.stretch(LIMIT)).isEqualTo(Duration.ofMinutes(5));
        assertThat(heldUp.faster(HostSpeed.ofCommand(Duration.ofMillis(60))).stretch(LIMIT))
                .isEqualTo(LIMIT);
    }

    @Test
    void theFasterMeasurementWins() {
        HostSpeed slow = HostSpeed.ofCommand(Duration.ofSeconds(2));
        HostSpeed slower = HostSpeed.ofCommand(Duration.ofSeconds(3));

        assertThat(HostSpeed.USUAL.faster(slower)).isEqualTo(slower);
        assertThat(slower.faster(slow)).isEqualTo(slow);
        assertThat(slow.faster(slower)).isEqualTo(slow);
    }
}
