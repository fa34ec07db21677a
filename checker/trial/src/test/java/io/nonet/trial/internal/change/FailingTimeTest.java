package io.nonet.trial.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.TestingGroups;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailingTimeTest {
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** A minute with ten requests a second. */
    private static FailingTime of(IntPredicate fails) {
        return of(IntStream.range(0, 600)
                .mapToObj(i -> new Answered(
                        "any", i * STEP.toNanos(), STEP, "", Optional.of("502").filter(any -> fails.test(i)))));
    }

    private static FailingTime of(Stream<Answered> requests) {
        return FailingTime.of(Requests.of(TestingGroups.probe("{'Type':'http'}"), requests, 0, 600 * STEP.toNanos()));
    }

    @Test
    void aThirdOfTheRequestsFailingIsAnOutageForAsLongAsItLasts() {
        FailingTime time = of(i -> i >= 300 && i % 3 == 0);

        assertThat(time.longest()).isEqualTo(Duration.ofMillis(29_800));
        assertThat(time.exceeds(FailingTime.NONE, LIMIT)).isTrue();
    }

    @Test
    void oneRequestThatWaitsInVainIsShortAndAHangIsLong() {
        Duration timeout = Duration.ofSeconds(3);
        List<Answered> hang = IntStream.range(0, 5)
                .mapToObj(i -> new Answered("any", i * timeout.toNanos(), timeout, "", Optional.of("timeout")))
                .toList();

        assertThat(of(hang.stream().limit(1)).total()).isLessThan(Duration.ofSeconds(1));
        assertThat(of(hang.stream()).total()).isGreaterThan(Duration.ofSeconds(12));
    }

    @Test
    void shortOutagesAddUp() {
        FailingTime time = of(i -> i % 100 < 20);

        assertThat(time.longest()).isEqualTo(Duration.ofSeconds(2));
        assertThat(time.total()).isEqualTo(Duration.ofSeconds(12));
    }

    @Test
    void whatFailsWithoutTheChangeAsWellDoesNotCount() {
        assertThat(of(i -> i < 120).exceeds(of(i -> i < 100), Duration.ZERO)).isFalse();
        assertThat(of(i -> i < 360).exceeds(of(i -> i < 100), LIMIT)).isTrue();
        assertThat(of(i -> i == 7).exceeds(FailingTime.NONE, Duration.ZERO)).isTrue();
    }
}
