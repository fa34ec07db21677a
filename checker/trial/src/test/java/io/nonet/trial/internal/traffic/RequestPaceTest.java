package io.nonet.trial.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.scenarios.workload.Answered;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestPaceTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "100, 8"})
    void asksNoMoreAtOnceThanAnInstanceHasWorkers(int workers, int atOnce) {
        AtomicInteger asked = new AtomicInteger();

        // The first of these comes alone; the others wait for a worker.
        Optional<RequestPace> pace = RequestPace.measure(
                after(4000),
                Duration.ZERO,
                limit -> after(4000 * (1 + Math.max(0, asked.getAndIncrement() - 1) / workers)));

        assertThat(pace).contains(new RequestPace(Duration.ofSeconds(4), atOnce));
    }

    @Test
    void aServiceThatOnlyWakesUpSlowlyIsNotSlow() {
        assertThat(RequestPace.measure(after(4000), Duration.ZERO, limit -> after(20)))
                .isEmpty();
    }

    @Test
    void aDistantServiceIsNotSlow() {
        assertThat(RequestPace.measure(after(620), Duration.ofMillis(600), limit -> after(620)))
                .isEmpty();
    }

    private static Answered after(long millis) {
        return new Answered("a", 0, Duration.ofMillis(millis), "", Optional.empty());
    }
}
