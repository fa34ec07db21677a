package io.nonet.cli.trial;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.repository.Accepted;
import io.nonet.cli.repository.Changes;
import io.nonet.cli.repository.FindingText;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.reports.html.Survival;
import io.nonet.reports.model.JobFinding;
import io.nonet.reports.model.JobFinding.Kind;
import io.nonet.reports.model.JobReport;
import io.nonet.reports.model.RepositoryReport;
import io.nonet.reports.model.TrialSummary;
import io.nonet.scenarios.trial.DryRun;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.round.Findings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    /** The host, the cluster or Nonet has failed. Nobody can accept that. */
    static final String INCONCLUSIVE = "inconclusive";

    private static final String MISSING_SERVICE = "missing-service";

    /** The ids of the notes that explain an inconclusive result, and their findings. The first that a result has counts. */
    private static final List<Map.Entry<String, String>> DOUBTS = List.of(
            Map.entry(Findings.CLUSTER_TROUBLE, INCONCLUSIVE),
            Map.entry("control-failed", INCONCLUSIVE),
            Map.entry("image-pull", INCONCLUSIVE),
            Map.entry(Findings.SKIPPED, Findings.SKIPPED),
            Map.entry(MISSING_SERVICE, MISSING_SERVICE),
            Map.entry(Findings.NOT_SHOWN, Findings.NOT_SHOWN),
            Map.entry("not-hit", Findings.NOT_SHOWN),
            Map.entry(Findings.WORK_NOT_CHECKED, Finding.NOT_CHECKED),
            Map.entry(Finding.NOT_CHECKED, Finding.NOT_CHECKED));

    /** The report of a dry run of the files on the command line. */
    static RepositoryReport ofFiles(CliContext context, List<DryRun> runs) {
        Path folder = context.workingDirectory();
        Path root = Changes.root(folder);
        Optional<Changes> changes = Changes.uncommitted(folder);
        return new RepositoryReport(
                runs.stream()
                        .map(run -> new JobFindings(
                                        TryOutput.shown(run.file(), folder),
                                        new FindingPlaces(
                                                root,
                                                folder,
                                                List.of(folder.resolve(run.file())),
                                                false,
                                                Optional.empty(),
                                                changes),
                                        List.of(),
                                        JobReport.DRY_RUN,
                                        List.of())
                                .of(List.of(run)))
                        .toList(),
                List.of());
    }

    /** The same for their trial. */
    static RepositoryReport ofFiles(
            CliContext context, String name, List<JobFile> files, TrialOutcome outcome, Duration took) {
        Path folder = context.workingDirectory();
        List<Path> paths =
                files.stream().map(file -> folder.resolve(file.name())).toList();
        FindingPlaces places = new FindingPlaces(
                Changes.root(folder), folder, paths, false, Optional.empty(), Changes.uncommitted(folder));
        return new RepositoryReport(
                List.of(new JobFindings(name, places, List.of(), JobReport.START, List.of()).of(outcome, took)),
                List.of());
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

    /** That of a job whose settings or files cannot be read. The finding is at its entry. */
    JobReport unreadable(String reason) {
        JobFinding finding = new JobFinding(
                Accepted.CANNOT_RUN,
                Kind.FAILURE,
                firstStep,
                reason,
                List.of(places.ofEntry()),
                List.of(),
                reason(Accepted.CANNOT_RUN, firstStep, reason));
        return withoutRun("cannot run", List.of(finding), List.of());
    }

    JobReport refused(String id, String reason) {
        return id.equals(Accepted.UNSUPPORTED)
                ? withoutRun(id, List.of(first(id, Kind.DOUBT, "", reason)), List.of())
                : withoutRun(
                        id.equals(Accepted.RENDER_FAILED) ? "not rendered" : "cannot run",
                        List.of(first(id, Kind.FAILURE, "", reason)),
                        List.of());
    }

    JobReport of(List<DryRun> runs) {
        List<JobFinding> findings = runs.stream()
                .flatMap(run -> run.missing().stream()
                        .flatMap(lack -> FindingText.errors(lack).stream())
                        .map(lack -> first(Accepted.CANNOT_RUN, Kind.FAILURE, run.file(), lack)))
                .toList();
        boolean hasStandIns = runs.stream().anyMatch(run -> run.substitutes().standIns());
        return findings.isEmpty()
                ? withoutRun(
                        "can run" + (hasStandIns ? ", with stand-ins" : ""),
                        findings,
                        Stream.concat(
                                        Stream.of("whether the job starts: a dry run launches no cluster"),
                                        runs.stream().flatMap(run -> madeUpFiles(run.substitutes())))
                                .toList())
                : withoutRun("cannot run", findings, List.of());
    }

    /** Without them Nomad itself would not parse the job. */
    private static Stream<String> madeUpFiles(Substitutes substitutes) {
        return substitutes.madeUp().stream()
                .filter(thing -> thing.startsWith("the file "))
                .map(file -> file + ", and was made up");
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
            ofTheRest(outcome, findings.isEmpty()).ifPresent(findings::add);
        }
        Set<String> steps = new LinkedHashSet<>();
        if (result.disturbances().isEmpty() || findings.stream().anyMatch(one -> !one.isOfDisturbance())) {
            steps.add(firstStep);
        }
        result.disturbances().forEach(one -> steps.add(one.disturbance()));
        String word = outcome.exitCode() == ExitCode.USAGE ? "cannot run" : TryOutput.word(result, outcome.setting());
        return new JobReport(
                name,
                places.files(),
                word + (result.substitutes().standIns() ? ", with stand-ins" : ""),
                List.copyOf(steps),
                findings,
                Optional.empty(),
                Stream.of(
                                notChecked.stream(),
                                TryOutput.notChecked(result, outcome.setting()).stream(),
                                madeUpFiles(result.substitutes()))
                        .flatMap(some -> some)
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
                    && (isUnchecked || !one.cameBackUnchecked() || Findings.has(one, Findings.WORK_NOT_CHECKED))) {
                String id = DOUBTS.stream()
                        .filter(doubt -> Findings.has(one, doubt.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(INCONCLUSIVE);
                findings.add(finding(id, Kind.DOUBT, one, one.reason()));
            }
        }
        return findings;
    }

    /** One for each id, with the causes. */
    private List<JobFinding> failures(JobTried tried) {
        Map<String, List<String>> texts = new LinkedHashMap<>();
        tried.findings().stream()
                .filter(one -> one.kind().equals(Finding.FAILURE))
                .forEach(one -> texts.computeIfAbsent(one.id(), any -> new ArrayList<>())
                        .add(one.text()));
        if (texts.isEmpty()) {
            return List.of(finding("not-survived", Kind.FAILURE, tried, tried.reason()));
        }
        List<String> causes = tried.findings().stream()
                .filter(one -> one.kind().equals(Finding.CAUSE))
                .map(Finding::text)
                .toList();
        return texts.entrySet().stream()
                .map(own -> finding(
                        own.getKey(),
                        Kind.FAILURE,
                        tried,
                        Stream.concat(own.getValue().stream(), causes.stream()).collect(Collectors.joining("\n"))))
                .toList();
    }

    /**
     * What the results of the disturbances do not tell: the job has not started, or something that was asked for was not done.
     *
     * @param isAll whether nothing else explains the verdict
     */
    private Optional<JobFinding> ofTheRest(TrialOutcome outcome, boolean isAll) {
        TrialResult result = outcome.result();
        String rest = TrialSummary.untold(result.disturbances(), result.reason())
                .filter(line -> !line.startsWith("Stand-ins ran")
                        && result.disturbances().stream()
                                .noneMatch(one -> one.reason().contains(line)))
                .collect(Collectors.joining("\n"));
        if (!isAll && rest.isBlank()) {
            return Optional.empty();
        }
        String text = rest.isBlank() ? result.reason() : rest;
        boolean hasFailedRound = result.disturbances().stream().anyMatch(one -> one.verdict() == Verdict.FAILED);
        if (outcome.exitCode() == ExitCode.USAGE || (result.verdict() == Verdict.FAILED && !hasFailedRound)) {
            boolean hasCluster = outcome.page().isPresent();
            return Optional.of(first(hasCluster ? Accepted.NOT_STARTED : Accepted.CANNOT_RUN, Kind.FAILURE, "", text));
        }
        String id = outcome.exitCode() == ExitCode.UNUSABLE
                ? Accepted.UNSUPPORTED
                : result.verdict() == Verdict.VACUOUS ? Findings.SKIPPED : doubt(text);
        return Optional.of(first(id, Kind.DOUBT, "", text));
    }

    /** The end of a trial has only its words. Those that this does not know cannot be accepted. */
    private static String doubt(String reason) {
        if (reason.contains("may not be to blame")) {
            return INCONCLUSIVE;
        }
        if (reason.contains("which nobody provides")) {
            return MISSING_SERVICE;
        }
        return reason.contains("was not asked through") && !reason.contains("Not tried")
                ? Findings.NOT_SHOWN
                : INCONCLUSIVE;
    }

    /** @param file its name; empty if it is not known */
    private JobFinding first(String id, Kind kind, String file, String text) {
        Optional<String> reason = reason(id, firstStep, text);
        return new JobFinding(
                id,
                kind,
                firstStep,
                text,
                places.ofMessage(file, text, reason.isEmpty() && kind == Kind.FAILURE),
                List.of(),
                reason);
    }

    private JobFinding finding(String id, Kind kind, JobTried tried, String text) {
        Optional<String> reason = reason(id, tried.disturbance(), text);
        String file = tried.details().map(Details::file).orElse("");
        return new JobFinding(
                id,
                kind,
                tried.disturbance(),
                text,
                places.ofAdvice(file, text, tried.advice(), reason.isEmpty() && kind == Kind.FAILURE),
                tried.advice(),
                reason);
    }

    private Optional<String> reason(String id, String step, String text) {
        return accepted.stream()
                .filter(one -> one.covers(id, step, text))
                .map(Accepted::reason)
                .findFirst();
    }
}
