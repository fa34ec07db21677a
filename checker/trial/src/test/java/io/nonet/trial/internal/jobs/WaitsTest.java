package io.nonet.trial.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.observe.Timeline;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitsTest {
    private static final Duration STABLE = Duration.ofSeconds(10);

    /** Each look takes five seconds on the timeline, and the wait begins at 100 s. */
    @ParameterizedTest
    @CsvSource({"90,0,1", "100,0,2", "90,1,3"})
    void timeWithoutAChangeCountsAsStableUnlessALookMissesSomething(int lastChange, int misses, int expectedLooks) {
        AtomicLong seconds = new AtomicLong();
        AtomicInteger looks = new AtomicInteger();
        Timeline timeline = new Timeline(Clock.systemUTC(), () -> TimeUnit.SECONDS.toNanos(seconds.get()));
        seconds.set(100);

        Optional<String> missing = new Waits(timeline)
                .until(
                        "it is so",
                        Waits.RECOVERY,
                        STABLE,
                        () -> TimeUnit.SECONDS.toNanos(lastChange),
                        Waits.that(() -> {
                            seconds.addAndGet(5);
                            return looks.incrementAndGet() > misses;
                        }),
                        Waits.Proof.NONE);

        assertThat(missing).isEmpty();
        assertThat(looks).hasValue(expectedLooks);
    }

    /** Each look takes five seconds. The condition has ten, and the proof is there at the sixth look. */
    @ParameterizedTest
    @CsvSource({"1, 6, true", "4, 4, false"})
    void aProofMayOutlastTheLimitWhileTheConditionHolds(int miss, int expectedLooks, boolean holds) {
        AtomicInteger looks = new AtomicInteger();
        Timeline timeline = new Timeline(Clock.systemUTC(), () -> TimeUnit.SECONDS.toNanos(5L * looks.get()));

        Optional<String> missing = new Waits(timeline)
                .until(
                        "it is so",
                        Duration.ZERO,
                        STABLE,
                        () -> 0,
                        Waits.that(() -> looks.incrementAndGet() != miss),
                        new Waits.Proof(Waits.RECOVERY, Waits.that(() -> looks.get() >= 6)));

        assertThat(missing.isEmpty()).isEqualTo(holds);
        assertThat(looks).hasValue(expectedLooks);
    }

    @Test
    void anInterruptedWaitDoesNotSucceed() {
        Waits waits = new Waits(new Timeline(Clock.systemUTC(), System::nanoTime));
        try {
            assertThatThrownBy(() -> waits.until("it is so", Waits.RECOVERY, Waits.that(() -> {
                        Thread.currentThread().interrupt();
                        return true;
                    })))
                    .hasMessageContaining("interrupted");
        } finally {
            Thread.interrupted();
        }
    }
}
