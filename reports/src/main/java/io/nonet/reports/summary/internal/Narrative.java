package io.nonet.reports.summary.internal;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.Promised;
import io.nonet.observe.Observation.StepKind;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.Repair;
import io.nonet.reports.model.FaultReport;
import io.nonet.reports.model.RequestStats.Counts;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.RunReport.BoundedMeasurement;
import io.nonet.reports.model.RunReport.Failure;
import io.nonet.reports.model.TypedCommand;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.reports.model.internal.RehearsalSummary;
import io.nonet.reports.model.internal.TrialSummary;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a recorded test or command in a few sentences for its report. The texts are untrusted.
 *
 * @param title such as {@code node-drain: a forced drain stops everything at once}
 * @param passed whether the run passed
 * @param outcome what the verdict means
 * @param story what was done and what resulted, a sentence each
 * @param reason the recorded reason for the verdict; empty if the outcome or a failure already says it
 */
public record Narrative(String title, boolean passed, String outcome, List<String> story, String reason) {
    private static final int MAX_STEPS = 10;
    private static final int MAX_FAULTS = 3;
    private static final int MAX_FAULTS_BY_HAND = 20;
    private static final int MAX_WARNINGS = 2;
    private static final int MAX_STEP_LENGTH = 100;

    public static Narrative of(RunReport run) {
        String outcome = outcome(run);
        List<String> story = new ArrayList<>();
        Narrative.rehearsal(run).ifPresent(rehearsal -> story.addAll(rehearsal.details()));
        if (run.commands().isEmpty()) {
            steps(run, story);
        } else {
            story.add(commands(run.commands()));
        }
        faults(run, story);
        clients(run.requests().total(), story);
        results(run, story);
        warnings(run, story);
        return new Narrative(run.title(), run.passed(), outcome, story, reason(run, outcome));
    }

    /** For a page with the table of a trial, which tells the story: the result in one sentence, and only what the table lacks. */
    public static Narrative ofPage(RunReport run) {
        boolean isRehearsal = Narrative.rehearsal(run).isPresent();
        if (!isRehearsal && (run.tried().isEmpty() || run.ending().verdict().isEmpty())) {
            return of(run);
        }
        List<String> warnings = new ArrayList<>();
        warnings(run, warnings);
        if (isRehearsal) {
            return new Narrative(run.title(), run.passed(), outcome(run), warnings, "");
        }
        String rest = run.passed()
                ? reason(run, run.ending().reason())
                : TrialSummary.untold(run.tried(), run.ending().reason()).collect(Collectors.joining("\n"));
        String outcome =
                worstProblem(run).map(worst -> worst + " ").orElse("") + Words.sentence(TrialSummary.of(run.tried()));
        return new Narrative(run.title(), run.passed(), outcome, warnings, rest);
    }

    /** The problems of a trial as plain text, the worst first. */
    public static List<String> problems(RunReport run) {
        return run.diagnosis().problems().stream()
                .map(problem -> ProblemWords.text(problem, Words::fileName))
                .toList();
    }

    /** These, and then the reason of its verdict. */
    public static String problemsAndReason(RunReport run) {
        return Stream.concat(problems(run).stream(), Stream.of(run.ending().reason()))
                .collect(Collectors.joining("\n\n"));
    }

    private static Optional<String> worstProblem(RunReport run) {
        return run.diagnosis().worst().map(problem -> Words.sentence(ProblemWords.heading(problem, Words::fileName)));
    }

    /** The reason of a run that passed, which may say what it did not prove; empty for other runs. */
    public String caveat() {
        return passed ? reason : "";
    }

    /** What a list of runs says besides the verdict: the caveat of a run that passed, or why it did not pass. */
    public String remark() {
        return passed ? reason : outcome;
    }

    private static String outcome(RunReport run) {
        Optional<Verdict> verdict = run.ending().verdict();
        if (verdict.isEmpty()) {
            return "The record of this run is incomplete. "
                    + Words.sentence(run.ending().reason());
        }
        if (run.ending().byHand()) {
            long active = run.faults().stream().filter(FaultReport::isActive).count();
            return run.outcome().summary(active) + " "
                    + Words.sentence(run.ending().reason());
        }
        Optional<RehearsalSummary> rehearsal = Narrative.rehearsal(run);
        if (rehearsal.isPresent()) {
            return Words.sentence("result: " + rehearsal.get().result())
                    + rehearsal
                            .get()
                            .problem()
                            .map(problem -> " " + Words.sentence(problem))
                            .orElse("");
        }
        return switch (verdict.get()) {
            case PASSED -> whyPassed(run);
            case FAILED -> whyFailed(run);
            case INCONCLUSIVE -> "This run shows neither success nor failure. " + reasonOrFailure(run);
            case VACUOUS -> (run.ending().statesVerdict() ? "" : "This run proves nothing. ") + reasonOrFailure(run);
            case UNSUPPORTED -> "This environment does not support the run. " + reasonOrFailure(run);
        };
    }

    /** Why the run proved nothing, which can also be why a check did not hold; if no reason is recorded, the first failure. */
    private static String reasonOrFailure(RunReport run) {
        String reason = run.ending().reason();
        return reason.isBlank() ? firstFailure(run) : Words.sentence(reason);
    }

    private static String whyPassed(RunReport run) {
        if (!run.checks().isEmpty()) {
            return checks(run);
        }
        String reason = run.ending().reason();
        return reason.isBlank() || run.ending().statesVerdict()
                ? "The run ended without an error. It recorded no check."
                : Words.sentence(reason);
    }

    private static String whyFailed(RunReport run) {
        // A risk alone fails no run.
        if (run.diagnosis().problems().stream().anyMatch(problem -> problem.severity() != Severity.DATA_AT_RISK)) {
            return worstProblem(run).orElseThrow();
        }
        String lost = run.tried().stream()
                .filter(tried -> tried.verdict() == Verdict.FAILED)
                .map(JobTried::disturbance)
                .distinct()
                .collect(Collectors.joining(", "));
        return lost.isEmpty()
                ? firstFailure(run)
                : (hasSeveralJobs(run) ? "A job" : "The job") + " did not survive: " + lost + ".";
    }

    /** The first failure; if there is none, why the run ended. */
    private static String firstFailure(RunReport run) {
        return run.failures().stream()
                .map(Failure::what)
                .filter(what -> !what.equals(Words.ENDED))
                .findFirst()
                .map(Words::sentence)
                .orElseGet(() -> Words.sentence(run.ending().reason()));
    }

    private static String commands(List<TypedCommand> commands) {
        return Words.amount(commands.size(), "commands") + " after the launch.";
    }

    private static void steps(RunReport run, List<String> story) {
        List<String> steps = run.stepTimes().stream()
                .filter(time -> time.is(StepKind.ACTION) && time.nanos() > 0 && !isHelp(time))
                .map(time -> Words.shortened(time.name(), MAX_STEP_LENGTH))
                .distinct()
                .toList();
        if (!steps.isEmpty()) {
            int more = steps.size() - MAX_STEPS;
            boolean waited = run.stepTimes().stream().anyMatch(time -> time.is(StepKind.WAIT));
            story.add(Words.amount(steps.size(), "steps")
                    + (waited ? " besides waits: " : ": ")
                    + String.join("; ", steps.subList(0, Math.min(steps.size(), MAX_STEPS)))
                    + (more > 0 ? "; and " + more + " more." : "."));
        }
    }

    /** The faults of a run; first those that were never healed. */
    public static List<FaultReport> activeFirst(RunReport run) {
        return run.faults().stream()
                .sorted(Comparator.comparing(fault -> !fault.isActive()))
                .toList();
    }

    /** Puts the time of day before a text about this time since the run began. */
    public static String dated(RunReport run, long nanos, String text) {
        return Words.timeOfDay(run.started().startedAt(), nanos) + " – " + text;
    }

    private static void faults(RunReport run, List<String> story) {
        int room = run.outcome().isRecorded() ? MAX_FAULTS_BY_HAND : MAX_FAULTS;
        int more = run.allFaults();
        for (FaultReport fault : activeFirst(run)) {
            String leaders = leadersHit(run, fault);
            // The fault of a leader is the one that explains the most.
            if (room-- > 0 || fault.isActive() || !leaders.isEmpty()) {
                story.add(dated(run, fault.fromNanos(), fault.sentence() + leaders));
                more--;
            }
        }
        if (more > 0) {
            story.add(more == 1 ? "1 more fault was injected." : more + " more faults were injected.");
        }
    }

    /** Returns a text such as {@code  node-0 was the leader of Consul.}, with a space before it; empty if the fault hit no leader of a kept cluster. */
    private static String leadersHit(RunReport run, FaultReport fault) {
        List<String> nodes = new ArrayList<>(fault.affected().node().stream().toList());
        fault.affected()
                .sides()
                .ifPresent(
                        sides -> nodes.addAll(sides.from().size() <= sides.to().size() ? sides.from() : sides.to()));
        StringBuilder words = new StringBuilder();
        for (ClusterSystem system : ClusterSystem.values()) {
            fault.at(FaultStage.INJECTED)
                    .flatMap(nanos -> run.outcome().leaderBefore(system, nanos))
                    .filter(leader -> nodes.contains(leader) && Words.hits(fault.affected(), system))
                    .ifPresent(
                            leader -> words.append(" " + leader + " was the leader of " + Words.title(system) + "."));
        }
        return words.toString();
    }

    private static void clients(Counts requests, List<String> story) {
        if (requests.total() == 0) {
            return;
        }
        String latency = requests.ok() == 0
                ? ""
                : " Half of the answers took at most "
                        + Words.rough(requests.latencies().p50()) + " ms, the slowest "
                        + Words.rough(requests.latencies().max()) + " ms.";
        story.add("Clients sent " + Words.amount((double) requests.total(), "requests") + ": "
                + requests.ok() + " answered"
                + (requests.fail() > 0 ? ", " + requests.fail() + " failed" : "")
                + (requests.info() > 0 ? ", " + requests.info() + " with an unknown outcome" : "")
                + "." + latency);
    }

    private static void results(RunReport run, List<String> story) {
        if (!run.tried().isEmpty()) {
            story.add(survival(run));
        }
        if (!run.promises().isEmpty()) {
            long kept = run.promises().stream().filter(Promised::held).count();
            story.add("Consistency promises kept: " + kept + " of "
                    + run.promises().size() + ".");
        }
        if (!run.passed() && !run.checks().isEmpty()) {
            story.add(checks(run));
        }
        run.boundedMeasurements().stream()
                .filter(figure -> figure.bound().limit() > 0)
                .max(Comparator.comparingDouble(BoundedMeasurement::usedShare))
                .ifPresent(figure -> {
                    Measurement measured = figure.measured();
                    String words = Words.name(measured.name()) + ", " + Words.amount(measured) + " of "
                            + Words.limit(figure.bound());
                    story.add((figure.withinBound() ? "Closest to its limit: " : "Over its limit: ")
                            + Words.shortened(words, Words.MAX_LENGTH) + ".");
                });
    }

    private static String survival(RunReport run) {
        Collection<List<JobTried>> disturbances = run.tried().stream()
                .collect(Collectors.groupingBy(JobTried::disturbance))
                .values();
        boolean several = hasSeveralJobs(run);
        String jobs = several ? "The jobs" : "The job";
        if (run.tried().stream().allMatch(JobTried::cameBackUnchecked)) {
            return jobs + " came back after " + Words.amount(disturbances.size(), "disturbances")
                    + (several ? ", but were" : ", but was") + " not checked.";
        }
        long survived = disturbances.stream().filter(TrialSummary::isSurvived).count();
        return jobs + " survived " + survived + " of " + disturbances.size() + " disturbances.";
    }

    private static boolean hasSeveralJobs(RunReport run) {
        return run.tried().stream()
                        .flatMap(tried -> tried.details().stream())
                        .map(JobTried.Details::job)
                        .distinct()
                        .count()
                > 1;
    }

    private static String checks(RunReport run) {
        int all = run.checks().size();
        int held = run.passedChecks().size();
        String checks = run.leftOut().results() > 0 ? " checks kept in this report held." : " checks held.";
        if (held < all) {
            return held + " of " + all + checks;
        }
        return all == 1 ? "The only check held." : "All " + all + checks;
    }

    private static void warnings(RunReport run, List<String> story) {
        run.stepTimes().stream()
                .filter(time -> time.is(StepKind.WARNING))
                .map(time -> Words.sentence(time.name()))
                .distinct()
                .filter(warning -> !run.outcome().gaps().contains(warning))
                .limit(run.ending().byHand() ? Long.MAX_VALUE : MAX_WARNINGS)
                .forEach(story::add);
        run.differences().stream().map(Words::describe).forEach(story::add);
        List<String> repairs = run.stepTimes().stream()
                .filter(Narrative::isHelp)
                .map(RunReport.StepTime::name)
                .distinct()
                .toList();
        if (!repairs.isEmpty()) {
            story.add(Words.sentence(
                    repairs.get(0) + (repairs.size() > 1 ? "; and " + (repairs.size() - 1) + " more" : "")));
        }
    }

    private static boolean isHelp(RunReport.StepTime time) {
        return time.id().filter(Repair.STEP_ID::equals).isPresent();
    }

    private static String reason(RunReport run, String outcome) {
        String reason = run.ending().reason().strip();
        boolean known = (run.passed() && run.ending().statesVerdict())
                || outcome.toLowerCase(Locale.ROOT).contains(reason.toLowerCase(Locale.ROOT))
                || run.failures().stream()
                        .map(failure -> failure.why().strip())
                        .anyMatch(why -> !why.isEmpty() && (why.contains(reason) || reason.endsWith(why)));
        String unconfirmed =
                faultsOfPassedRun(run, fault -> fault.at(FaultStage.PROVED).isEmpty());
        String lost = faultsOfPassedRun(run, FaultReport::endedEarly);
        return Stream.of(
                        known ? "" : reason,
                        unconfirmed.isEmpty() ? "" : "Nothing confirmed the effect of " + unconfirmed + ".",
                        lost.isEmpty() ? "" : "The effect of " + lost + " ended early, at an unknown time.")
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    /** The names of the first faults of this kind; empty unless the run passed. */
    private static String faultsOfPassedRun(RunReport run, Predicate<FaultReport> which) {
        return run.faults().stream()
                .filter(fault -> run.passed() && which.test(fault))
                .limit(MAX_FAULTS)
                .map(FaultReport::name)
                .collect(Collectors.joining("; "));
    }

    /** Empty if the run is no rehearsal, or has no end. */
    public static Optional<RehearsalSummary> rehearsal(RunReport run) {
        List<Finding> others = run.diagnosis().problems().stream()
                .flatMap(problem -> problem.evidence().stream())
                .flatMap(seen -> seen.findings().stream())
                .toList();
        return run.ending()
                .verdict()
                .map(verdict -> new RehearsalSummary(
                        verdict,
                        run.ending().reason(),
                        run.tried(),
                        others,
                        run.tried().stream().anyMatch(one -> one.has("stand-ins"))))
                .filter(summary -> !summary.round(RehearsalSummary.CHANGE).isEmpty() || summary.isRefusedChange());
    }
}
