package io.nonet.trial.internal.fix;

import static io.nonet.trial.testing.TestingTrials.DOES_NOT_START;
import static io.nonet.trial.testing.TestingTrials.DRAIN;
import static io.nonet.trial.testing.TestingTrials.JOB;
import static io.nonet.trial.testing.TestingTrials.KILL;
import static io.nonet.trial.testing.TestingTrials.SURVIVES;
import static io.nonet.trial.testing.TestingTrials.UNKNOWN;
import static io.nonet.trial.testing.TestingTrials.drainNeeds;
import static io.nonet.trial.testing.TestingTrials.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialRequest;
import io.nonet.trial.testing.TestingTrials;
import io.nonet.trial.testing.TestingTrials.World;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixSearchTest {
    private final TestingTrials trials = new TestingTrials();

    @Test
    void keepsAChangeWithoutWhichTheJobSurvivesOnlyNowAndThen() {
        World fickle = (text, disturbance) -> disturbance.equals(KILL)
                        || (text.contains("delay") && (text.contains("check") || trials.done.size() < 5))
                ? SURVIVES
                : fails("delay", "check");

        assertThat(kept(fix(fickle))).containsExactly("delay", "check");
    }

    @ParameterizedTest
    @CsvSource({"interval, 6", "auto_revert, 4"})
    void repeatsATrialWithoutAChangeOnlyIfChanceHasAPartInIt(String idle, int expected) {
        assertThat(kept(fix(drainNeeds(List.of("canary"), "canary", idle)))).containsExactly("canary");
        assertThat(trials.done).hasSize(expected);
    }

    /** The first, all four, one without each, and the last with all disturbances. */
    @Test
    void doesNotTryANeededChangeAgainAfterEachThatItDrops() {
        World world = drainNeeds(List.of("check"), "max_parallel", "auto_revert", "progress_deadline", "check");

        assertThat(kept(fix(world))).containsExactly("check");
        assertThat(trials.done).hasSize(7);
    }

    @Test
    void keepsChangesThatHelpOnlyTogether() {
        assertThat(kept(fix(drainNeeds(List.of("delay", "check"), "delay", "check"))))
                .containsExactly("delay", "check");
    }

    @Test
    void followsAdviceThatComesOnlyAfterAChange() {
        assertThat(kept(fix((text, any) ->
                        !text.contains("delay") ? fails("delay") : text.contains("grace") ? SURVIVES : fails("grace"))))
                .containsExactly("delay", "grace");
    }

    @Test
    void findsTheChangeWithWhichTheJobDoesNotStart() {
        FoundChanges fix = fix((text, any) ->
                text.contains("check") ? DOES_NOT_START : text.contains("delay") ? SURVIVES : fails("check", "delay"));

        assertThat(kept(fix)).containsExactly("delay");
        assertThat(fix.decisions().get(0).reason()).startsWith("The job does not run with it");
    }

    @Test
    void fixesTheStartFirstAndThenTheDisturbances() {
        FoundChanges fix = fix((text, disturbance) -> Stream.of("memory", "port")
                .filter(line -> !text.contains(line))
                .findFirst()
                .map(TestingTrials::startNeeds)
                .orElseGet(() -> drainNeeds(List.of("delay"), "delay").of(text, disturbance)));

        assertThat(kept(fix)).containsExactly("memory", "port", "delay");
        assertThat(fix.after().orElseThrow().result().survived()).isTrue();
    }

    @Test
    void keepsNoChangeWithWhichTheJobStillDoesNotStart() {
        assertThat(kept(fix((text, any) -> TestingTrials.startNeeds("port")))).isEmpty();
        assertThat(trials.done).hasSize(2);
    }

    @Test
    void dropsAChangeThatBreaksWhatWorked() {
        FoundChanges fix =
                fix((text, disturbance) -> text.contains("pin") == disturbance.equals(DRAIN) ? SURVIVES : fails("pin"));

        assertThat(kept(fix)).isEmpty();
        assertThat(fix.decisions().get(0).reason()).contains("did worse", KILL);
    }

    @Test
    void keepsNothingOnTheWordOfInconclusiveTrials() {
        assertThat(kept(fix((text, any) -> text.contains("delay") ? UNKNOWN : fails("delay"))))
                .isEmpty();
        assertThat(trials.done).hasSize(3);
    }

    @Test
    void aLuckyLastTrialDoesNotHideTheWritesThatTheSameFilesHaveLost() {
        World world = (text, disturbance) -> {
            if (disturbance.equals(KILL) || trials.done.size() > 2) {
                return SURVIVES;
            }
            return new TestingTrials.Fared(
                    Verdict.FAILED, "writes-lost", text.contains("delay") ? 1 : 60, List.of("delay"));
        };

        TrialResult last = fix(world).after().orElseThrow().result();

        assertThat(last.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(last.findings("writes-lost")).hasSize(1);
    }

    private FoundChanges fix(World world) {
        TrialRequest request = new TrialRequest.Builder(List.of(new JobFile("web.nomad", JOB)))
                .selection(Selection.parse(KILL + "," + DRAIN))
                .build();
        return new Fix(request, Map.of(), copy -> trials.run(world, copy), line -> {}).search();
    }

    private static List<String> kept(FoundChanges found) {
        return found.kept().stream().map(change -> change.advice().stanza()).toList();
    }
}
