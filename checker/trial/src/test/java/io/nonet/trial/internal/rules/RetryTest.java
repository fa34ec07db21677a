package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryTest {
    private static final long TENTH = 100_000_000;

    /** One request each tenth of a second: its instance, then {@code x} if it failed, or {@code t} if it timed out. A dot is a pause. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            a bx a b,           true
            a bx bx a,          true
            a bx ax b,          false
            a bt a b,           false
            a ax a a,           false
            a bx . . . . . . a, false
            a b ax,             false
            a b a,              false
            """)
    void hidesAFailureOnlyIfAnotherInstanceAnsweredAtOnce(String story, boolean hidesAll) {
        Requests requests = requests(story);

        assertThat(!requests.failed().isEmpty() && requests.failed().stream().allMatch(requests::retryHides))
                .isEqualTo(hidesAll);
    }

    @ParameterizedTest
    @CsvSource({"a bx a b, false, FAILED, true", "a bx a b, true, PASSED, true", "a bx ax b, true, FAILED, false"})
    void onlyTheUserCanSayThatCallersRetry(String story, boolean retries, Verdict verdict, boolean isNoted) {
        JobTried result = new TestingRound(Impact.of(Kind.GRACEFUL, DisturbanceEffect.DRAINS))
                .limits(new Limits(Duration.ofSeconds(3), Duration.ZERO, Optional.empty(), Set.of(), retries, false))
                .group(TestingGroups.group("'Services':[{'Name':'web','PortLabel':'http'}]"))
                .requests(requests(story))
                .verdict();

        assertThat(result.verdict()).isEqualTo(verdict);
        assertThat(TestingRound.has(result, "retry")).isEqualTo(isNoted);
    }

    private static Requests requests(String story) {
        List<String> words = List.of(story.split(" ", -1));
        Stream<Answered> all = IntStream.range(0, words.size())
                .filter(i -> !words.get(i).equals("."))
                .mapToObj(i -> new Answered(
                        words.get(i).substring(0, 1),
                        i * TENTH,
                        Duration.ofMillis(1),
                        "",
                        Optional.ofNullable(Map.of("x", "503", "t", "timeout")
                                .get(words.get(i).substring(1)))));
        return Requests.of(TestingGroups.probe("{'Type':'http'}"), all, 0, words.size() * TENTH);
    }
}
