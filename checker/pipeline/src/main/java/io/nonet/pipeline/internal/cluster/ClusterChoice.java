package io.nonet.pipeline.internal.cluster;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.Shares;
import io.nonet.trial.internal.run.TrialPlan;
import java.util.Optional;

/**
 * Says whether {@code nonet try} uses a running cluster or launches its own, as far as that is known before its jobs are read.
 *
 * @param base the topology to launch, or that of the running cluster
 * @param running the name of that; empty if new ones are launched
 * @param isTemporary whether the command has launched that one, and will remove it
 * @param parallel how many clusters the user wants
 */
public record ClusterChoice(
        Topology base, Optional<String> running, boolean isTemporary, Optional<Integer> parallel, JobCluster fitting) {

    public static final Key PARALLEL = Key.text(
            "parallel",
            "N",
            "Share the disturbances among N new clusters; 1 runs one after another on all nine nodes. Default: as many as fit the processors and memory of this host; 1 with --check. For the jobs of nonet.yaml, also how many are started at once.");

    /** Returns the choice of some settings. Throws a {@link WrongSettingException} if they do not go together. */
    public static ClusterChoice of(Host host, Frontend frontend, Settings settings, TopologyChoice choice) {
        JobCluster fitting = new JobCluster(host, settings, choice);
        Optional<Integer> parallel = parallel(settings);
        Optional<String> running = RunKeys.running(settings);
        if (running.isEmpty()) {
            return new ClusterChoice(choice.temporary(Topology.nineNodes().name()), running, false, parallel, fitting);
        }
        choice.requireAtMostEgressWith("--cluster");

        if (parallel.orElse(1) > 1) {
            throw WrongSettingException.wrong(PARALLEL, "expected without --cluster, since it launches its clusters");
        }
        Topology topology = frontend.open(running.get()).topology();
        fitting.requireNoOptions(topology, "with --cluster");
        choice.requireEgress(topology);
        return new ClusterChoice(topology, running, false, parallel, fitting);
    }

    /** Returns a copy for a cluster that the command has launched for the trial. */
    public ClusterChoice launchedAs(Topology topology) {
        return new ClusterChoice(topology, Optional.of(topology.name()), true, parallel, fitting);
    }

    /** The running cluster if it is the user's own, which must be left in good order. */
    public Optional<String> usersOwn() {
        return isTemporary ? Optional.empty() : running;
    }

    public static Optional<Integer> parallel(Settings settings) {
        return settings.number(PARALLEL).map(number -> {
            if (number < 1 || number > Shares.MOST_CLUSTERS) {
                throw WrongSettingException.wrong(
                        PARALLEL, "expected a number from 1 to " + Shares.MOST_CLUSTERS + ", found " + number);
            }
            return number.intValue();
        });
    }

    /**
     * A layout or a running cluster skips the disturbances that it has too few nodes for, unless the user has named them. All other lacks
     * are errors, which need no launch to show.
     */
    public void requireNodes(Selection selection) {
        boolean isLayout = running.isPresent() || fitting.choice().choosesLayout();
        String source = isLayout ? "the cluster" : fitting.choice().fileName().orElse("the topology");
        if (base.nomadClients().isEmpty()) {
            throw new WrongSettingException(
                    TopologyKeys.CONFIG,
                    source
                            + " has no Nomad client to run a job on. Raise nomad-clients, or use --no-config for nine nodes.");
        }
        TrialPlan plan = TrialPlan.of(selection, base);
        if (plan.skips().stream().anyMatch(skip -> skip.isNamed() || !isLayout)) {
            throw new WrongSettingException(
                    TopologyKeys.CONFIG,
                    source + " has too few nodes: " + plan.lacks().orElseThrow()
                            + ".\n  Add nodes, choose other disturbances with --against, or use "
                            + (isLayout ? "--layout nine." : "--no-config for nine nodes."));
        }
    }

    /** Whether Nonet chooses the nodes. */
    public boolean mayShrink() {
        return running.isEmpty()
                && fitting.choice().leavesClientsOpen()
                && !fitting.choice().choosesNodes();
    }
}
