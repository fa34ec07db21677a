package io.nonet.pipeline.internal.findings;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.standin.MadeUp;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.FindingType;
import io.nonet.pipeline.internal.read.Refusal;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.pipeline.internal.repository.Reasons;
import io.nonet.reports.html.Survival;
import io.nonet.reports.model.JobFinding;
import io.nonet.reports.model.JobFinding.Kind;
import io.nonet.reports.model.JobFinding.Place;
import io.nonet.reports.model.JobReport;
import io.nonet.scenarios.fit.FittedCluster;
import io.nonet.scenarios.trial.DryRun;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the report of a job from its dry run or its trial. All that keeps the job from passing becomes a finding, so that a job without an open
 * one has passed.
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
        Optional<String> why = report.whyNotTried().or(() -> report.findings(firstStep).stream()
                .findFirst()
                .map(one -> "It ended at the accepted finding " + one.id() + ", which hides whatever else is wrong: "
                        + one.excerpt()));
        if (why.isEmpty() || all.findings().stream().anyMatch(JobFinding::isOpen) || !mustCheck.getAsBoolean()) {
            return all;
        }
        return all.with(first(
                FindingType.CHANGE_NOT_CHECKED,
                "The job has changed, and was not checked. " + why.get() + "\nWhat to do: " + remedy(report, runs)));
    }

    private static String remedy(JobReport unchecked, List<DryRun> runs) {
        if (unchecked.whyNotTried().isPresent()) {
            return "Add --render, or exclude the file, with a reason.";
        }
        return runs.stream()
                .flatMap(run -> run.obstacles().all().stream())
                .flatMap(obstacle -> obstacle.neededNomad().stream())
                .findFirst()
                .map(version -> "It needs another Nomad. " + MadeUp.versionChoice(version) + ".")
                .orElse("Fix what was accepted, or exclude the file, with a reason.");
    }

    JobReport notTried(String why) {
        return new JobReport(
                name,
                places.files(),
                "not rendered",
                List.of(firstStep),
                List.of(),
                Optional.of(why),
                List.of(),
                Optional.empty(),
                Duration.ZERO);
    }

    /** That of a job which Nomad has not seen. If its settings or files cannot be read, the finding is at its entry. */
    JobReport refused(Refusal refusal) {
        if (refusal.type != FindingType.CANNOT_RUN) {
            return refused(refusal.type, Story.reason(refusal));
        }
        Obstacle reason = Obstacle.of(Story.reason(refusal));
        JobFinding finding = finding(
                refusal.type,
                firstStep,
                reason.text(),
                Reasons.excerpt(reason),
                List.of(),
                isNew -> List.of(places.ofEntry()));
        return withoutRun("cannot run", List.of(finding), List.of());
    }

    JobReport refused(FindingType type, String reason) {
        String result =
                switch (type) {
                    case UNSUPPORTED -> "unsupported";
                    case CHANGE_NOT_CHECKED -> "not checked";
                    case RENDER_FAILED -> "not rendered";
                    default -> "cannot run";
                };
        return withoutRun(result, List.of(first(type, reason)), List.of());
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
                        Stream.concat(
                                        Stream.concat(
                                                Stream.of("whether the job starts: a dry run launches no cluster"),
                                                notChecked.stream()),
                                        runs.stream()
                                                .flatMap(run -> gaps(
                                                        run.substitutes(),
                                                        run.cluster()
                                                                .map(FittedCluster::assumed)
                                                                .orElse(List.of()))))
                                .distinct()
                                .toList())
                : withoutRun("cannot run", findings, List.of());
    }

    private static Stream<String> gaps(Substitutes substitutes, List<String> assumed) {
        return Stream.of(
                        substitutes.notChecked().stream(),
                        inOne("what Nonet made up or replaced: ", substitutes.madeUp()),
                        inOne("what it assumed of your cluster: ", assumed))
                .flatMap(some -> some);
    }

    private static Stream<String> inOne(String lead, List<String> things) {
        return things.isEmpty() ? Stream.empty() : Stream.of(lead + String.join("; ", things));
    }

    private JobReport withoutRun(String result, List<JobFinding> findings, List<String> gaps) {
        return new JobReport(
                name,
                places.files(),
                result,
                List.of(firstStep),
                findings,
                Optional.empty(),
                gaps,
                Optional.empty(),
                Duration.ZERO);
    }

    JobReport of(TrialOutcome outcome, Duration took) {
        TrialResult result = outcome.result();
        List<JobFinding> findings = new ArrayList<>();
        if (!result.survived()) {
            Survival.byDisturbance(result.disturbances()).forEach(jobs -> findings.addAll(ofDisturbance(jobs)));
            List<Finding> others = findings.isEmpty() && result.otherFindings().isEmpty()
                    ? new Ending(result.verdict(), result.reason())
                            .result(List.of(), List.of())
                            .otherFindings()
                    : result.otherFindings();
            others.forEach(one -> findings.add(first(one)));
        }
        Set<String> steps = new LinkedHashSet<>();
        if (result.disturbances().isEmpty() || findings.stream().anyMatch(one -> !one.isOfDisturbance())) {
            steps.add(firstStep);
        }
        result.disturbances().forEach(one -> steps.add(one.disturbance()));
        String word = outcome.end() == End.REFUSED ? "cannot run" : OutcomeWords.result(outcome);
        return new JobReport(
                name,
                places.files(),
                word + (result.substitutes().standIns() ? ", with stand-ins" : ""),
                List.copyOf(steps),
                findings,
                Optional.empty(),
                Stream.of(
                                notChecked.stream(),
                                OutcomeWords.notChecked(outcome).stream(),
                                outcome.differences().stream()
                                        .map(difference -> "a stock install. " + difference.text()),
                                gaps(result.substitutes(), outcome.assumed()))
                        .flatMap(some -> some)
                        .distinct()
                        .toList(),
                outcome.page()
                        .filter(page -> page.endsWith("report.html"))
                        .map(page -> String.valueOf(page.resolveSibling("").getFileName())),
                took);
    }

    /** @param jobs the results of all files in one disturbance */
    private List<JobFinding> ofDisturbance(List<JobTried> jobs) {
        boolean isUnchecked = Survival.together(jobs).cameBackUnchecked();
        List<JobFinding> findings = new ArrayList<>();
        for (JobTried one : jobs) {
            if (one.verdict() == Verdict.FAILED) {
                findings.addAll(failures(one));
            } else if (one.verdict() != Verdict.PASSED
                    && (isUnchecked || !one.cameBackUnchecked() || FindingType.WORK_NOT_CHECKED.isIn(one))) {
                FindingType question = one.findings().stream()
                        .flatMap(finding -> typeOf(finding).question().stream())
                        .min(Comparator.naturalOrder())
                        .orElse(FindingType.INCONCLUSIVE);
                findings.add(finding(
                        question,
                        one,
                        one.reason(),
                        one.findings().stream().filter(question::matches).toList()));
            }
        }
        return findings;
    }

    private static FindingType typeOf(Finding finding) {
        return FindingType.of(finding.id()).orElseThrow();
    }

    /** One for each type and each service or group, with the causes. So the failure of one can be accepted without that of another. */
    private List<JobFinding> failures(JobTried tried) {
        Map<List<String>, List<Finding>> byType = ofKind(Finding.FAILURE, tried)
                .collect(Collectors.groupingBy(
                        one -> List.of(one.id(), Accepted.subjectOf(one.text())),
                        LinkedHashMap::new,
                        Collectors.toList()));
        if (byType.isEmpty()) {
            return List.of(finding(FindingType.NOT_SURVIVED, tried, tried.reason(), List.of()));
        }
        List<JobFinding> findings = new ArrayList<>();
        byType.values().forEach(own -> {
            FindingType type = typeOf(own.get(0));
            List<Finding> parts =
                    Stream.concat(own.stream(), ofKind(Finding.CAUSE, tried)).toList();
            findings.add(
                    finding(type, tried, parts.stream().map(Finding::text).collect(Collectors.joining("\n")), parts));
        });
        return findings;
    }

    private static Stream<Finding> ofKind(String kind, JobTried tried) {
        return tried.findings().stream().filter(one -> one.kind().equals(kind));
    }

    private JobFinding first(FindingType type, String text) {
        return first(type, "", Obstacle.of(text));
    }

    private JobFinding first(Finding finding) {
        List<Origin> blocks = finding.location().map(at -> new Origin("", at.file(), at.line())).stream()
                .toList();
        return first(
                typeOf(finding),
                finding.location().map(JobTried.Location::file).orElse(""),
                Obstacle.of(finding.text()).about(blocks));
    }

    /** @param file its name; empty if it is not known */
    private JobFinding first(FindingType type, String file, Obstacle reason) {
        return finding(
                type,
                firstStep,
                reason.text(),
                Reasons.excerpt(reason),
                List.of(),
                isNew -> places.ofObstacle(file, reason, isNew));
    }

    /** @param parts what the judge has found for it */
    private JobFinding finding(FindingType type, JobTried tried, String text, List<Finding> parts) {
        String file = tried.details().map(Details::file).orElse("");
        return finding(
                type,
                tried.disturbance(),
                text,
                type.gravity().isFailure() ? Accepted.subjectOf(text) : "",
                tried.advice(),
                isNew -> places.ofRound(file, parts, tried.advice(), isNew));
    }

    /** @param where gets whether a change may be its cause */
    private JobFinding finding(
            FindingType type,
            String step,
            String text,
            String excerpt,
            List<Advice> advice,
            Function<Boolean, List<Place>> where) {
        Optional<String> reason = accepted.stream()
                .filter(one -> one.covers(type.id(), step, text))
                .map(Accepted::reason)
                .findFirst();
        boolean isFailure = type.gravity().isFailure();
        return new JobFinding(
                type.id(),
                isFailure ? Kind.FAILURE : Kind.DOUBT,
                step,
                text,
                excerpt,
                where.apply(isFailure && reason.isEmpty()),
                advice,
                reason);
    }
}
