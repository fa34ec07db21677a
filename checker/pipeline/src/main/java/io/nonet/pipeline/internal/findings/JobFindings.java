package io.nonet.pipeline.internal.findings;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.standin.PlaceholderTexts;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Finding;
import io.nonet.pipeline.internal.read.Refusal;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.report.JobFinding.Kind;
import io.nonet.pipeline.internal.report.JobReport;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.pipeline.internal.repository.Reasons;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.trial.internal.DryRun;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.fit.FittedCluster;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Makes the report of one job from its dry run or its trial ({@code nonet try}). All that keeps the job from passing becomes a finding, so
 * that a job without an open one has passed.
 *
 * @param firstStep that of the findings which are of no disturbance
 * @param notChecked what the result does not cover, besides what the trial says
 */
record JobFindings(
        String name, FindingPlaces places, List<Accepted> accepted, String firstStep, List<String> notChecked) {
    /**
     * Adds what a change to the job has brought.
     *
     * @param runs the dry runs that the report is of, if any
     * @param mustCheck whether it is a finding that the job has not got past its first step
     */
    JobReport withChange(JobReport report, List<String> regressions, List<DryRun> runs, BooleanSupplier mustCheck) {
        JobReport all = report;
        for (String text : regressions) {
            all = all.with(first(FindingType.REGRESSION, text));
        }
        List<JobFinding> first = report.findings(firstStep).stream()
                .filter(one -> one.kind() != Kind.WARNING)
                .toList();
        if (first.isEmpty() || all.findings().stream().anyMatch(JobFinding::isOpen) || !mustCheck.getAsBoolean()) {
            return all;
        }
        return all.with(first(
                FindingType.CHANGE_NOT_CHECKED,
                "The job has changed, and was not checked. It ended at the accepted finding "
                        + first.get(0).id() + ", which hides whatever else is wrong: "
                        + first.get(0).excerpt() + "\nWhat to do: " + remedy(first.get(0), runs)));
    }

    private static String remedy(JobFinding accepted, List<DryRun> runs) {
        if (accepted.id().equals(FindingType.NOT_RENDERED.id())) {
            return "Add --render, or exclude the file, with a reason.";
        }
        return runs.stream()
                .flatMap(run -> run.obstacles().all().stream())
                .flatMap(obstacle -> obstacle.neededNomad().stream())
                .findFirst()
                .map(version -> "It needs another Nomad. " + PlaceholderTexts.versionChoice(version) + ".")
                .orElse("Fix what was accepted, or exclude the file, with a reason.");
    }

    /** Returns the report of a job which Nomad has not seen. If its settings or files cannot be read, the finding is at its entry. */
    JobReport refused(Refusal refusal) {
        if (refusal.type != FindingType.CANNOT_RUN) {
            return refused(refusal.type, FailureWords.reason(refusal));
        }
        JobFinding finding = FindingPlaces.finish(
                Draft.ofObstacle(refusal.type, firstStep, "", Obstacle.of(FailureWords.reason(refusal))),
                places.onlyEntry(),
                accepted,
                Optional.empty());
        return withoutRun("cannot run", List.of(finding), false, List.of());
    }

    JobReport refused(FindingType type, String reason) {
        String result = switch (type) {
            case UNSUPPORTED -> "unsupported";
            case CHANGE_NOT_CHECKED -> "not checked";
            case RENDER_FAILED, NOT_RENDERED -> "not rendered";
            default -> "cannot run";
        };
        return withoutRun(result, List.of(first(type, reason)), false, List.of());
    }

    JobReport of(List<DryRun> runs) {
        List<JobFinding> findings = runs.stream()
                .flatMap(run -> run.obstacles().all().stream()
                        .flatMap(lack -> Reasons.of(lack, accepted).stream())
                        .map(lack -> first(FindingType.CANNOT_RUN, run.file(), lack)))
                .toList();
        boolean hasStandIns = runs.stream().anyMatch(run -> run.substitutes().standIns());
        return findings.isEmpty()
                ? withoutRun(
                        "can run" + (hasStandIns ? ", with stand-ins" : ""),
                        findings,
                        hasStandIns,
                        Stream.concat(
                                        Stream.concat(
                                                Stream.of("whether the job starts: a dry run launches no cluster"),
                                                notChecked.stream()),
                                        runs.stream().flatMap(JobFindings::scope))
                                .distinct()
                                .toList())
                : withoutRun("cannot run", findings, false, List.of());
    }

    /** A dry run only says that a job can run, so the gaps of a trial lie outside its words. */
    private static Stream<String> scope(DryRun run) {
        return Stream.concat(
                run.substitutes().gaps().stream().map(Finding::text),
                scope(
                        run.substitutes(),
                        run.cluster().map(FittedCluster::assumed).orElse(List.of())));
    }

    private static Stream<String> scope(Substitutes substitutes, List<String> assumed) {
        return Stream.of(
                        substitutes.notChecked().stream(),
                        inOne("what Nonet replaced or filled with placeholders: ", substitutes.madeUp()),
                        inOne("what it assumed of your cluster: ", assumed))
                .flatMap(some -> some);
    }

    private static Stream<String> inOne(String lead, List<String> things) {
        return things.isEmpty() ? Stream.empty() : Stream.of(lead + String.join("; ", things));
    }

    private JobReport withoutRun(String result, List<JobFinding> findings, boolean hasStandIns, List<String> scope) {
        return new JobReport(
                name,
                places.files(),
                result,
                List.of(firstStep),
                findings,
                Diagnosis.NONE,
                hasStandIns,
                scope,
                Optional.empty(),
                Duration.ZERO);
    }

    JobReport of(TrialOutcome outcome, Duration took) {
        TrialResult result = outcome.result();
        TrialFindings found = new TrialFindings(result, accepted);
        List<JobFinding> findings = found.at(places);
        Set<String> steps = new LinkedHashSet<>();
        if (result.disturbances().isEmpty()
                || findings.stream().anyMatch(one -> one.step().equals(JobFinding.START))) {
            steps.add(firstStep);
        }
        result.disturbances().forEach(one -> steps.add(one.disturbance()));
        findings.stream().map(JobFinding::step).filter(JobFinding.GAPS::equals).forEach(steps::add);
        String word = outcome.end() == End.REFUSED ? "cannot run" : OutcomeWords.result(outcome);
        return new JobReport(
                name,
                places.files(),
                word + (result.substitutes().standIns() ? ", with stand-ins" : ""),
                List.copyOf(steps),
                findings,
                found.diagnosis,
                result.substitutes().standIns(),
                Stream.of(
                                notChecked.stream(),
                                OutcomeWords.notChecked(outcome).stream(),
                                outcome.differences().stream()
                                        .map(difference -> "a stock install. " + difference.text()),
                                scope(result.substitutes(), outcome.assumed()))
                        .flatMap(some -> some)
                        .distinct()
                        .toList(),
                outcome.page()
                        .filter(page -> page.endsWith("report.html"))
                        .map(page -> String.valueOf(page.resolveSibling("").getFileName())),
                took);
    }

    private JobFinding first(FindingType type, String text) {
        return first(type, "", Obstacle.of(text));
    }

    /** @param file its name; empty if it is not known */
    private JobFinding first(FindingType type, String file, Obstacle reason) {
        return FindingPlaces.finish(
                Draft.ofObstacle(type, firstStep, file, reason), places, accepted, Optional.empty());
    }
}
