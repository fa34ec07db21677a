package io.nonet.cli.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.repository.Changes;
import io.nonet.cli.repository.JobEntry;
import io.nonet.cli.repository.UnusedAccepts;
import io.nonet.observe.VisibleText;
import io.nonet.observe.internal.FindingType;
import io.nonet.reports.model.JobFinding.Place;
import io.nonet.reports.model.JobReport;
import io.nonet.reports.model.JobReport.Status;
import io.nonet.reports.model.RepositoryReport;
import io.nonet.scenarios.trial.DryRun;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the results of a repository's jobs, and prints a line for each that has run. Thread-safe. */
final class RepositoryResults {
    /** Of the repository; the places of findings start there. */
    final Path root;

    private final Repository repository;
    private final CliContext context;
    private final JobChoice.Chosen chosen;
    private final boolean isDryRun;
    private final Map<String, JobReport> reports = new HashMap<>();
    private final Map<String, TrialOutcome> trials = new HashMap<>();
    private final Map<String, List<DryRun>> dryRuns = new HashMap<>();
    private Instant lastLine;

    RepositoryResults(Repository repository, JobChoice.Chosen chosen, boolean isDryRun) {
        this.repository = repository;
        this.context = repository.context;
        this.chosen = chosen;
        this.isDryRun = isDryRun;
        this.root = Changes.root(context.workingDirectory());
        this.lastLine = context.clock().instant();
    }

    private JobFindings findings(JobEntry entry, List<String> notChecked) {
        FindingPlaces places = new FindingPlaces(
                root,
                context.workingDirectory(),
                entry.files(),
                entry.render().isPresent(),
                Optional.of(place(entry.line())),
                chosen.changes());
        return new JobFindings(
                entry.name(), places, entry.accepted(), isDryRun ? JobReport.DRY_RUN : JobReport.START, notChecked);
    }

    private Place place(int line) {
        return new Place(root.relativize(repository.file.path()).toString(), line);
    }

    void notTried(JobEntry entry, String why) {
        add(findings(entry, List.of()).notTried(why));
    }

    void unreadable(JobEntry entry, String reason) {
        add(findings(entry, List.of()).unreadable(reason));
    }

    void refused(JobEntry entry, FindingType type, String reason) {
        add(findings(entry, List.of()).refused(type, reason));
    }

    synchronized void examined(RepositoryJob job, List<DryRun> runs) {
        dryRuns.put(job.entry.name(), runs);
        add(findings(job.entry, List.of()).of(runs));
    }

    synchronized void tried(RepositoryJob job, TrialOutcome outcome, Duration took) {
        trials.put(job.entry.name(), outcome);
        outcome.result().warnings().forEach(warning -> context.terminal()
                .say("nonet: warning: " + VisibleText.of(job.entry.name()) + ": " + warning));
        add(findings(job.entry, job.notChecked).of(outcome, took));
    }

    private synchronized void add(JobReport job) {
        reports.put(job.name(), job);
        if (!isDryRun) {
            lastLine = context.clock().instant();
            context.terminal()
                    .say("[" + reports.size() + "/" + chosen.jobs().size() + "] " + VisibleText.of(job.name()) + ": "
                            + job.result()
                            + (job.status() == Status.ACCEPTED ? " (accepted)" : "")
                            + (job.took().isZero() ? "" : ", " + job.took().toSeconds() + " s"));
        }
    }

    synchronized boolean hasBeenSilentFor(Duration time) {
        return lastLine.plus(time).isBefore(context.clock().instant());
    }

    /** Whether a job has no verdict, for a reason that is not its own. */
    synchronized boolean isUnexplained(RepositoryJob job) {
        return requireNonNull(reports.get(job.entry.name())).findings().stream()
                .anyMatch(finding -> finding.id().equals(FindingType.INCONCLUSIVE.id()));
    }

    synchronized Optional<TrialOutcome> trialOf(JobReport job) {
        return Optional.ofNullable(trials.get(job.name()));
    }

    synchronized Optional<List<DryRun>> dryRunsOf(JobReport job) {
        return Optional.ofNullable(dryRuns.get(job.name()));
    }

    /** Call it once all have their results. */
    synchronized RepositoryReport report() {
        UnusedAccepts unused = new UnusedAccepts(repository.file.jobs(), repository.given, reports);
        return new RepositoryReport(
                chosen.jobs().stream()
                        .map(entry -> unused.addTo(entry, this::place))
                        .toList(),
                chosen.notes());
    }

    synchronized int exitCode(RepositoryReport report) {
        return switch (report.status()) {
            case FAILED -> ExitCode.FAILED;
            case INCONCLUSIVE ->
                report.jobs().stream()
                        .filter(job -> job.status() == Status.INCONCLUSIVE)
                        .flatMap(job -> trialOf(job).stream())
                        .mapToInt(TrialOutcome::exitCode)
                        .filter(code -> code == ExitCode.INTERNAL)
                        .findAny()
                        .orElse(
                                report.jobs().stream().anyMatch(RepositoryResults::isUnsupported)
                                        ? ExitCode.UNUSABLE
                                        : ExitCode.INCONCLUSIVE);
            case NOT_TRIED, ACCEPTED, PASSED -> ExitCode.OK;
        };
    }

    private static boolean isUnsupported(JobReport job) {
        return job.findings().stream().anyMatch(one -> one.isOpen() && one.id().equals(FindingType.UNSUPPORTED.id()));
    }
}
