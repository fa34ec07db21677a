package io.nonet.histories.internal.command;

import io.nonet.chaos.Fault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.internal.schedule.Schedule;
import io.nonet.chaos.internal.schedule.ScheduleEvent;
import io.nonet.chaos.internal.schedule.ScheduleEvent.What;
import io.nonet.chaos.internal.schedule.ScheduleResult;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.Table;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.histories.internal.judge.Ruling;
import io.nonet.histories.internal.workload.Load;
import io.nonet.histories.internal.workload.Workload;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.internal.Words;
import io.nonet.support.internal.MessageText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The result of running one schedule of random faults with {@code nonet torture}.
 *
 * @param workload the result of the workload; empty if there is none
 * @param check the exit code of the user's check; empty if there is none, or if the cluster was not ready for it
 */
record TortureOutcome(ScheduleResult result, Optional<WorkloadResult> workload, OptionalInt check) {
    /** How a run can fail, the worst first. Runs that fail in the same way have the same value. */
    enum Failure {
        NOT_HEALED("the recovery from a fault was not confirmed", Verdict.FAILED),
        NOT_READY("the cluster was not ready again in time", Verdict.FAILED),
        VIOLATION("clients saw a consistency violation", Verdict.FAILED),
        CHECK("the check failed", Verdict.FAILED),
        VACUOUS("a fault had no effect, so the run " + RunFinished.PROVES_NOTHING, Verdict.VACUOUS),
        NOT_INJECTED("a fault could not be injected, so the run proves less than planned", Verdict.INCONCLUSIVE),
        TOO_FEW_REQUESTS("too few requests succeeded, so the run " + RunFinished.PROVES_NOTHING, Verdict.VACUOUS),
        UNKNOWN("it is undecided whether clients saw a consistency violation", Verdict.INCONCLUSIVE);

        final String words;
        final Verdict verdict;

        Failure(String words, Verdict verdict) {
            this.words = words;
            this.verdict = verdict;
        }
    }

    /** The worst failure; empty if the run passed. */
    Optional<Failure> failure() {
        return Stream.of(
                        result.failure().map(TortureOutcome::of),
                        workload.flatMap(WorkloadResult::failure),
                        check.orElse(0) == 0 ? Optional.<Failure>empty() : Optional.of(Failure.CHECK))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    Verdict verdict() {
        return failure().map(failure -> failure.verdict).orElse(Verdict.PASSED);
    }

    String reason() {
        String reason = failure()
                .map(failure -> failure.words)
                .orElse("every fault took effect and was healed, and the cluster is ready again");
        return reason + " (" + MessageText.count(result.schedule().entries().size(), "fault") + ": "
                + result.events(What.PROVED).size() + " confirmed, "
                + result.events(What.VACUOUS).size() + " without effect, "
                + result.events(What.NOT_INJECTED).size() + " not injected"
                + (result.notReached() == 0 ? "" : ", " + result.notReached() + " not reached")
                + workload.map(judged -> "; workload: " + judged.reason()).orElse("") + ")";
    }

    private static Failure of(ScheduleResult.Failure failure) {
        return switch (failure) {
            case NOT_HEALED -> Failure.NOT_HEALED;
            case NOT_READY -> Failure.NOT_READY;
            case VACUOUS -> Failure.VACUOUS;
            case NOT_INJECTED -> Failure.NOT_INJECTED;
        };
    }

    /**
     * The result of a workload: whether its clients saw consistency violations.
     *
     * @param failure empty if they saw none
     * @param reason the result in one sentence
     * @param lines the details to print
     */
    record WorkloadResult(Optional<Failure> failure, String reason, List<String> lines) {
        /**
         * The result that follows from a judgement. A violation counts even with few requests. Otherwise too few requests prove nothing.
         *
         * @param unsettled why the clients could not read the final state; empty if they could
         */
        static WorkloadResult of(
                Workload workload, History history, Judgement judgement, Load load, Optional<String> unsettled) {
            List<String> lines = lines(load);
            lines.addAll(JudgeCommand.lines(history, judgement));
            // In these histories an item that nobody has read counts as lost, so they need the final state.
            boolean needsFinalState = workload == Workload.QUEUE || workload == Workload.WATCH;
            if (judgement.ruling() == Ruling.VIOLATION && (unsettled.isEmpty() || !needsFinalState)) {
                return new WorkloadResult(Optional.of(Failure.VIOLATION), "violation: " + judgement.reason(), lines);
            }
            List<String> below = load.below(workload.floor());
            if (!below.isEmpty()) {
                return new WorkloadResult(
                        Optional.of(Failure.TOO_FEW_REQUESTS), "too few requests: " + String.join("; ", below), lines);
            }
            if (unsettled.isPresent()) {
                return new WorkloadResult(Optional.of(Failure.UNKNOWN), "unknown: " + unsettled.get(), lines);
            }
            String silent = load.silent().isEmpty()
                    ? ""
                    : "; no request succeeded during " + String.join(", ", load.silent())
                            + ", so nothing is proved about it";
            return new WorkloadResult(
                    judgement.ruling() == Ruling.OK ? Optional.empty() : Optional.of(Failure.UNKNOWN),
                    HumanText.word(judgement.ruling()) + ": " + judgement.reason() + silent,
                    lines);
        }

        /** The numbers of requests, as a list to which the caller can add lines. */
        static List<String> lines(Load load) {
            List<String> lines = new ArrayList<>();
            lines.add("requests before the first fault: " + load.before());
            lines.add("requests while a fault was active: " + load.meanwhile());
            load.windows().forEach(window -> lines.add("requests while " + window + ": " + window.calls()));
            lines.add("longest time without a successful request: " + MessageText.seconds(load.longestGap()));
            return lines;
        }
    }

    /** A table of all faults of a schedule. */
    static List<String> plan(Schedule schedule) {
        Table table = new Table("AT", "LASTS", "KIND", "TARGETS", "EFFECT");
        for (Schedule.Entry entry : schedule.entries()) {
            table.row(
                    Words.seconds(entry.at().toNanos()),
                    Words.seconds(entry.lasts().toNanos()),
                    entry.fault().kind(),
                    String.join(", ", entry.fault().targets()),
                    entry.fault().deed());
        }
        return table.lines();
    }

    /** One line for an event, with the time since the start. */
    static String line(ScheduleEvent event) {
        Fault fault = event.entry().fault();
        String what = switch (event.what()) {
            case INJECTED -> words(fault) + ": injected";
            case PROVED -> "confirmed: " + event.words();
            case VACUOUS -> "NO EFFECT: " + event.words();
            case NOT_INJECTED -> words(fault) + ": NOT INJECTED: " + event.words();
            case HEALED -> "healed: " + event.words();
            case NOT_HEALED -> "RECOVERY NOT CONFIRMED: " + event.words();
        };
        return "%9s  %-4s %s"
                .formatted(Words.seconds(event.at().toNanos()), event.id().orElse("-"), what);
    }

    /** The description of a fault; for a network fault also its effect. */
    static String words(Fault fault) {
        return fault instanceof NetworkFault network
                ? fault.description() + " (" + network.links().effect() + ")"
                : fault.description();
    }
}
