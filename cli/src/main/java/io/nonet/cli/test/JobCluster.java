package io.nonet.cli.test;

import io.nonet.cli.command.CliCommand.CommandOptions;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.InputFile;
import io.nonet.cli.launch.TopologyOptions;
import io.nonet.cluster.Machine;
import io.nonet.cluster.Parallel;
import io.nonet.docker.LoneMachine;
import io.nonet.junit.Story;
import io.nonet.observe.FileErrors;
import io.nonet.scenarios.fit.ClusterFit;
import io.nonet.scenarios.fit.FittedCluster;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.PlannedJob;
import io.nonet.topology.Topology;
import io.nonet.topology.file.TopologyFile;
import io.nonet.trial.internal.run.OldVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Chooses the cluster for a user's jobs, and has the options for that. */
public final class JobCluster extends CommandOptions {
    private static final String SAVED = "# The cluster that Nonet assumed for ";

    private static final int VALIDATIONS_AT_ONCE = 4;

    @Option(
            names = "--allow-privileged",
            description =
                    "Allow the privileged tasks and the capabilities that the jobs ask for. They reach this computer's kernel.")
    private boolean allowsPrivileged;

    @Option(
            names = "--save-topology",
            paramLabel = "FILE",
            description = "Write the cluster that fits the jobs to a topology file, for --config.")
    private @Nullable Path saveTo;

    /** The options that lead to the same cluster. */
    public List<String> words() {
        return allowsPrivileged ? List.of("--allow-privileged") : List.of();
    }

    /**
     * Refuses these options.
     *
     * @param when such as {@code with --cluster}
     */
    public void requireNoOptions(String when) {
        if (allowsPrivileged || saveTo != null) {
            throw wrong((allowsPrivileged ? "--allow-privileged" : "--save-topology") + ": has no effect " + when
                    + ", since Nonet does not choose the clients then");
        }
    }

    public boolean saves() {
        return saveTo != null;
    }

    /**
     * Has Nomad parse the files, on a machine that belongs to no cluster.
     *
     * @param withBatchJobs whether these will run, too
     * @throws JobFileException if a file is wrong, or Nomad calls a job invalid that will run
     */
    public List<AdaptedJob> read(
            CliContext context, TopologyOptions options, Topology base, List<JobFile> files, boolean withBatchJobs) {
        requireUsable(context, options);
        try (LoneMachine lone = start(context, base)) {
            return read(lone.machine(), base, files, withBatchJobs);
        }
    }

    /** Refuses these options if the user has chosen the clients. */
    public void requireUsable(CliContext context, TopologyOptions options) {
        if (!options.leavesClientsOpen(context)) {
            requireNoOptions("with a topology file of your own");
        }
    }

    /** The same on a machine that has the topology's version of Nomad. */
    public static List<AdaptedJob> read(Machine machine, Topology base, List<JobFile> files, boolean withBatchJobs) {
        List<AdaptedJob> jobs = JobFile.together(files).stream()
                .map(file -> read(file, machine, base))
                .toList();
        // One that lacks a variable is refused for that.
        List<AdaptedJob> complete = running(jobs, withBatchJobs).stream()
                .filter(job -> job.unset().isEmpty())
                .toList();
        Topology topology = ClusterFit.complete(base, complete).topology();
        try {
            Parallel.forEach(VALIDATIONS_AT_ONCE, complete, job -> job.requireValid(machine, topology));
        } catch (JobFileException e) {
            throw new JobFileException(withoutSecrets(files, Story.reason(e)));
        }
        return jobs;
    }

    private static List<AdaptedJob> running(List<AdaptedJob> jobs, boolean withBatchJobs) {
        return jobs.stream()
                .filter(job -> withBatchJobs || !job.spec().type().endsWith("batch"))
                .toList();
    }

    /**
     * The cluster that fits the jobs, or the user's with Vault and Connect if they need those. Prints what it assumes.
     *
     * @param withBatchJobs whether these run, too
     * @throws JobFileException if a job cannot run
     */
    public FittedCluster choose(
            CliContext context, TopologyOptions options, Topology base, List<AdaptedJob> jobs, boolean withBatchJobs) {
        return prepare(
                context,
                options,
                fitted(context, options, base, jobs, withBatchJobs),
                jobs.get(0).file().name());
    }

    /** The same, but it prints, saves and builds nothing. */
    public FittedCluster fitted(
            CliContext context, TopologyOptions options, Topology base, List<AdaptedJob> jobs, boolean withBatchJobs) {
        List<JobFile> files = jobs.stream().map(AdaptedJob::file).toList();
        List<AdaptedJob> running = running(jobs, withBatchJobs);
        if (running.isEmpty()) {
            PlannedJob.requireLongRunning(jobs.get(0).file(), jobs.get(0).spec());
        }
        FittedCluster fitted = fitOrComplete(context, options, base).apply(running);
        if (!fitted.unmet().isEmpty()) {
            String refusal = running.size() == 1
                    ? running.get(0).refusal(fitted.unmet()).getMessage()
                    : "The jobs cannot run:\n  - " + String.join("\n  - ", fitted.unmet());
            throw new JobFileException(withoutSecrets(files, String.valueOf(refusal)));
        }
        return new FittedCluster(
                fitted.topology(),
                fitted.assumed().stream()
                        .map(line -> withoutSecrets(files, line))
                        .toList(),
                List.of());
    }

    /** Prints what a cluster assumes, saves it if that is asked for, and builds its images. Returns it with the user's own Vault. */
    public FittedCluster prepare(CliContext context, TopologyOptions options, FittedCluster fitted, String job) {
        FittedCluster shown =
                new FittedCluster(options.withOwnVault(fitted.topology(), context), fitted.assumed(), List.of());
        shown.assumed().forEach(line -> context.terminal().say("nonet: assumed: " + line));
        save(context, fitted.topology(), job);
        context.buildNonDefaultImages(shown.topology());
        return shown;
    }

    /**
     * The jobs to choose a cluster for. Old versions never run beside the new ones, so they count only if they need something more.
     *
     * @throws JobFileException if an old version cannot run
     */
    public List<AdaptedJob> withOldVersions(
            CliContext context, TopologyOptions options, Topology base, List<AdaptedJob> jobs, List<AdaptedJob> old) {
        Function<List<AdaptedJob>, FittedCluster> fit = fitOrComplete(context, options, base);
        Topology ofNew = fit.apply(running(jobs, false)).topology();
        FittedCluster ofOld = fit.apply(running(old, false));
        if (!ofOld.unmet().isEmpty()) {
            throw OldVersions.unusable(withoutSecrets(
                    old.stream().map(AdaptedJob::file).toList(),
                    "It cannot run:\n  - " + String.join("\n  - ", ofOld.unmet())));
        }
        return ofOld.topology().equals(ofNew)
                ? jobs
                : Stream.concat(jobs.stream(), old.stream()).toList();
    }

    private Function<List<AdaptedJob>, FittedCluster> fitOrComplete(
            CliContext context, TopologyOptions options, Topology base) {
        return options.leavesClientsOpen(context)
                ? fit(context, options, base)
                : jobs -> ClusterFit.complete(base, jobs);
    }

    private static AdaptedJob read(JobFile file, Machine machine, Topology base) {
        try {
            return AdaptedJob.of(file, one -> one.parse(machine, base));
        } catch (JobFileException e) {
            throw new JobFileException(file.withoutSecrets(Story.reason(e)));
        }
    }

    public static String withoutSecrets(List<JobFile> files, String text) {
        String hidden = text;
        for (JobFile file : files) {
            hidden = file.withoutSecrets(hidden);
        }
        return hidden;
    }

    public static LoneMachine start(CliContext context, Topology topology) {
        return context.engine()
                .get()
                .loneMachine(topology.versions(topology.nomadServers().get(0)));
    }

    /** That of its machines, such as {@code amd64}. */
    public static String architecture(CliContext context, Topology topology) {
        String architecture = context.engine()
                .get()
                .imageArchitecture(topology.versions(topology.nomadServers().get(0)));
        return architecture.isEmpty() ? "amd64" : architecture;
    }

    /** Fits a cluster to jobs, or checks them against the user's. */
    public Function<List<AdaptedJob>, FittedCluster> fit(CliContext context, TopologyOptions options, Topology base) {
        ClusterFit fit = ClusterFit.from(base, architecture(context, base));
        if (allowsPrivileged) {
            fit.allowingPrivileged();
        }
        if (options.choosesNodes(context)) {
            fit.keepingNodes();
        }
        return options.leavesClientsOpen(context) ? fit::fit : fit::check;
    }

    /** Does nothing without {@code --save-topology}. Replaces only a file that it has written. */
    public void save(CliContext context, Topology topology, String job) {
        if (saveTo == null) {
            return;
        }
        Path file = context.workingDirectory().resolve(saveTo);
        try {
            if (Files.isRegularFile(file)
                    && Files.size(file) > 0
                    && !InputFile.text(file).startsWith(SAVED)) {
                throw wrong(
                        "--save-topology: " + saveTo + " exists, and was not written by Nonet; choose another file");
            }
            Files.writeString(
                    file,
                    SAVED + job.replaceAll(".*/|\\p{Cc}", "") + ".\n"
                            + TopologyFile.write(
                                    topology.withName(Topology.nineNodes().name())));
            context.terminal().say("nonet: wrote " + saveTo);
        } catch (IOException e) {
            throw new InputFile.WrongFileException("Cannot write " + saveTo + ": " + FileErrors.reason(e), e);
        }
    }
}
