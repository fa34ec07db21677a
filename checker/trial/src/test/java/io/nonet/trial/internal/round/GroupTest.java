package io.nonet.trial.internal.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupTest {
    /** The group's JSON, the minutes of {@code --max-outage}, and those to wait. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'Update':{'AutoRevert':true,'ProgressDeadline':0}                                | 2  | 2
            'Update':{'AutoRevert':true},'ReschedulePolicy':{'Unlimited':false,'Attempts':1} | 2  | 2
            'Update':{'AutoRevert':true}                                                     | 2  | 0
            'Update':{'ProgressDeadline':0}                                                  | 2  | 0
            'Update':{'AutoRevert':true,'ProgressDeadline':0}                                | 11 | 0
            """)
    void isWaitedForOnlyIfAnEarlyEndOfItsDeploymentWouldChangeTheVerdict(String fields, int maxOutage, int wait) {
        Limits limits = new Limits(
                Duration.ofSeconds(3),
                Duration.ZERO,
                Optional.of(Duration.ofMinutes(maxOutage)),
                Set.of(),
                false,
                false);

        assertThat(TestingGroups.group(fields).timeToGiveUp(limits)).hasMinutes(wait);
    }
}
