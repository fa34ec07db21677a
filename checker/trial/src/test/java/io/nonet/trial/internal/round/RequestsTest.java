package io.nonet.trial.internal.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Finding;
import io.nonet.scenarios.workload.Answered;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestsTest {
    private static final Limits A_MINUTE = new Limits(
            Duration.ofSeconds(3), Duration.ZERO, Optional.of(Duration.ofMinutes(1)), Set.of(), false, false);
    private static final int PER_SECOND = 50;
    private static final long STEP = 1_000_000_000 / PER_SECOND;

    @Test
    void aServiceIsNotBackWhileSomeOfItsRequestsFail() {
        assertThat(requests(i -> i % 4 == 0).notWorking()).isPresent();
        assertThat(requests(i -> i % 4 == 0 && i < 9 * PER_SECOND).notWorking()).isEmpty();
        assertThat(requests(i -> i % (5 * PER_SECOND) == 0).notWorking())
                .as("now and then")
                .isPresent();
    }

    @Test
    void aFewAnswersShowNothing() {
        Requests all = requests(i -> false);

        assertThat(new Requests(all.probe(), all.all().subList(0, 5), 0, all.to()).notWorking())
                .isPresent();
    }

    @Test
    void requestsMayFailOnlyAfterACrash() {
        Requests one = requests(i -> i == 7);

        assertThat(ids(one, Kind.CRASH, 2, Limits.DEFAULT)).isEmpty();
        assertThat(ids(one, Kind.GRACEFUL, 2, Limits.DEFAULT)).containsExactly("failed-requests");
        assertThat(ids(one, Kind.INDIRECT, 2, Limits.DEFAULT)).containsExactly("failed-requests");
    }

    @Test
    void anAcceptedOutageExcusesASingleInstanceButNotSeveral() {
        Requests down = requests(i -> i > PER_SECOND && i < 11 * PER_SECOND);

        assertThat(down.outage()).isEqualTo(Duration.ofSeconds(10));
        assertThat(ids(down, Kind.CRASH, 1, Limits.DEFAULT))
                .containsExactly("outage", "single-downtime", "no-second-instance");
        assertThat(ids(down, Kind.GRACEFUL, 1, A_MINUTE)).isEmpty();
        assertThat(ids(down, Kind.GRACEFUL, 2, A_MINUTE)).containsExactly("failed-requests");
    }

    @Test
    void aLongRequestTimeoutAcceptsNoOutage() {
        Limits patient = Limits.DEFAULT.withRequestTimeout(Duration.ofSeconds(30));

        assertThat(ids(requests(i -> i < 10 * PER_SECOND), Kind.CRASH, 1, patient))
                .containsExactly("outage", "single-downtime", "no-second-instance");
    }

    @Test
    void findsANewInstanceThatFailsWhileTheOthersAnswer() {
        Duration gap = Duration.ofSeconds(4);
        IntPredicate early = i -> i >= 10 * PER_SECOND && i <= 16 * PER_SECOND;
        IntFunction<String> target = i -> i >= 10 * PER_SECOND && i % 2 == 0 ? "new" : "old";

        assertThat(requests(i -> early.test(i) && i % 2 == 0, target).unready(gap))
                .contains(Duration.ofMillis(6040));
        assertThat(requests(early, target).unready(gap)).as("all fail").isEmpty();
        assertThat(requests(i -> early.test(i) && i % 2 == 1, target).unready(gap))
                .as("the old one dies")
                .isEmpty();
    }

    private static List<String> ids(Requests requests, Kind kind, int instances, Limits limits) {
        return new TestingRound(Impact.of(kind))
                        .limits(limits)
                        .group(TestingGroups.ofType("service", instances, ExampleRound.WEB))
                        .requests(requests)
                        .verdict()
                        .findings()
                        .stream()
                        .map(Finding::id)
                        .toList();
    }

    private static Requests requests(IntPredicate fails) {
        return requests(fails, i -> "only");
    }

    /** Twenty seconds of requests. */
    private static Requests requests(IntPredicate fails, IntFunction<String> target) {
        List<Answered> all = IntStream.range(0, 20 * PER_SECOND)
                .mapToObj(i -> new Answered(
                        target.apply(i),
                        i * STEP,
                        Duration.ZERO,
                        "",
                        Optional.of("503").filter(any -> fails.test(i))))
                .toList();
        return new Requests(TestingGroups.probe(""), all, 0, all.size() * STEP);
    }
}
