package io.nonet.trial.internal.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.TestingGroups;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowAnswersTest {
    private static final String WEB = "'Services':[{'Name':'web','PortLabel':'http'}]";
    private static final long SECOND = 1_000_000_000;
    private static final Duration ANSWER = Duration.ofSeconds(8);

    @ParameterizedTest
    @CsvSource({"8, 0, true", "8, 5, true", "8, 9, false", "1, 0, false", "2, 0, false"})
    void aYesNeedsRequestsUnderWayOrADelayThatOutlastsThem(int secondsApart, int delay, boolean isTooFew) {
        SlowAnswers slow = SlowAnswers.of(requests(secondsApart, ANSWER)).orElseThrow();

        assertThat(!slow.showSafeStop(TestingGroups.group(WEB + ",'ShutdownDelay':" + delay * SECOND), List.of()))
                .isEqualTo(isTooFew);
    }

    /** The last request begins at 48 s, and ends at 56 s. */
    @ParameterizedTest
    @CsvSource({"50, 30, false", "50, 5, true", "57, 30, true", "30, 30, true"})
    void anAnswerAfterTheStopSignalIsEnough(int stoppedAt, int toStop, boolean isTooFew) {
        SlowAnswers slow = SlowAnswers.of(requests(8, ANSWER)).orElseThrow();

        assertThat(!slow.showSafeStop(
                        TestingGroups.group(WEB),
                        List.of(new StopSignal(
                                "a", "aaaaaaaa", "web", stoppedAt * SECOND, Duration.ofSeconds(toStop)))))
                .isEqualTo(isTooFew);
    }

    @Test
    void aQuickServiceIsNotSlow() {
        assertThat(SlowAnswers.of(requests(1, Duration.ofMillis(400)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "5000, connection refused or closed, true",
        "3, connection refused or closed, false",
        "19000, timeout, false"
    })
    void onlyARequestThatBrokeOffLateWasCutOff(int millis, String error, boolean isCutOff) {
        Requests good = requests(1, ANSWER);
        Answered failed = new Answered("a 10.0.0.1:80", SECOND, Duration.ofMillis(millis), "", Optional.of(error));
        Requests all = Requests.of(good.probe(), Stream.concat(good.all().stream(), Stream.of(failed)), 0, good.to());

        assertThat(SlowAnswers.of(all).orElseThrow().cutOff() > 0).isEqualTo(isCutOff);
    }

    private static Requests requests(int secondsApart, Duration answer) {
        Stream<Answered> all = IntStream.range(0, 60 / secondsApart)
                .mapToObj(i -> new Answered("a 10.0.0.1:80", i * secondsApart * SECOND, answer, "", Optional.empty()));
        return Requests.of(TestingGroups.probe("{'Type':'http'}"), all, 0, 60 * SECOND);
    }
}
