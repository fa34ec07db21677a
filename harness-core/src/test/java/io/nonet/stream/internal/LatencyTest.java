package io.nonet.stream.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LatencyTest {
    private final AtomicLong time = new AtomicLong();
    private final Latency latency = new Latency(time::get, Duration.ofMillis(500));

    private void pingAndWait(long millis) {
        assertThat(latency.ping(Duration.ZERO)).isTrue();
        time.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    @Test
    void distanceIsNoStallButSilenceIsOneWhileItLasts() {
        pingAndWait(700);
        latency.heard(true);
        pingAndWait(900);
        latency.heard(true);
        assertThat(latency.roundTrip()).hasMillis(700);
        assertThat(latency.timeStalled()).isZero();

        pingAndWait(2700);
        assertThat(latency.timeStalled()).hasSeconds(2);
        latency.heard(true);
        time.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(latency.timeStalled()).hasSeconds(2);
    }

    @Test
    void powerCutIsNoStall() {
        latency.expectSilence(true);
        pingAndWait(5000);
        latency.giveUp();
        latency.expectSilence(false);

        assertThat(latency.timeStalled()).isZero();
    }
}
