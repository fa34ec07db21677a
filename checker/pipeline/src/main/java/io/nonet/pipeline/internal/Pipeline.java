package io.nonet.pipeline.internal;

import io.nonet.cli.internal.host.CommandReport;
import io.nonet.cli.internal.host.ErrorKind;
import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.mistakes.FileMistakes;
import io.nonet.junit.internal.FailureWords;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.cluster.Parser;
import io.nonet.pipeline.internal.findings.JobResults;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.launch.FittedJob;
import io.nonet.pipeline.internal.launch.JobQueue;
import io.nonet.pipeline.internal.launch.TrialRunner;
import io.nonet.pipeline.internal.read.JobList;
import io.nonet.pipeline.internal.read.ReadJob;
import io.nonet.pipeline.internal.read.Refusal;
import io.nonet.pipeline.internal.read.Regressions;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.request.ChangeRequest;
import io.nonet.scenarios.trial.internal.DryRun;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.trial.internal.change.PlannedChange;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.fit.FittedCluster;
import io.nonet.trial.internal.fix.Fix;
import io.nonet.trial.internal.git.OldFiles;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs {@code nonet try} from the job files to the findings, whether the files are on the command line or in {@code nonet.yaml}. Each depth
 * is made of the same steps:
 *
 * <pre>
 * read ─▶ fit ─▶ run ─▶ findings
 * </pre>
 *
 * A dry run stops after the fit. A release is a request that has old versions. A fix repeats fit and run with copies of the files. Close
 * it after one use.
 */
public final class Pipeline implements AutoCloseable {
    private final JobList list;
    private final Host host;
    private final Frontend frontend;
    private final OldFiles git = new OldFiles();
    private Optional<CommandReport> report = Optional.empty();
    private Optional<ChangeRequest> change = Optional.empty();

    public Pipeline(JobList list, Frontend frontend) {
        this.list = list;
        this.host = list.host();
        this.frontend = frontend;
    }

    /** Makes each of its trials the rehearsal of a change. */
    public void rehearse(ChangeRequest asked) {
        change = Optional.of(asked);
    }

    /** Tells of each job whether it can run, and launches no cluster. */
    public JobResults examineAll() {
        JobResults results = new JobResults(list, true);
        withParsers(readAll(results), results, (job, parser) -> results.examined(job.entry(), examine(job, parser)));
        return results;
    }

    /** Tries each job on its own. What is wrong with one becomes its finding, and the others go on. */
    public JobResults tryAll() {
        CommandReport runs = beginReport();
        JobResults results = new JobResults(list, false);
        List<ReadJob> jobs = readAll(results);
        jobs.stream().findFirst().ifPresent(this::checkEngine);
        Map<String, FittedJob> fitted = new ConcurrentHashMap<>();
        withParsers(jobs, results, (job, parser) -> {
            try {
                ParsedJobs parsed = parse(job, parser, true);
                if (needsNoStart(job, parsed) || refusal(job, parsed).isPresent()) {
                    results.examined(job.entry(), examine(job, parser));
                    return;
                }
                boolean endsByItself = !job.request().onlyStarts()
                        && job.request().selection().named().stream()
                                .noneMatch(one -> DisturbanceActions.of(one).suitsBatchJobs())
                        && parsed.jobs().stream().allMatch(one -> one.model().isBatch());
                fitted.put(
                        job.entry().name(),
                        endsByItself
                                ? fit(job.withoutDisturbances(), new ParsedJobs(parsed.jobs(), List.of()), List.of())
                                : fit(job, parsed, List.of()));
            } catch (JobFileException | WrongFileException | WrongSettingException e) {
                refuse(job, parser, FailureWords.reason(e), results);
            }
        });
        new JobQueue(host, frontend, runs, results)
                .run(jobs.stream()
                        .flatMap(job -> Stream.ofNullable(fitted.get(job.entry().name())))
                        .toList());
        return results;
    }

    /**
     * Tries one job after the other, each on clusters of its own.
     *
     * @param tell gets its outcome before any logs are saved
     */
    public JobResults tryEach(Consumer<TrialOutcome> tell) {
        JobResults results = new JobResults(list, false);
        for (JobEntry entry : list.jobs()) {
            ReadJob job = read(entry);
            Instant began = host.clock().instant();
            TrialOutcome outcome = fitAndRun(job, List.of(), TrialRunner::withoutNeedlessRepeats, tell);
            results.tried(job, outcome, Duration.between(began, host.clock().instant()));
        }
        return results;
    }

    /**
     * Fits a cluster to the only job, for a caller that launches it elsewhere.
     *
     * @param moreWords for the command that repeats the trial
     * @param tell gets the outcome if the user's own agents would refuse the job
     * @param refused takes over then, in place of {@code launch}
     * @throws JobFileException if the job cannot run for another reason
     */
    public <T> T fitOne(
            List<String> moreWords,
            Consumer<TrialOutcome> tell,
            Function<JobResults, T> refused,
            Function<FittedJob, T> launch) {
        ReadJob job = readOne();
        ParsedJobs parsed = parse(job);
        Optional<TrialOutcome> refusal = ChangeCheck.outcome(host, job, parsed).or(() -> refusal(job, parsed));
        if (refusal.isPresent()) {
            tell.accept(refusal.get());
            JobResults results = new JobResults(list, false);
            results.tried(job, refusal.get(), Duration.ZERO);
            return refused.apply(results);
        }
        FittedJob fitted = fit(job, parsed, moreWords);
        job.cluster()
                .fitting()
                .announce(fitted.cluster(), job.request().files().get(0).name());
        return launch.apply(fitted);
    }

    /**
     * The dry run of a rehearsal. Only the jobs of which it cannot say that the next files allow them get the outcome of a trial.
     *
     * @param tell gets each such outcome
     * @throws JobFileException if a job cannot run, whatever the change
     */
    public JobResults checkEach(Consumer<TrialOutcome> tell) {
        JobResults results = new JobResults(list, false);
        for (JobEntry entry : list.jobs()) {
            ReadJob job = read(entry);
            ParsedJobs parsed = parse(job);
            Optional<TrialOutcome> outcome =
                    ChangeCheck.outcome(host, job, parsed).or(() -> refusal(job, parsed));
            if (outcome.isEmpty()) {
                job.cluster()
                        .fitting()
                        .announce(
                                fit(job, parsed, List.of()).cluster(),
                                job.request().files().get(0).name());
                outcome = ChangeCheck.gap(job);
            }
            if (outcome.isPresent()) {
                tell.accept(outcome.get());
                results.tried(job, outcome.get(), Duration.ZERO);
            } else {
                results.examined(entry, List.of());
            }
        }
        return results;
    }

    /** Tries the job of {@link #fitOne} on that cluster. Otherwise as {@link #tryEach}. */
    public JobResults tryOn(String cluster, FittedJob fitted, Consumer<TrialOutcome> tell) {
        JobResults results = new JobResults(list, false);
        Instant began = host.clock().instant();
        TrialOutcome outcome = new TrialRunner(
                        host,
                        frontend,
                        beginReport(),
                        fitted.launchedAs(frontend.open(cluster).topology()))
                .run(tell);
        results.tried(
                fitted.job(), outcome, Duration.between(began, host.clock().instant()));
        return results;
    }

    /**
     * The request of the only job, and the trial of any version of it.
     *
     * @param trial is for a {@link Fix}
     */
    public record Mending(TrialRequest request, Function<TrialRequest, TrialOutcome> trial) {}

    public Mending mendOne() {
        ReadJob job = readOne();
        return new Mending(
                job.request(),
                copy -> fitAndRun(
                        job.with(copy),
                        List.of("--fix"),
                        runner -> copy.equals(job.request()) ? runner : runner.withoutNews(),
                        any -> {}));
    }

    private TrialOutcome fitAndRun(
            ReadJob job, List<String> moreWords, UnaryOperator<TrialRunner> adjust, Consumer<TrialOutcome> tell) {
        CommandReport runs = beginReport();
        job.cluster().requireNodes(job.request().selection());
        checkEngine(job);
        FittedJob fitted;
        try {
            ParsedJobs parsed = parse(job);
            Optional<TrialOutcome> refusal =
                    ChangeCheck.outcome(host, job, parsed).or(() -> refusal(job, parsed));
            if (refusal.isPresent()) {
                tell.accept(refusal.get());
                return refusal.get();
            }
            fitted = fit(job, parsed, moreWords);
        } catch (RuntimeException e) {
            boolean isOfCluster = job.cluster().running().isPresent() && ErrorKind.of(e) != ErrorKind.BUG;
            if (!(e instanceof JobFileException || isOfCluster)) {
                throw e;
            }
            TrialOutcome ended = TrialRunner.failed(job.request(), e);
            tell.accept(ended);
            return ended;
        }
        job.cluster()
                .fitting()
                .announce(fitted.cluster(), job.request().files().get(0).name());
        return adjust.apply(new TrialRunner(host, frontend, runs, fitted)).run(tell);
    }

    /** The outcome of a job that the user's own agents would refuse, which takes no launch. */
    private static Optional<TrialOutcome> refusal(ReadJob job, ParsedJobs parsed) {
        return parsed.refusedBy(job.cluster().base())
                .map(result -> new TrialOutcome(
                        result,
                        TrialOutcome.End.JUDGED,
                        job.request().onlyStarts(),
                        parsed.jobs(),
                        List.of(),
                        Optional.empty()));
    }

    private List<ReadJob> readAll(JobResults results) {
        List<ReadJob> jobs = new ArrayList<>();
        for (JobEntry entry : list.jobs()) {
            try {
                if (list instanceof Repository repository && repository.passesOver(entry)) {
                    results.refused(
                            entry,
                            FindingType.NOT_RENDERED,
                            "It has a render command, which a dry run runs only with --render.");
                } else {
                    jobs.add(list.read(entry, git));
                }
            } catch (Refusal e) {
                results.refused(entry, e);
            }
        }
        return jobs;
    }

    private ReadJob readOne() {
        return read(list.jobs().get(0));
    }

    private ReadJob read(JobEntry entry) {
        try {
            ReadJob job = list.read(entry, git);
            if (change.isEmpty()) {
                return job;
            }
            PlannedChange planned = change.get()
                    .from(job.cluster().base(), job.cluster().fitting().choice());
            planned.requirePossible();
            return job.with(job.request().rehearsing(planned));
        } catch (Refusal e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new JobFileException(FailureWords.reason(e));
        }
    }

    /** Reading a job takes the machine image, which is not worth building for an engine that cannot run the job. */
    private void checkEngine(ReadJob job) {
        if (job.cluster().running().isEmpty()) {
            host.checkEngine(job.cluster().base());
        }
    }

    /** Jobs with the same version of Nomad share a parser. */
    private void withParsers(List<ReadJob> jobs, JobResults results, BiConsumer<ReadJob, Parser> step) {
        Map<Versions, List<ReadJob>> byVersion = jobs.stream()
                .collect(Collectors.groupingBy(
                        job -> JobCluster.versions(job.cluster().base()), LinkedHashMap::new, Collectors.toList()));
        for (List<ReadJob> alike : byVersion.values()) {
            Topology base = alike.get(0).cluster().base();
            // A failure of this is not about any job.
            host.prepare();
            try {
                host.buildMachineImages(base);
                host.validate(base);
                try (Parser parser = new Parser(host, base)) {
                    Parallel.forEach(Parser.AT_ONCE, alike, job -> {
                        if (list instanceof Repository repository) {
                            results.regressed(
                                    job.entry(), Regressions.of(repository, job, git, file -> parser.read(file, base)));
                        }
                        step.accept(job, parser);
                    });
                }
            } catch (EnvironmentUnusableException e) {
                // With one version it is not about a job.
                if (byVersion.size() == 1) {
                    throw e;
                }
                alike.forEach(job -> results.refused(job.entry(), FindingType.UNSUPPORTED, FailureWords.reason(e)));
            }
        }
    }

    /** A running cluster parses for itself, since this computer may have no Docker then. */
    private ParsedJobs parse(ReadJob job) {
        if (job.cluster().running().isPresent()) {
            RunningCluster running = frontend.open(job.cluster().running().get());
            return ParsedJobs.on(running, running.directory(), running.machines(), running.systems(), job.request());
        }
        host.buildMachineImages(job.cluster().base());
        host.validate(job.cluster().base());
        try (Parser parser = new Parser(host, job.cluster().base())) {
            return parse(job, parser, job.request().onlyStarts());
        }
    }

    private static ParsedJobs parse(ReadJob job, Parser parser, boolean withBatchJobs) {
        job.cluster().fitting().requireUsable(job.cluster().base());
        return ParsedJobs.of(
                job.request(), files -> parser.read(files, job.cluster().base(), withBatchJobs));
    }

    /** @throws JobFileException if a job cannot run */
    private FittedJob fit(ReadJob job, ParsedJobs parsed, List<String> moreWords) {
        ClusterChoice choice = job.cluster();
        choice.requireNodes(job.request().selection());
        FittedCluster cluster = choice.running().isPresent()
                ? choice.fitting().running(choice.base(), parsed)
                : choice.fitting().fitted(choice.base(), parsed, job.request().onlyStarts());
        return new FittedJob(
                job.with(ParsedJobs.forJobs(job.request(), parsed, cluster.topology())),
                parsed,
                cluster,
                launched -> frontend.command(Stream.of(
                                list.words(job, launched),
                                change.map(ChangeRequest::words).orElse(List.of()),
                                moreWords)
                        .flatMap(List::stream)
                        .toList()));
    }

    /** Whether its file shows that it cannot start. A job whose failed start is accepted keeps that finding. */
    private static boolean needsNoStart(ReadJob job, ParsedJobs parsed) {
        return job.entry().accepted().stream().noneMatch(one -> one.findings().contains(FindingType.NOT_STARTED.id()))
                && parsed.jobs().stream()
                        .anyMatch(one -> !FileMistakes.of(
                                        one.spec(), one.model(), job.cluster().base())
                                .isEmpty());
    }

    private static List<DryRun> examine(ReadJob job, Parser parser) {
        return parser.examine(
                job.request().files(),
                job.cluster().base(),
                job.cluster().fitting(),
                job.request().suspicions());
    }

    /** By a dry run if that shows the same, so that a finding has the same words at all depths, by which it can be accepted. */
    private static void refuse(ReadJob job, Parser parser, String reason, JobResults results) {
        List<DryRun> runs = examine(job, parser);
        if (runs.stream().allMatch(DryRun::canRun)) {
            results.refused(job.entry(), FindingType.NOT_STARTED, reason);
        } else {
            results.examined(job.entry(), runs);
        }
    }

    /** A dry run has none, and leaves that of the last trial. Safe to repeat. */
    private CommandReport beginReport() {
        if (report.isEmpty()) {
            String job = list.jobs().size() == 1 ? " " + list.jobs().get(0).name() : "";
            report = Optional.of(new CommandReport(host, (change.isPresent() ? "nonet rehearse" : "nonet try") + job));
        }
        return report.get();
    }

    @Override
    public void close() {
        report.ifPresent(runs -> {
            try (runs) {
                runs.write();
            }
        });
        git.close();
    }
}
