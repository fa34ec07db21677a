package io.nonet.pipeline.internal.findings;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.host.Host;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.render.Recipe;
import io.nonet.junit.internal.FailureWords;
import io.nonet.pipeline.internal.read.JobList;
import io.nonet.pipeline.internal.read.JobPaths;
import io.nonet.pipeline.internal.read.ReadJob;
import io.nonet.pipeline.internal.read.Refusal;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.report.JobFinding.Place;
import io.nonet.pipeline.internal.report.JobReport;
import io.nonet.pipeline.internal.report.JobReport.Status;
import io.nonet.pipeline.internal.report.RepositoryReport;
import io.nonet.pipeline.internal.repository.ChangedJobs;
import io.nonet.pipeline.internal.repository.Changes;
import io.nonet.pipeline.internal.repository.GitFolder;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.scenarios.trial.internal.DryRun;
import io.nonet.support.internal.VisibleText;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.run.TrialOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the results of the jobs that {@code nonet try} has tested. For those of a repository it prints a line as each has run. Thread-safe. */
public final class JobResults {
    private final JobList list;
    private final Optional<Repository> repository;
    private final Host host;
    private final boolean isDryRun;
    /** Nobody asks Git for lines that no output has. */
    private final Map<String, Supplier<JobReport>> pending = new HashMap<>();

    private final Map<String, JobReport> reports = new HashMap<>();
    private final Map<String, TrialOutcome> trials = new HashMap<>();
    private final Map<String, List<DryRun>> dryRuns = new HashMap<>();
    private final Map<String, List<String>> regressions = new HashMap<>();
    private Optional<Path> root = Optional.empty();
    private Optional<Changes> changes = Optional.empty();
    private Instant lastLine;

    public JobResults(JobList list, boolean isDryRun) {
        this.list = list;
        this.repository = list instanceof Repository listed ? Optional.of(listed) : Optional.empty();
        this.host = list.host();
        this.isDryRun = isDryRun;
        this.lastLine = host.clock().instant();
    }

    /** Returns the root of the Git repository, where the places of findings start. */
    public synchronized Path root() {
        if (root.isEmpty()) {
            root = Optional.of(GitFolder.root(host.folder()));
            changes = repository.isPresent()
                    ? repository.get().changed().map(ChangedJobs::changes)
                    : Changes.uncommitted(host.folder());
        }
        return root.orElseThrow();
    }

    private JobFindings findings(JobEntry entry, List<String> notChecked) {
        Path top = root();
        FindingPlaces places = new FindingPlaces(
                top,
                host.folder(),
                entry.files().stream()
                        .map(file -> host.folder().resolve(JobPaths.named(file)))
                        .toList(),
                entry.render().isPresent(),
                repository.map(listed -> place(listed, entry.line())),
                changes);
        Stream<String> ofTemplate = entry
                .render()
                .filter(Recipe::hasPlaceholders)
                .map(any -> "the real values of its template: its render command has placeholders")
                .stream();
        return new JobFindings(
                entry.name(),
                places,
                entry.accepted(),
                isDryRun ? JobFinding.DRY_RUN : JobFinding.START,
                Stream.concat(notChecked.stream(), ofTemplate).toList());
    }

    private Place place(Repository listed, int line) {
        return new Place(root().relativize(listed.file().path()).toString(), line);
    }

    /** Before the job's result, which then has these findings, too. */
    public synchronized void regressed(JobEntry entry, List<String> texts) {
        regressions.put(entry.name(), texts);
    }

    public synchronized void refused(JobEntry entry, Refusal refusal) {
        if (repository.isEmpty()) {
            dryRuns.put(
                    entry.name(),
                    List.of(DryRun.refused(
                            entry.files().get(0).toString(), Obstacle.of(FailureWords.reason(refusal)))));
        }
        add(entry, () -> findings(entry, List.of()).refused(refusal));
    }

    public void refused(JobEntry entry, FindingType type, String reason) {
        add(entry, () -> findings(entry, List.of()).refused(type, reason));
    }

    public synchronized void examined(JobEntry entry, List<DryRun> runs) {
        dryRuns.put(entry.name(), runs);
        add(entry, () -> findings(entry, List.of()).of(runs));
    }

    public synchronized void tried(ReadJob job, TrialOutcome outcome, Duration took) {
        String name = job.entry().name();
        trials.put(name, outcome);
        if (repository.isPresent()) {
            outcome.result()
                    .warnings()
                    .forEach(warning -> host.say("nonet: warning: " + VisibleText.of(name) + ": " + warning));
        }
        // A failure that is accepted of the job says nothing about a change of the agents.
        JobEntry entry = job.request().change().isPresent() ? job.entry().acceptingOnlyGaps() : job.entry();
        add(entry, () -> findings(entry, job.notChecked()).of(outcome, took));
    }

    private synchronized void add(JobEntry entry, Supplier<JobReport> report) {
        pending.put(
                entry.name(),
                () -> findings(entry, List.of())
                        .withChange(
                                report.get(),
                                regressions.getOrDefault(entry.name(), List.of()),
                                dryRuns.getOrDefault(entry.name(), List.of()),
                                () -> repository
                                        .filter(listed -> listed.mustCheck(entry))
                                        .isPresent()));
        if (repository.isPresent() && !isDryRun) {
            JobReport job = requireNonNull(reports().get(entry.name()));
            lastLine = host.clock().instant();
            host.say("[" + reports.size() + "/" + list.jobs().size() + "] " + VisibleText.of(job.name()) + ": "
                    + job.result() + (job.status() == Status.ACCEPTED ? " (accepted)" : "")
                    + (job.took().isZero() ? "" : ", " + job.took().toSeconds() + " s"));
        }
    }

    private Map<String, JobReport> reports() {
        pending.forEach((name, report) -> reports.put(name, report.get()));
        pending.clear();
        return reports;
    }

    public synchronized boolean hasBeenSilentFor(Duration time) {
        return lastLine.plus(time).isBefore(host.clock().instant());
    }

    /** Whether a job has no verdict, for a reason that is not its own. */
    public synchronized boolean isUnexplained(ReadJob job) {
        return requireNonNull(reports().get(job.entry().name())).findings().stream()
                .anyMatch(finding -> finding.id().equals(FindingType.INCONCLUSIVE.id()));
    }

    /** Whether any trial has ended in this way. */
    public synchronized boolean has(TrialOutcome.End end) {
        return trials.values().stream().anyMatch(trial -> trial.end() == end);
    }

    public synchronized Optional<TrialOutcome> trialOf(String job) {
        return Optional.ofNullable(trials.get(job));
    }

    public synchronized Optional<List<DryRun>> dryRunsOf(String job) {
        return Optional.ofNullable(dryRuns.get(job));
    }

    /** Call it once all have their results. */
    public synchronized RepositoryReport report() {
        Map<String, JobReport> all = reports();
        if (repository.isEmpty()) {
            return new RepositoryReport(
                    list.jobs().stream()
                            .map(entry -> requireNonNull(all.get(entry.name())))
                            .toList(),
                    List.of());
        }
        Repository listed = repository.get();
        UnusedAccepts unused = new UnusedAccepts(listed.file().jobs(), listed.given(), all);
        return new RepositoryReport(
                list.jobs().stream()
                        .map(entry -> unused.addTo(entry, line -> place(listed, line)))
                        .toList(),
                listed.notes());
    }
}
