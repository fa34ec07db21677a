package io.nonet.jobs.internal.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.steps.NomadConsulComparison.Mismatch;
import io.nonet.observe.Bound;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MismatchAgesTest {
    private static final Mismatch ORPHAN = new Mismatch("service web on nomad-client-0", "passes in Consul");
    private static final Bound TWO_SECONDS = new Bound(2, "s", "2 s");

    private final ProblemAges<Mismatch> ages = new ProblemAges<>();

    @Test
    void listsAMismatchThatLastedTooLong() {
        ages.update(Set.of(ORPHAN), 0);
        ages.update(Set.of(ORPHAN), seconds(3));

        assertThat(Mismatch.longerThan(TWO_SECONDS, ages)).containsEntry(ORPHAN.toString(), Duration.ofSeconds(3));
        assertThat(Mismatch.longest(ages)).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void startsAgainWhenAMismatchReturns() {
        ages.update(Set.of(ORPHAN), 0);
        ages.update(Set.of(), seconds(1));
        ages.update(Set.of(ORPHAN), seconds(4));
        ages.update(Set.of(ORPHAN), seconds(5));

        assertThat(Mismatch.longerThan(TWO_SECONDS, ages)).isEmpty();
        assertThat(Mismatch.longest(ages)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void subtractsDiscountedTime() {
        ages.update(Set.of(ORPHAN), 0);
        ages.discount(Duration.ofSeconds(20));
        ages.update(Set.of(ORPHAN), seconds(22));
        assertThat(Mismatch.longerThan(TWO_SECONDS, ages)).isEmpty();
        assertThat(Mismatch.longest(ages)).isEqualTo(Duration.ofSeconds(2));

        ages.discount(Duration.ofSeconds(10));
        ages.update(Set.of(ORPHAN), seconds(33));
        assertThat(Mismatch.longerThan(TWO_SECONDS, ages)).containsEntry(ORPHAN.toString(), Duration.ofSeconds(3));
    }

    @Test
    void keepsAMismatchThatHasEnded() {
        ages.update(Set.of(ORPHAN), 0);
        ages.update(Set.of(ORPHAN), seconds(3));
        ages.update(Set.of(), seconds(4));

        assertThat(Mismatch.longerThan(TWO_SECONDS, ages)).hasSize(1);
    }

    @Test
    void allowsExtraTimeUntilACheckFails() {
        Mismatch unchecked = new Mismatch("service web on nomad-client-0", "passes in Consul", Duration.ofSeconds(10));
        ages.update(Set.of(unchecked), 0);
        ages.update(Set.of(unchecked), seconds(11));
        assertThat(Mismatch.longerThan(TWO_SECONDS, ages)).isEmpty();
        assertThat(Mismatch.longest(ages)).isEqualTo(Duration.ofSeconds(1));

        ages.update(Set.of(unchecked), seconds(13));
        assertThat(Mismatch.longerThan(TWO_SECONDS, ages)).containsEntry(unchecked.toString(), Duration.ofSeconds(13));
    }

    private static long seconds(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
