package io.nonet.chaos.internal.schedule;

import static io.nonet.chaos.internal.schedule.Testing.alone;
import static io.nonet.chaos.internal.schedule.Testing.kill;
import static io.nonet.chaos.internal.schedule.Testing.loss;
import static io.nonet.chaos.internal.schedule.Testing.schedule;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Fault;
import io.nonet.chaos.internal.fault.TestingCluster;
import io.nonet.chaos.internal.fault.TestingFaults;
import io.nonet.chaos.internal.schedule.ScheduleEvent.What;
import io.nonet.chaos.internal.schedule.ScheduleResult.Failure;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NemesisTest {
    private static final Schedule NESTED =
            schedule(entry(10, 90, alone("consul-0")), entry(20, 50, kill("consul-1", Service.CONSUL)));

    private final TestingFaults faults = new TestingFaults();
    private List<String> unready = List.of();
    private Nemesis nemesis;

    @BeforeEach
    void findCluster(@TempDir Path folder) {
        Cluster cluster = TestingCluster.in(folder).cluster();
        nemesis = new Nemesis(cluster, faults.on(cluster)::inject, () -> faults.record("heal all"), limit -> {
            faults.record("await ready");
            return unready;
        });
    }

    @Test
    void runsAllStepsInOrderThenWaitsForTheCluster() {
        ScheduleResult result = run(NESTED);

        assertThat(faults.calls())
                .containsExactly(
                        "inject partition",
                        "prove partition",
                        "inject kill",
                        "prove kill",
                        "heal kill",
                        "prove heal of kill",
                        "heal partition",
                        "prove heal of partition",
                        "heal all",
                        "await ready");
        assertThat(result.failures()).isEmpty();
        assertThat(result.interrupted()).isFalse();
        assertThat(result.events(What.PROVED)).extracting(ScheduleEvent::words).containsOnly("it has an effect");
    }

    @Test
    void noStepHappensBeforeItsTime() {
        ScheduleResult result = run(NESTED);

        assertThat(result.events(What.INJECTED)).hasSize(2);
        assertThat(result.events(What.HEALED))
                .hasSize(2)
                .allMatch(event -> event.at().compareTo(event.entry().end()) >= 0);
        assertThat(result.events())
                .allMatch(event -> event.at().compareTo(event.entry().at()) >= 0);
    }

    @Test
    void aFaultWithoutEffectIsVacuousAndHealed() {
        faults.fail("prove kill");

        ScheduleResult result = run(NESTED);

        assertThat(result.failure()).contains(Failure.VACUOUS);
        assertThat(result.events(What.VACUOUS))
                .singleElement()
                .satisfies(event -> assertThat(event.words()).contains("no prove kill"));
        assertThat(faults.calls()).contains("heal kill");
    }

    @Test
    void reportsAFaultThatCannotBeInjected() {
        faults.fail("inject kill");

        ScheduleResult result = run(NESTED);

        assertThat(result.failure()).contains(Failure.NOT_INJECTED);
        assertThat(result.events(What.NOT_INJECTED))
                .singleElement()
                .satisfies(event -> assertThat(event.words()).contains("no inject kill"));
        assertThat(faults.calls()).doesNotContain("prove kill", "heal kill").contains("prove heal of partition");
    }

    @Test
    void skipsAFaultWhoseTargetIsAlreadyBroken() {
        ScheduleResult result = run(
                schedule(entry(1, 9, kill("consul-0", Service.CONSUL)), entry(2, 3, kill("consul-0", Service.CONSUL))));

        assertThat(result.events(What.NOT_INJECTED))
                .singleElement()
                .satisfies(event -> assertThat(event.words()).contains("has the fault kill consul-0/consul"));
        assertThat(faults.calls()).containsOnlyOnce("inject kill").containsOnlyOnce("heal kill");
    }

    @Test
    void aFaultThatWasNotInjectedExcludesNoOther() {
        faults.fail("inject kill");

        run(schedule(entry(1, 9, kill("consul-0", Service.CONSUL)), entry(2, 3, alone("consul-0"))));

        assertThat(faults.calls()).contains("prove partition");
    }

    @Test
    void anUnverifiedHealIsTheMostSeriousFailure() {
        faults.fail("prove heal of kill");
        faults.fail("prove kill");
        unready = List.of("there is no leader");

        assertThat(run(NESTED).failures()).containsExactly(Failure.NOT_HEALED, Failure.NOT_READY, Failure.VACUOUS);
    }

    @Test
    void retriesAFailedHealAtTheEnd() {
        faults.fail("heal kill");

        ScheduleResult result = run(NESTED);

        assertThat(result.leftovers()).singleElement().asString().contains("f2", "no heal kill");
        assertThat(faults.calls().stream().filter("heal kill"::equals)).hasSize(2);
        assertThat(faults.calls()).contains("heal partition", "heal all");
    }

    @Test
    void failsIfTheClusterIsNotReadyAgain() {
        unready = List.of("there is no leader");

        ScheduleResult result = run(NESTED);

        assertThat(result.failure()).contains(Failure.NOT_READY);
        assertThat(result.unready()).containsExactly("there is no leader");
    }

    @Test
    void healsEverythingAfterAnException() {
        IllegalStateException broken = new IllegalStateException("the terminal is gone");

        assertThatThrownBy(() -> nemesis.run(NESTED, Duration.ofSeconds(1), event -> {
                    throw broken;
                }))
                .isSameAs(broken);
        assertThat(faults.calls())
                .containsExactly("inject partition", "heal partition", "prove heal of partition", "heal all");
    }

    @Test
    void healsEverythingAfterAnInterrupt() {
        faults.onInject(Thread.currentThread()::interrupt);

        ScheduleResult result = run(NESTED);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(result.interrupted()).isTrue();
        assertThat(result.notReached()).isEqualTo(1);
        assertThat(result.failures()).contains(Failure.NOT_READY);
        assertThat(faults.calls()).contains("heal partition", "heal all").doesNotContain("inject kill", "await ready");
    }

    @Test
    void stopHealsEverythingAndPreventsNewFaults() {
        ScheduleResult result = nemesis.run(NESTED, Duration.ofSeconds(1), event -> {
            if (event.what() == What.PROVED) {
                assertThat(nemesis.stop()).isEmpty();
                assertThat(faults.calls()).endsWith("heal partition", "prove heal of partition", "heal all");
            }
        });

        assertThat(result.interrupted()).isTrue();
        assertThat(faults.calls()).doesNotContain("inject kill", "await ready");
        assertThat(run(schedule(entry(1, 2, loss("consul-0", "consul-1")))).notReached())
                .isEqualTo(1);
        assertThat(faults.calls()).doesNotContain("inject loss");
    }

    @Test
    void stopReturnsWhatCouldNotBeHealed() {
        faults.fail("heal all");

        assertThat(nemesis.stop()).singleElement().asString().contains("no heal all");
    }

    private ScheduleResult run(Schedule schedule) {
        return nemesis.run(schedule, Duration.ofSeconds(1), event -> {});
    }

    /** With times in milliseconds, because fake faults take no time. */
    private static Schedule.Entry entry(int from, int to, Fault fault) {
        return new Schedule.Entry(Duration.ofMillis(from), Duration.ofMillis(to - from), fault);
    }
}
