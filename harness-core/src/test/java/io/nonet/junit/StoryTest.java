package io.nonet.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nonet.junit.internal.FailureWords;
import io.nonet.junit.internal.VacuousScenarioError;
import io.nonet.observe.Bound;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepKind;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Timeline;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

class StoryTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Timeline timeline = new Timeline(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC), nanos::get);
    private final Story story = new Story(timeline);

    @Test
    void recordsTheStartAndTheEndOfAStep() {
        String result = story.step("it rains", () -> {
            nanos.addAndGet(7);
            return "wet";
        });

        assertThat(result).isEqualTo("wet");
        assertThat(timeline.snapshot().values(Step.class))
                .containsExactly(Step.started("it rains"), Step.finished("it rains", Duration.ofNanos(7)));
    }

    @Test
    void recordsAFailedStepAndRethrows() {
        var failure = new IllegalStateException("no cloud");

        assertThatThrownBy(() -> story.step("it rains", () -> {
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(timeline.snapshot().values(Step.class)).last().satisfies(step -> {
            assertThat(step.stage()).isEqualTo(StepStage.FAILED);
            assertThat(step.error())
                    .hasValueSatisfying(error -> assertThat(error).contains("no cloud"));
        });
    }

    @Test
    void aWaitHasItsKindIdAndLimitFromStartToEnd() {
        String result = story.await("rain", "the rain begins", Duration.ofSeconds(3), () -> "wet");

        assertThat(result).isEqualTo("wet");
        assertThat(timeline.snapshot().values(Step.class)).hasSize(2).allSatisfy(step -> {
            assertThat(step.kind()).contains(StepKind.WAIT);
            assertThat(step.id()).contains("rain");
            assertThat(step.limit()).contains(Duration.ofSeconds(3));
        });
    }

    @Test
    void onlyAWarningIsAWarningEvenIfNoStepTakesTime() {
        story.step("it rains", () -> {});
        story.step("wait for the sun", () -> {});
        story.warn("wait for a newer release");

        assertThat(timeline.snapshot().values(Step.class))
                .filteredOn(step -> step.stage() == StepStage.FINISHED)
                .extracting(step -> step.kind().orElseThrow() + " " + step.isWarning())
                .containsExactly("ACTION false", "WAIT false", "WARNING true");
    }

    @Test
    void stepsAndChecksKeepTheirIdsWhenTheyFail() {
        Runnable dry = () -> assertThat(0).isPositive();

        assertThatThrownBy(() -> story.step("rain", "it rains", dry)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> story.check("wet", "it is wet", dry)).isInstanceOf(AssertionError.class);

        assertThat(timeline.snapshot().values(Step.class))
                .extracting(step -> step.id().orElse(""))
                .containsExactly("rain", "rain");
        assertThat(timeline.snapshot().values(Check.class))
                .extracting(check -> check.id().orElse(""))
                .containsExactly("wet");
    }

    @Test
    void theCheckOfABoundNamesItsMeasurement() {
        story.measure("drought", Duration.ofSeconds(1), new Bound(2, "s", "two"));

        assertThat(timeline.snapshot().values(Check.class)).singleElement().satisfies(check -> {
            assertThat(check.measurement()).contains("drought");
            assertThat(check.id()).contains("drought-within-bound");
        });
    }

    @Test
    void aTimeOutInUnknownWordsKeepsThem() {
        assertThat(FailureWords.reason(new ConditionTimeoutException("Gave up on 'rain'\n")))
                .isEqualTo("Gave up on 'rain'");
    }

    @Test
    void recordsAPassedCheck() {
        story.check("it is wet", () -> assertThat(true).isTrue());

        assertThat(timeline.snapshot().values(Check.class))
                .singleElement()
                .satisfies(check -> assertThat(check.passed()).isTrue());
    }

    @Test
    void recordsAFailedCheckAndRethrows() {
        assertThatThrownBy(
                        () -> story.check("it is wet", () -> assertThat("dry").isEqualTo("wet")))
                .isInstanceOf(AssertionError.class);

        assertThat(failedChecks())
                .singleElement()
                .satisfies(seen -> assertThat(seen.observation().actual())
                        .hasValueSatisfying(actual -> assertThat(actual).contains("dry")));
    }

    @Test
    void aTimeOutIsAFailedCheck() {
        assertThatThrownBy(() -> story.check("it is wet", () -> {
                    throw new ConditionTimeoutException("still dry");
                }))
                .isInstanceOf(ConditionTimeoutException.class);

        assertThat(failedChecks()).hasSize(1);
    }

    @Test
    void aFailedPremiseMakesTheRunVacuous() {
        assertThatThrownBy(() ->
                        story.premise("there is a cloud", () -> assertThat(0).isPositive()))
                .isInstanceOf(VacuousScenarioError.class)
                .hasMessageContaining("there is a cloud");
    }

    @Test
    void tooLittleIsVacuousOnlySinceTheStart() {
        Runnable dry = () -> assertThat(0).isPositive();

        assertThatThrownBy(() -> story.enoughSince(0, "it rained", dry)).isInstanceOf(VacuousScenarioError.class);
        assertThatThrownBy(() -> story.enoughSince(1, "it rained", dry))
                .isInstanceOf(AssertionError.class)
                .isNotInstanceOf(VacuousScenarioError.class);
    }

    @Test
    void recordsAMeasurementWithoutABound() {
        story.measure("rainfall", 12.5, "mm");

        assertThat(timeline.snapshot().values(Measurement.class))
                .containsExactly(new Measurement("rainfall", 12.5, "mm", Optional.empty()));
    }

    @Test
    void acceptsATimeEqualToItsBound() {
        story.measure("drought", Duration.ofMillis(1500), new Bound(1.5, "s", "as long as it may be"));

        assertThat(timeline.snapshot().values(Measurement.class))
                .singleElement()
                .satisfies(measurement -> assertThat(measurement.value()).isEqualTo(1.5));
        assertThat(failedChecks()).isEmpty();
    }

    @Test
    void recordsATimeBeyondItsBoundAndFails() {
        assertThatThrownBy(() -> story.measure("drought", Duration.ofMillis(1501), new Bound(1.5, "s", "three halves")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("drought", "three halves", "1.501 s");

        assertThat(timeline.snapshot().values(Measurement.class)).hasSize(1);
        assertThat(failedChecks()).hasSize(1);
    }

    @Test
    void rejectsATimeBoundInOtherUnitsThanSeconds() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> story.measure("drought", Duration.ofSeconds(1), new Bound(2000, "ms", "")));
    }

    @Test
    void aTimeOutHasTheLastValue() {
        // Only one look, at the start: a later one might still be in progress when the time is up.
        Duration limit = Duration.ofMillis(500);
        ConditionFactory wait = Awaitility.await("two leaders")
                .pollDelay(Duration.ZERO)
                .pollInterval(limit)
                .atMost(limit);

        assertThat(reasonOf(() -> wait.untilAsserted(() -> assertThat(1).isEqualTo(2))))
                .startsWith("timed out after 500 milliseconds waiting for two leaders: ")
                .contains("expected: 2")
                .doesNotContain("ambda");
        assertThat(reasonOf(() -> wait.until(() -> List.of("a", "b"), List::isEmpty)))
                .isEqualTo("timed out after 500 milliseconds waiting for two leaders: [a, b]");
        assertThat(reasonOf(() -> wait.until(() -> "done", String::isEmpty))).endsWith("two leaders: \"done\"");
        assertThat(reasonOf(() -> wait.until(() -> false)))
                .isEqualTo("timed out after 500 milliseconds waiting for two leaders");
    }

    @Test
    void aTimeOutDuringALookHasWhatTheLookBeforeSaw() {
        AtomicInteger looks = new AtomicInteger();
        ConditionFactory wait = Awaitility.await("a healthy job")
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofMillis(500));
        CountDownLatch never = new CountDownLatch(1);

        assertThat(reasonOf(() -> wait.untilAsserted(() -> {
                    if (looks.incrementAndGet() > 1) {
                        never.await();
                    }
                    throw new AssertionError("Expected a healthy job,\nbut it had none.");
                })))
                .startsWith(
                        "timed out after 500 milliseconds waiting for a healthy job: Expected a healthy job,\nbut it had none");
        assertThat(reasonOf(() -> wait.untilAsserted(never::await)))
                .isEqualTo(
                        "timed out after 500 milliseconds waiting for a healthy job; the time ran out during a check");
    }

    private static String reasonOf(ThrowingCallable wait) {
        return FailureWords.reason(catchThrowableOfType(ConditionTimeoutException.class, wait));
    }

    private List<TimedObservation<Check>> failedChecks() {
        return timeline.snapshot().ofType(Check.class).stream()
                .filter(seen -> !seen.observation().passed())
                .toList();
    }
}
