package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation.Crashed;
import io.nonet.trial.internal.round.JobObservation.Hung;
import io.nonet.trial.internal.round.JobObservation.NoArtifact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartRulesTest {
    private static final String WEB =
            "'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'%s','Interval':1000000000}]}],";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http | 2 | true  | true  |     | restarts
            http | 2 | true  | false |     | hangs, unwatched-task, +check_restart
            tcp  | 2 | false | false |     | hangs, unwatched-task
            http | 2 | true  | false | 300 | restarts
            http | 1 | true  | false | 300 | outage
            """)
    void aTaskThatHangsMustBeRestarted(
            String check, int count, boolean wasNoticed, boolean wasRestarted, @Nullable Long computed, String told) {
        Group group = TestingGroups.ofType("service", count, WEB.formatted(check) + "'Tasks':[{'Name':'t'}]");

        assertThat(answering(Impact.of(Kind.CRASH, DisturbanceEffect.FREEZES_TASK), group)
                        .saw(new Hung(
                                "g",
                                "task t",
                                Duration.ofSeconds(5),
                                wasNoticed,
                                wasRestarted,
                                Optional.ofNullable(computed).map(Duration::ofSeconds)))
                        .told())
                .isEqualTo(told);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            service | "'ReschedulePolicy':{}"                               | true  | false | restarts
            service | "'ReschedulePolicy':{'Unlimited':false,'Attempts':0}" | true  | true  | given-up, not-restarted, +reschedule
            service | "'ReschedulePolicy':{'Unlimited':false,'Attempts':0}" | false | false | given-up, not-restarted, +reschedule
            service | "'ReschedulePolicy':{'Unlimited':false,'Attempts':3}" | true  | false | given-up, not-restarted, +reschedule
            system  | "'RestartPolicy':{}"                                  | true  | true  | given-up, not-restarted, +restart
            system  | "'RestartPolicy':{}"                                  | true  | false | restarts
            service | "'RestartPolicy':{'Mode':'delay','Interval':86400000000000}" | false | false | given-up, not-restarted, +restart
            system  | "'RestartPolicy':{'Mode':'delay'}"                    | false | false | restarts
            """)
    void nomadMustKeepTryingATaskThatCrashes(
            String type, String policy, boolean isUsedUp, boolean isGone, String told) {
        Group group = TestingGroups.ofType(type, 2, WEB.formatted("http") + policy + ",'Tasks':[{'Name':'t'}]");

        assertThat(answering(Impact.of(Kind.OUTAGE, DisturbanceEffect.USES_UP_ATTEMPTS), group)
                        .saw(new Crashed("g", "t", 3, isUsedUp, isGone))
                        .told())
                .isEqualTo(told);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service | no-artifact
            system  | no-artifact, given-up, not-restarted, +restart
            """)
    void aDownloadThatFailsUsesUpAttemptsToo(String type, String told) {
        Group group = TestingGroups.ofType(type, 2, WEB.formatted("http") + "'Tasks':[{'Name':'t'}]");

        assertThat(answering(Impact.of(Kind.OUTAGE, DisturbanceEffect.DRAINS), group)
                        .saw(new NoArtifact("g", "t", 0, 1))
                        .told())
                .isEqualTo(told);
    }

    private static TestingRound answering(Impact impact, Group group) {
        return new TestingRound(impact)
                .group(group)
                .requests(TestingRound.tenSeconds(
                        ServiceProbe.ofChecks(List.of(group)).get(0), ""));
    }
}
