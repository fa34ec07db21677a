package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PollingTest {
    @Test
    void aPauseAddsAtMostATwentiethToAMeasuredTime() {
        long waited = 0;
        for (int checks = 1; checks < 1000; checks++) {
            long pause = Polling.pauseAfter(checks).toMillis();
            assertThat(pause).as("pause after %d ms", waited).isLessThanOrEqualTo(Math.max(25, waited / 20));
            waited += pause;
        }
    }

    @Test
    void aLongWaitChecksFourTimesASecond() {
        assertThat(Polling.pauseAfter(150)).isEqualTo(Duration.ofMillis(250));
        assertThat(Polling.pauseAfter(Integer.MAX_VALUE)).isEqualTo(Duration.ofMillis(250));
    }
}
