package io.nonet.digitalocean.internal.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.digitalocean.fake.TestingTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LatencyTest {
    private final TestingTime time = new TestingTime();
    private final Latency latency = new Latency(time::nanos);

    private void pingAndWait(long millis) {
        assertThat(latency.ping(Duration.ZERO)).isTrue();
        time.pause(Duration.ofMillis(millis));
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
        time.pause(Duration.ofMinutes(1));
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
