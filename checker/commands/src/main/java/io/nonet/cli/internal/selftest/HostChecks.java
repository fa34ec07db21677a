package io.nonet.cli.internal.selftest;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.selftest.Checks.Ended;
import io.nonet.cli.internal.selftest.Result.Status;
import io.nonet.cli.internal.use.AgentBinaries;
import io.nonet.cli.internal.use.TargetAgents;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.Requirement;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The part of {@code nonet selftest} that checks what depends on the host and its Docker engine. */
record HostChecks(Checks checks, CliContext context) {
    /** With less, the cluster has no room for ordinary jobs. Nomad assumes a total of 1000 MHz where it finds no clock rate. */
    private static final long LEAST_MEGAHERTZ = 1001;

    /** Returns whether a cluster can be launched. */
    boolean beforeLaunch(Topology topology) {
        List<Requirement> requirements = new ArrayList<>();
        if (!checks.attempt("host/engine", () -> {
            requirements.addAll(context.engine().get().requirements(topology));
            return context.engine().get().engine();
        })) {
            return false;
        }
        for (Requirement requirement : requirements) {
            checks.attempt("host/" + requirement.subject().replace(' ', '-'), () -> switch (requirement.state()) {
                case MET -> requirement.found();
                case UNKNOWN -> throw new Ended(Status.NOT_TRIED, requirement.found());
                case MISSING -> throw new AssertionError(requirement.found() + " " + requirement.remedy());
            });
        }
        return requirements.stream().noneMatch(requirement -> requirement.state() == Requirement.State.MISSING);
    }

    void run(RunningCluster cluster) {
        checks.attempt("host/architecture", () -> architecture(cluster.topology()));
        checks.attempt("host/processors", () -> processors(cluster));
        checks.attempt("host/programs", () -> programs(cluster));
    }

    private String architecture(Topology topology) {
        String image =
                context.engine().get().imageArchitecture(topology.allVersions().get(0));
        String engine = context.engine().get().engine();
        if (!engine.endsWith("/" + image)) {
            throw new Ended(
                    Status.DIFFERS,
                    "The machine image is for " + image + ", and the engine is " + engine
                            + ", so nodes are emulated and slow.");
        }
        return "nodes run natively on " + image;
    }

    private static String processors(Cluster cluster) {
        NodeStub client = cluster.nomad().nodes().current().get(0);
        Map<String, String> attributes =
                cluster.nomad().nodes().read(client.id()).orElseThrow().attributes();
        String total = attributes.getOrDefault("cpu.totalcompute", "no");
        String offer = "Nomad offers " + total + " MHz on each client";
        Checks.require(
                total.matches("\\d{1,15}") && Long.parseLong(total) >= LEAST_MEGAHERTZ,
                offer + "; set its cpu_total_compute.");
        return offer;
    }

    /** What {@code nonet env} puts on the path. */
    private String programs(RunningCluster cluster) {
        Path folder = AgentBinaries.folder(context, cluster, TargetAgents.of(cluster, null))
                .orElseThrow(
                        () -> new Ended(Status.NOT_TRIED, "consul and nomad for this host could not be downloaded"));
        return folder.toString().contains("/" + AgentBinaries.ON_NODE)
                ? "consul or nomad does not start on this host, so nonet env runs it in a container"
                : "consul and nomad start on this host";
    }
}
