package io.nonet.jobs.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.health.StartBlocker.Limit;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartBlockerTest {
    private static final Duration LONG = Duration.ofHours(1);

    @Test
    void onlyWhatWaitingCannotHelpOverrulesTheCallersLimit() {
        assertThat(StartBlocker.values())
                .filteredOn(blocker -> blocker.endsWait(LONG, Limit.OF_CALLER))
                .containsExactly(StartBlocker.FINAL, StartBlocker.NO_PLAN);
    }

    @Test
    void aDeadlineInTheFileExcusesOnlyWhatASlowStartLooksLike() {
        assertThat(StartBlocker.values())
                .filteredOn(blocker -> !blocker.endsWait(LONG, Limit.OF_FILE))
                .containsExactly(StartBlocker.LIKELY_MISMATCH, StartBlocker.SAME_ERROR);
    }

    @Test
    void aGuessMustLast() {
        assertThat(StartBlocker.MISMATCH.endsWait(Duration.ofSeconds(9), Limit.USUAL))
                .isFalse();
        assertThat(StartBlocker.MISMATCH.endsWait(Duration.ofSeconds(10), Limit.USUAL))
                .isTrue();
    }
}
