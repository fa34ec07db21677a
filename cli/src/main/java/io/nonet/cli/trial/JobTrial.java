package io.nonet.cli.trial;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.fault.FaultyCluster;
import io.nonet.cli.test.JobCluster;
import io.nonet.cli.test.ScenarioRunner;
import io.nonet.cli.test.ScenarioSettings;
import io.nonet.cli.trial.TrialRunner.Ended;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.scenarios.fit.FittedCluster;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.OldVersions;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialOptions;
import io.nonet.trial.internal.run.TrialPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The steps of one trial with its options: choose the topology, read the jobs, fit the cluster to them, and run. */
record JobTrial(CliContext context, JobOptions options) {
    /** The clusters to launch, or the running one, before any job is known. */
    Topology topology() {
        Optional<Integer> parallel = options.parallel();
        if (options.settings.hasStandIns()) {
            options.cluster.goOffline();
        }
        Optional<String> cluster = options.settings.cluster();
        if (cluster.isEmpty()) {
            return options.cluster.temporary(Topology.nineNodes().name(), context);
        }
        options.cluster.requireAtMostOfflineWith("--cluster");
        options.jobCluster.requireNoOptions("with --cluster");
        if (parallel.orElse(1) > 1) {
            throw options.wrong("--parallel: expected without --cluster, since it launches its clusters");
        }
        Cluster running = context.open(cluster.get());
        options.cluster.requireOffline(running.topology());
        FaultyCluster.requireNoFaults(running);
        return running.topology();
    }

    /**
     * A layout or a running cluster skips the disturbances that it has too few for, unless the user has named them.
     * All other lacks are errors, which need no launch to show.
     */
    void requireNodes(Topology topology, Selection selection) {
        boolean isLayout = options.settings.cluster().isPresent() || options.cluster.choosesLayout(context);
        String source =
                isLayout ? "the cluster" : options.cluster.fileName(context).orElse("the topology");
        if (topology.nomadClients().isEmpty()) {
            throw options.wrong(source
                    + " has no Nomad client to run a job on. Raise nomad-clients, or use --no-config for nine nodes.");
        }
        TrialPlan plan = TrialPlan.of(selection, topology);
        if (plan.skips().stream().anyMatch(skip -> skip.isNamed() || !isLayout)) {
            throw options.wrong(source + " has too few nodes: " + plan.lacks().orElseThrow()
                    + ".\n  Add nodes, choose other disturbances with --against, or use "
                    + (isLayout ? "--layout nine." : "--no-config for nine nodes."));
        }
    }

    /**
     * Has Nomad parse the files of a trial, and tells the trial their jobs.
     *
     * @throws JobFileException if one is wrong
     */
    void read(TrialOptions trial, Topology base, Machine machine, boolean withBatchJobs) {
        JobCluster cluster = options.jobCluster;
        cluster.requireUsable(context, options.cluster);
        List<AdaptedJob> jobs = JobCluster.read(machine, base, trial.files, withBatchJobs);
        trial.read = Optional.of(jobs);
        trial.requireCachesIn(jobs);
        trial.oldRead = Optional.of(OldVersions.blamed(() -> JobCluster.read(machine, base, trial.oldFiles, false)));
    }

    /**
     * The cluster for the jobs that were {@linkplain #read read}.
     *
     * @throws JobFileException if one cannot run
     */
    FittedCluster fit(TrialOptions trial, Topology base) {
        JobCluster cluster = options.jobCluster;
        List<AdaptedJob> jobs = trial.read.orElseThrow();
        List<AdaptedJob> old = trial.oldRead.orElseThrow();
        if (OldVersions.of(jobs, old).equals(jobs)) {
            return cluster.fitted(context, options.cluster, base, jobs, trial.onlyStarts());
        }
        return cluster.fitted(
                context,
                options.cluster,
                base,
                cluster.withOldVersions(context, options.cluster, base, jobs, old),
                false);
    }

    /** Whether Nonet chooses the nodes. */
    boolean mayShrink() {
        return options.settings.cluster().isEmpty()
                && options.cluster.leavesClientsOpen(context)
                && !options.cluster.choosesNodes(context);
    }

    TrialLayout layout(TrialOptions trial, Topology topology) {
        // A check may keep its state in one file, so it runs on several clusters at once only if the user says so.
        Optional<Integer> wanted = options.parallel().or(() -> trial.check.map(any -> 1));
        Optional<String> running = options.settings.cluster();
        if (wanted.equals(Optional.of(1)) || running.isPresent() || trial.onlyStarts()) {
            return TrialLayout.single(trial, topology, running);
        }
        return TrialLayout.sideBySide(context, trial, topology, wanted, mayShrink());
    }

    /**
     * Runs a trial, and writes its report.
     *
     * @param name for the report's title
     * @param tell gets the result before any logs are saved
     */
    TrialOutcome run(TrialRunner runner, FittedCluster fitted, String name, Consumer<TrialOutcome> tell) {
        TrialOptions trial = runner.trial;
        if (trial.through.equals(Optional.of(Balancer.TRAEFIK))) {
            var unused = context.engine().get().prepareTraefik(context.terminal()::say);
        }
        ScenarioSettings.logNoFailures();
        TryOutput.Setting setting = new TryOutput.Setting(fitted.assumed(), trial.onlyStarts());
        Ended ended = runner.run(early ->
                tell.accept(new TrialOutcome(early.result(), setting, Optional.empty(), early.exitCode(), trial.read)));
        Optional<Path> page = report(name, ended.folders())
                .map(index -> Optional.of(ended.folders().get(0).resolve("report.html"))
                        .filter(Files::exists)
                        .orElse(index));
        return new TrialOutcome(ended.result(), setting, page, ended.exitCode(), trial.read);
    }

    /** One at a time, since all trials write the same index. */
    private Optional<Path> report(String name, List<Path> folders) {
        synchronized (JobTrial.class) {
            return ScenarioRunner.report(context, "nonet try " + name, folders);
        }
    }
}
