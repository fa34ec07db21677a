package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.round.TestingRound.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.observe.Finding;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.round.ExampleRound;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation.Launches;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchRulesTest {
    private static final String NO_RETRY = "'ReschedulePolicy':{'Attempts':0},'RestartPolicy':{'Attempts':0},";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CRASH    | true  | t Started, t Terminated=137, t Restarting, t Started, t Terminated=0 |                           | PASSED       | begun-again
            CRASH    | true  | t Started                                                            | t Started, t Terminated=0 | PASSED       | begun-again
            CRASH    | false | t Started                                                            | t Started, t Terminated=0 | FAILED       | work-repeated
            CRASH    | true  | t Started, t Terminated=0                                            | t Started, t Terminated=0 | FAILED       | work-repeated
            CRASH    | false | t Started, t Terminated=137, t Not Restarting                        |                           | FAILED       | work-lost
            GRACEFUL | true  | t Started, t Killing, t Terminated=0                                 |                           | FAILED       | run-policy
            CRASH    | true  | t Started, t Terminated=0                                            |                           | INCONCLUSIVE | not-shown
            INDIRECT | true  | t Started, t Terminated=0                                            |                           | PASSED       | runs
            INDIRECT | true  | t Started, t Restart Signaled, t Terminated=0, t Started, t Terminated=0 |                       | FAILED       | work-repeated
            """)
    void countsTheRuns(
            Kind kind, boolean retries, String first, @Nullable String second, Verdict verdict, String finding) {
        Group group = TestingGroups.ofType("batch", 1, (retries ? "" : NO_RETRY) + "'Tasks':[{'Name':'t'}]");
        Allocation[] runs = Stream.concat(
                        Stream.of(run("a", "complete", first)),
                        Stream.ofNullable(second).map(events -> run("b", "complete", events)))
                .toArray(Allocation[]::new);
        TestingRound round = new TestingRound(Impact.of(kind)).group(group, runs);

        assertThat(round.told()).contains(finding).doesNotContain("+");
        assertThat(round.verdict().verdict()).isEqualTo(verdict);
    }

    @Test
    void aTaskThatEndsWithItsLeaderIsDone() {
        Group group = TestingGroups.ofType("batch", 1, "'Tasks':[{'Name':'t'},{'Name':'log'}]");
        Allocation run = run(
                "a", "complete", "t Started, log Started, t Terminated=0, log Leader Task Dead, log Terminated=130");

        assertThat(new TestingRound(Impact.of(Kind.INDIRECT))
                        .group(group, run)
                        .verdict()
                        .verdict())
                .isEqualTo(Verdict.PASSED);
    }

    @Test
    void tellsOfLaunchesThatWereDueAndNotMade() {
        assertThat(new ExampleRound(Kind.OUTAGE)
                        .saw(new Launches(3, 1, true))
                        .verdict()
                        .findings())
                .map(Finding::id)
                .containsExactly("missed-launch");
        assertThat(new ExampleRound(Kind.OUTAGE)
                        .saw(new Launches(3, 3, true))
                        .verdict()
                        .findings())
                .map(Finding::id)
                .containsExactly("runs");
    }
}
