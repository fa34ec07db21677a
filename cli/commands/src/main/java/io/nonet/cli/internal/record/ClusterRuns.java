package io.nonet.cli.internal.record;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.LaunchedTopology;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Project;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.KeptRun;
import io.nonet.reports.RunIndex;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.internal.KnownRuns;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the recorded run of a cluster that {@code nonet up} left running, and the cluster of such a run. A record that is missing or
 * damaged makes no command fail.
 */
public final class ClusterRuns {
    private ClusterRuns() {}

    /** In the folder from which it was launched; empty for the cluster of a test, or if the run was deleted. */
    static Optional<KeptRun> runOf(ProvisionedCluster cluster) {
        return cluster.lease()
                .filter(Lease::detached)
                .map(lease ->
                        new KeptRun(lease.directory().resolve("../../runs").resolve(lease.run())))
                .filter(run -> Files.isRegularFile(run.runFile()));
    }

    /** The run file of the last cluster of each name that was launched with this folder of runs, also if the cluster is gone. */
    public static Map<String, Path> lastByName(Path runs) {
        Map<String, Path> last = new TreeMap<>();
        Project project = new Project(runs.resolve(".."));
        String usual = project.defaultName();
        for (Path runFile : new KnownRuns(runs).since("")) {
            LaunchedTopology.read(KeptRun.of(runFile).folder()).ifPresent(topology -> {
                last.put(topology.name(), runFile);
                if (topology.name().equals(project.withSuffix(usual))) {
                    last.put(usual, runFile);
                }
            });
        }
        return last;
    }

    /** Connects to a cluster that has a run, for a command that needs the connection only to be recorded. */
    public static void connect(CliContext context, Provisioner provisioner, String name) {
        try {
            provisioner
                    .find(name)
                    .map(found ->
                            new Project(context.workingDirectory()).own(found).orElse(found))
                    .filter(found -> found.complete() && runOf(found).isPresent())
                    .ifPresent(found -> context.onConnect()
                            .accept(found, context.clusters(provisioner).open(found, Timeline.start(context.clock()))));
        } catch (RuntimeException e) {
            warnOfLogs(context, e);
        }
    }

    /** If this run's cluster still exists, saves what it remembers. */
    public static void gather(CliContext context, Path runFile) {
        KeptRun run = KeptRun.of(runFile);
        Path launchedIn = run.folder().resolve("../..").normalize();
        Optional<String> name = LaunchedTopology.read(run.folder()).map(Topology::name);
        if (name.isEmpty()
                || !Files.exists(ClusterDirectory.of(launchedIn, name.get()).key())) {
            return;
        }
        try {
            ExistingClusters clusters = context.in(launchedIn).clustersOf(name.get());
            Optional<ProvisionedCluster> found = clusters.provisioner()
                    .find(name.get())
                    .flatMap(new Project(launchedIn)::own)
                    .filter(ProvisionedCluster::complete);
            Optional<KeptRun> current = found.flatMap(ClusterRuns::runOf);
            if (current.isPresent() && Files.isSameFile(current.get().folder(), run.folder())) {
                RunningCluster cluster = clusters.open(found.orElseThrow(), Timeline.start(context.clock()));
                new Gathering(run, cluster, cluster.provisioner(), cluster.directory(), cluster.machines()).save();
            }
        } catch (IOException | RuntimeException e) {
            warnOfLogs(context, e);
        }
    }

    private static void warnOfLogs(CliContext context, Exception cause) {
        context.terminal().say("nonet: warning: cannot save the cluster's latest logs: " + cause.getMessage());
    }

    static void writeReport(CliContext context, KeptRun run) {
        try {
            context.terminal().say("Report: " + RunIndex.writePage(run.runFile(), RunReader.read(run.runFile())));
        } catch (RuntimeException e) {
            context.terminal().say("nonet: warning: cannot write the cluster's report: " + e.getMessage());
        }
    }
}
