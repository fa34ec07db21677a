package io.nonet.cli.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.launch.TopologyOptions;
import io.nonet.cli.test.JobCluster;
import io.nonet.cluster.Parallel;
import io.nonet.docker.LoneMachine;
import io.nonet.junit.Story;
import io.nonet.scenarios.fit.FittedCluster;
import io.nonet.scenarios.trial.DryRun;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Runs {@code nonet try --dry-run}: examines each job file by itself, on one machine that belongs to no cluster. */
record DryRunner(CliContext context, JobOptions job) {
    /** More than most computers have processors: a job with Connect waits for a server to elect itself. */
    static final int AT_ONCE = 10;

    /** Prints the results, and returns them. */
    List<DryRun> run(List<Path> given, Topology base, boolean asJson) {
        JobCluster cluster = job.jobCluster;
        TopologyOptions options = job.cluster;
        List<Path> paths = JobPaths.search(context.workingDirectory(), given);
        if (cluster.saves() && paths.size() > 1) {
            throw options.wrong("--save-topology: expected one job file with --dry-run, found " + paths.size());
        }
        Map<String, DryRun> runs = new ConcurrentHashMap<>();
        List<String> names = new ArrayList<>();
        List<JobFile> files = new ArrayList<>();
        for (Path path : paths) {
            read(path, runs)
                    .ifPresentOrElse(
                            file -> {
                                files.add(file);
                                names.add(file.name());
                            },
                            () -> names.add(path.toString()));
        }
        Function<List<AdaptedJob>, FittedCluster> fit = cluster.fit(context, options, base);
        try (LoneMachine lone = JobCluster.start(context, base)) {
            Parallel.forEach(
                    AT_ONCE,
                    JobFile.together(files),
                    file -> runs.put(file.name(), DryRun.of(file, lone.machine(), base, fit)));
        }
        List<DryRun> all =
                names.stream().map(name -> requireNonNull(runs.get(name))).toList();
        all.get(0)
                .cluster()
                .filter(fitted -> options.leavesClientsOpen(context))
                .ifPresent(fitted -> cluster.save(context, fitted.topology(), names.get(0)));
        if (asJson) {
            context.terminal().print(DryRunOutput.json(all).toPrettyString());
        } else {
            all.forEach(
                    run -> DryRunOutput.lines(run, context.workingDirectory()).forEach(context.terminal()::print));
            context.terminal().print(DryRunOutput.summary(all));
        }
        return all;
    }

    /** A file that exists and cannot be read is a result like the others; a wrong name or option is an error of the command line. */
    private Optional<JobFile> read(Path path, Map<String, DryRun> runs) {
        JobFile file;
        try {
            file = JobPaths.read(context.workingDirectory(), path);
        } catch (JobFileException e) {
            if (!Files.isRegularFile(path)) {
                throw e;
            }
            runs.put(path.toString(), DryRun.refused(path.toString(), Story.reason(e)));
            return Optional.empty();
        }
        return Optional.of(job.settings.applyTo(file));
    }
}
