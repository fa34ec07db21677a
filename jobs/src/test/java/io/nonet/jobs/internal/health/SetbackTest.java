package io.nonet.jobs.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.health.Setback.Limit;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SetbackTest {
    private static final Duration LONG = Duration.ofHours(1);

    @Test
    void onlyWhatWaitingCannotHelpOverrulesTheCallersLimit() {
        assertThat(Setback.values())
                .filteredOn(setback -> setback.endsWait(LONG, Limit.OF_CALLER))
                .containsExactly(Setback.FINAL, Setback.NO_PLAN);
    }

    @Test
    void aDeadlineInTheFileExcusesOnlyWhatASlowStartLooksLike() {
        assertThat(Setback.values())
                .filteredOn(setback -> !setback.endsWait(LONG, Limit.OF_FILE))
                .containsExactly(Setback.LIKELY_MISMATCH, Setback.SAME_ERROR);
    }

    @Test
    void aGuessMustLast() {
        assertThat(Setback.MISMATCH.endsWait(Duration.ofSeconds(9), Limit.USUAL))
                .isFalse();
        assertThat(Setback.MISMATCH.endsWait(Duration.ofSeconds(10), Limit.USUAL))
                .isTrue();
    }
}
