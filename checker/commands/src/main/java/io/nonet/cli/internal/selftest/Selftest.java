package io.nonet.cli.internal.selftest;

import io.nonet.chaos.Chaos;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.ClusterRun;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Launches a cluster, and tries on it all that Nonet relies on. */
final class Selftest {
    private Selftest() {}

    /** Runs all checks, and finishes the run. Only an interrupt ends it early. */
    public static SelftestReport run(CliContext context, Topology topology, ClusterRun run, Consumer<String> progress) {
        Checks checks = new Checks(run.timeline(), progress);
        HostChecks host = new HostChecks(checks, context);
        boolean isUsable = host.beforeLaunch(topology);
        if (!isUsable) {
            checks.giveUp("this host cannot launch a cluster");
        }
        List<RunningCluster> launched = new ArrayList<>();
        checks.attempt("cluster/launch", () -> {
            launched.add(RunningCluster.of(run.borrow()));
            return topology.nodes().size() + " nodes are ready";
        });
        launched.forEach(cluster -> run(checks, host, cluster, run));
        SelftestReport report = new SelftestReport(
                context, topology, checks.results, isUsable, run.timeline().redaction());
        run.finish(report.verdict(), report.summary());
        return report;
    }

    private static void run(Checks checks, HostChecks host, RunningCluster cluster, ClusterRun run) {
        checks.repairWith(() -> {
            Chaos.on(cluster).healAll();
            cluster.readiness().check().recover(Polling.READY_AGAIN);
        });
        checks.attempt("cluster/versions", () -> versions(cluster, cluster.systems()));
        host.run(cluster);
        checks.attempt("answers/consul", () -> AnswerChecks.consul(cluster, cluster.systems()));
        checks.attempt("answers/nomad", () -> AnswerChecks.nomad(cluster, cluster.systems()));
        new ConsulChecks(checks, cluster.consul()).run();
        JobChecks jobs = new JobChecks(checks, cluster);
        jobs.start();
        jobs.vaultAndMesh();
        new FactChecks(checks, cluster).run();
        jobs.reset(run::reset);
        // Before the elections: a new leader waits minutes for a lost client that it has not heard from.
        jobs.disturb();
        FaultChecks faults = new FaultChecks(checks, cluster, cluster.machines(), cluster.systems());
        faults.faults();
        faults.elections();
    }

    private static String versions(Cluster cluster, AgentSystems systems) {
        for (AgentSystem system : systems.all()) {
            for (NodeSpec node : system.agents()) {
                String chosen = cluster.topology().versions(node).of(system.agent());
                Checks.require(
                        system.runsVersion(node, chosen),
                        system.agent().title() + " on " + node.name() + " says that it is " + system.version(node)
                                + ", not " + chosen);
            }
        }
        return "each agent reports the version that was chosen";
    }
}
