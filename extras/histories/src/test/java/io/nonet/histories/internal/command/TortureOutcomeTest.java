package io.nonet.histories.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.NullNode;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.internal.schedule.Schedule;
import io.nonet.chaos.internal.schedule.ScheduleEvent;
import io.nonet.chaos.internal.schedule.ScheduleEvent.What;
import io.nonet.chaos.internal.schedule.ScheduleResult;
import io.nonet.cluster.Service;
import io.nonet.histories.internal.command.TortureOutcome.Failure;
import io.nonet.histories.internal.command.TortureOutcome.WorkloadResult;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Model;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.histories.internal.judge.Ruling;
import io.nonet.histories.internal.judge.Window;
import io.nonet.histories.internal.workload.Load;
import io.nonet.histories.internal.workload.Workload;
import io.nonet.observe.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TortureOutcomeTest {
    private static final Schedule.Entry ENTRY = new Schedule.Entry(
            Duration.ofSeconds(3),
            Duration.ofSeconds(5),
            new ProcessFault("consul-0", Service.CONSUL, ProcessFault.Action.KILL));

    @Test
    void passesIfAllFaultsAreConfirmedAndTheCheckSucceeds() {
        TortureOutcome outcome = new TortureOutcome(
                result(List.of(), What.INJECTED, What.PROVED, What.HEALED), Optional.empty(), OptionalInt.of(0));

        assertThat(outcome.failure()).isEmpty();
        assertThat(outcome.verdict()).isEqualTo(Verdict.PASSED);
        assertThat(outcome.reason()).contains("(1 fault: 1 confirmed, 0 without effect, 0 not injected)");
    }

    @Test
    void failedCheckIsWorseThanAFaultWithoutEffect() {
        ScheduleResult vacuous = result(List.of(), What.INJECTED, What.VACUOUS, What.HEALED);

        assertThat(new TortureOutcome(vacuous, Optional.empty(), OptionalInt.of(1)).failure())
                .contains(Failure.CHECK);
        assertThat(new TortureOutcome(vacuous, Optional.empty(), OptionalInt.of(0)).verdict())
                .isEqualTo(Verdict.VACUOUS);
    }

    @Test
    void unreadyClusterIsWorseThanAFailedCheck() {
        ScheduleResult unready = result(List.of("no leader"), What.INJECTED, What.PROVED, What.HEALED);

        assertThat(new TortureOutcome(unready, Optional.empty(), OptionalInt.of(1)).failure())
                .contains(Failure.NOT_READY);
    }

    @Test
    void violationFailsAndTooFewRequestsAreVacuous() {
        ScheduleResult whole = result(List.of(), What.INJECTED, What.PROVED, What.HEALED);

        assertThat(saw(whole, Optional.empty()).verdict()).isEqualTo(Verdict.PASSED);
        assertThat(saw(whole, Optional.of(Failure.VIOLATION)).verdict()).isEqualTo(Verdict.FAILED);
        assertThat(saw(whole, Optional.of(Failure.TOO_FEW_REQUESTS)).verdict()).isEqualTo(Verdict.VACUOUS);
        assertThat(saw(whole, Optional.of(Failure.UNKNOWN)).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(saw(result(List.of(), What.NOT_INJECTED), Optional.of(Failure.VIOLATION))
                        .failure())
                .contains(Failure.VIOLATION);
    }

    @Test
    void tooFewRequestsAreVacuousUnlessThereIsAViolation() {
        Judgement ok = new Judgement(Ruling.OK, "fine", List.of(), Map.of());
        Judgement bad = new Judgement(
                Ruling.VIOLATION, "bad", List.of(new Window(Optional.empty(), "why", List.of())), Map.of());

        assertThat(judged(ok, 20, 20).failure()).isEmpty();
        assertThat(judged(ok, 20, 19).failure()).contains(Failure.TOO_FEW_REQUESTS);
        assertThat(judged(ok, 19, 20).failure()).contains(Failure.TOO_FEW_REQUESTS);
        assertThat(judged(bad, 0, 0).failure()).contains(Failure.VIOLATION);
    }

    @Test
    void namesAFaultDuringWhichNoRequestSucceeded() {
        Judgement ok = new Judgement(Ruling.OK, "fine", List.of(), Map.of());
        WorkloadResult outcome =
                judged(ok, 20, 900, window("f1 (kill consul-0)", 900), window("f2 (pause consul-1)", 0));

        assertThat(outcome.failure()).isEmpty();
        assertThat(outcome.reason())
                .isEqualTo("ok: fine; no request succeeded during f2 (pause consul-1), so nothing is proved about it");
        assertThat(outcome.lines())
                .anySatisfy(line -> assertThat(line)
                        .startsWith("requests while f1 (kill consul-0) ")
                        .contains("900 acknowledged"));
        assertThat(judged(ok, 20, 900, window("f1 (kill consul-0)", 900)).reason())
                .isEqualTo("ok: fine");
    }

    private static Load.Window window(String fault, long acknowledged) {
        return new Load.Window(fault, Duration.ofSeconds(5), new Load.Counted(acknowledged, 0, 0));
    }

    private static WorkloadResult judged(Judgement judgement, long before, long meanwhile, Load.Window... windows) {
        return WorkloadResult.of(
                Workload.SET,
                new History(Model.SET, NullNode.getInstance(), Map.of(), List.of(), Set.of(), List.of(), false),
                judgement,
                new Load(
                        new Load.Counted(before, 0, 0),
                        new Load.Counted(meanwhile, 0, 0),
                        List.of(windows),
                        Duration.ZERO),
                Optional.empty());
    }

    private static TortureOutcome saw(ScheduleResult result, Optional<Failure> failure) {
        return new TortureOutcome(
                result, Optional.of(new WorkloadResult(failure, "words", List.of())), OptionalInt.empty());
    }

    @Test
    void faultThatWasNotInjectedIsInconclusive() {
        TortureOutcome outcome =
                new TortureOutcome(result(List.of(), What.NOT_INJECTED), Optional.empty(), OptionalInt.empty());

        assertThat(outcome.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(outcome.reason()).contains("1 not injected");
    }

    @Test
    void lineHasTimeFaultAndProof() {
        assertThat(TortureOutcome.line(event(What.INJECTED)))
                .isEqualTo("    3.2 s  f1   kill consul-0/consul: injected");
        assertThat(TortureOutcome.line(event(What.VACUOUS))).endsWith("NO EFFECT: words");
    }

    @Test
    void planListsAllFaults() {
        assertThat(TortureOutcome.plan(new Schedule(1, List.of(ENTRY))).get(1))
                .matches("3\\.0 s +5\\.0 s +kill +consul-0/consul +SIGKILL");
    }

    private static ScheduleResult result(List<String> unready, What... seen) {
        return new ScheduleResult(
                new Schedule(1, List.of(ENTRY)),
                Stream.of(seen).map(TortureOutcomeTest::event).toList(),
                List.of(),
                unready,
                Duration.ofSeconds(2),
                false);
    }

    private static ScheduleEvent event(What what) {
        return new ScheduleEvent(Duration.ofMillis(3200), ENTRY, Optional.of("f1"), what, "words");
    }
}
