package io.nonet.cli.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.InputFile.WrongFileException;
import io.nonet.cli.repository.JobEntry;
import io.nonet.cli.repository.Render;
import io.nonet.cli.test.JobCluster;
import io.nonet.cli.trial.RepositoryJob.Ready;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Machine;
import io.nonet.cluster.Parallel;
import io.nonet.docker.LoneMachine;
import io.nonet.junit.Story;
import io.nonet.observe.FileErrors;
import io.nonet.observe.OwnerOnly;
import io.nonet.observe.internal.FindingType;
import io.nonet.reports.html.Page;
import io.nonet.reports.model.RepositoryReport;
import io.nonet.scenarios.trial.DryRun;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import io.nonet.topology.file.TopologyFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ParameterException;

/** Runs {@code nonet try} on the jobs of {@code nonet.yaml}: reads all, and then tries each on its own. For one use. */
final class RepositoryRunner {
    private final Repository repository;
    private final CliContext context;
    private final JobChoice.Chosen chosen;
    private final boolean isDryRun;
    private final boolean isVerbose;
    private final RepositoryResults results;

    RepositoryRunner(Repository repository, JobChoice.Chosen chosen, boolean isDryRun, boolean isVerbose) {
        this.repository = repository;
        this.context = repository.context;
        this.chosen = chosen;
        this.isDryRun = isDryRun;
        this.isVerbose = isVerbose;
        this.results = new RepositoryResults(repository, chosen, isDryRun);
    }

    /** A job whose files are read, but not parsed. */
    private record Read(RepositoryJob job, List<JobFile> files, Topology base) {
        Versions parser() {
            return base.versions(base.nomadServers().get(0));
        }
    }

    /** Prints the results, and returns the exit code. */
    int run(ReportFiles reports, boolean asJson) {
        context.terminal()
                .say((isDryRun ? "Examining " : "Trying ")
                        + HumanText.count(chosen.jobs().size(), "job") + " of " + repository.file.name());
        List<Read> read =
                chosen.jobs().stream().flatMap(entry -> read(entry).stream()).toList();
        Map<RepositoryJob, Ready> ready = new ConcurrentHashMap<>();
        Collection<List<Read>> byVersion = read.stream()
                .collect(Collectors.groupingBy(Read::parser, LinkedHashMap::new, Collectors.toList()))
                .values();
        for (List<Read> alike : byVersion) {
            try {
                parse(alike, ready);
            } catch (EnvironmentUnusableException e) {
                // With one version it is not about a job.
                if (byVersion.size() == 1) {
                    throw e;
                }
                alike.forEach(one -> results.refused(one.job().entry, FindingType.UNSUPPORTED, Story.reason(e)));
            }
        }
        new JobQueue(context, results, isVerbose)
                .run(read.stream()
                        .flatMap(one -> Stream.ofNullable(ready.get(one.job())))
                        .toList());
        RepositoryReport report = results.report();
        Optional<Path> page = isDryRun || report.jobs().isEmpty() ? Optional.empty() : writePage(report);
        RepositoryOutput output = new RepositoryOutput(report, results, repository.file.name());
        if (asJson) {
            context.terminal().print(output.json(page).toPrettyString());
        } else {
            output.lines(page).forEach(context.terminal()::print);
        }
        reports.write(repository.ofCommand, () -> report);
        return results.exitCode(report);
    }

    /** Empty if that is the job's end. */
    private Optional<Read> read(JobEntry entry) {
        Optional<String> missing = missingFile(entry);
        if (missing.isPresent()) {
            results.unreadable(entry, missing.get());
            return Optional.empty();
        }
        if (entry.render().isPresent() && !chosen.renders()) {
            results.notTried(entry, "It has a render command, which a dry run runs only with --render.");
            return Optional.empty();
        }
        try {
            RepositoryJob job = new RepositoryJob(repository, entry, isDryRun);
            return Optional.of(new Read(job, job.readFiles(), job.baseTopology()));
        } catch (Render.FailedException e) {
            results.refused(entry, FindingType.RENDER_FAILED, Story.reason(e));
        } catch (JobFileException
                | WrongFileException
                | ParameterException
                | TopologyException
                | TopologyFileException e) {
            results.unreadable(entry, Story.reason(e));
        } catch (EnvironmentUnusableException e) {
            results.refused(entry, FindingType.UNSUPPORTED, Story.reason(e));
        }
        return Optional.empty();
    }

    /** Stand-ins make up a file that a job reads, but must not hide that a change has removed it. */
    private Optional<String> missingFile(JobEntry entry) {
        Path folder = context.workingDirectory();
        for (Path file : entry.files()) {
            if (!Files.exists(file)) {
                return Optional.of(folder.relativize(file) + ": no such job file");
            }
            Optional<Path> removed = chosen.changes().flatMap(changes -> changes.removedButReadBy(file));
            if (removed.isPresent()) {
                return Optional.of(folder.relativize(file) + " reads " + folder.relativize(removed.get())
                        + ", which was removed.");
            }
        }
        return Optional.empty();
    }

    /** Those with the same version of Nomad, on one machine. */
    private void parse(List<Read> alike, Map<RepositoryJob, Ready> ready) {
        context.buildImages(alike.get(0).base());
        try (LoneMachine lone = JobCluster.start(context, alike.get(0).base())) {
            Parallel.forEach(DryRunner.AT_ONCE, alike, one -> parse(one, lone.machine())
                    .ifPresent(found -> ready.put(one.job(), found)));
        }
    }

    private Optional<Ready> parse(Read read, Machine machine) {
        RepositoryJob job = read.job();
        try {
            if (!isDryRun) {
                return Optional.of(job.prepare(read.files(), read.base(), machine));
            }
            results.examined(job, job.dryRun(read.files(), read.base(), machine));
        } catch (JobFileException | WrongFileException | ParameterException e) {
            // So that a finding has the same words at all depths, by which it can be accepted.
            List<DryRun> runs = job.dryRun(read.files(), read.base(), machine);
            if (runs.stream().allMatch(DryRun::canRun)) {
                results.refused(job.entry, FindingType.NOT_STARTED, Story.reason(e));
            } else {
                results.examined(job, runs);
            }
        }
        return Optional.empty();
    }

    private Optional<Path> writePage(RepositoryReport report) {
        Path page = context.workingDirectory().resolve("runs/jobs.html");
        try {
            Files.createDirectories(page.resolveSibling(""));
            OwnerOnly.write(page, Page.ofRepository(report).getBytes(UTF_8));
            return Optional.of(page);
        } catch (IOException e) {
            context.terminal().say("nonet: cannot write the report: " + FileErrors.fileAndReason(e));
            return Optional.empty();
        }
    }
}
