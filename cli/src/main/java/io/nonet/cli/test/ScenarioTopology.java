package io.nonet.cli.test;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.launch.TopologyOptions;
import io.nonet.junit.ScenarioDescription;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the cluster to launch for a scenario. Most scenarios count on certain nodes, and their jobs name a datacenter and clients. They
 * get only the versions and the agents' configuration of a topology file.
 *
 * @param hasOwnJob whether the user gave a job file
 */
record ScenarioTopology(CliContext context, TopologyOptions options, boolean hasOwnJob) {
    /** Says so if the file describes other nodes than the scenario gets. */
    Topology of(ScenarioDescription scenario) {
        Optional<Topology> file = options.inFile(context);
        if (file.filter(found -> runsOn(scenario, found)).isPresent()) {
            return options.temporary(scenario.topology().name(), context);
        }
        file.map(ScenarioTopology::shape)
                .filter(shape ->
                        !shape.equals(shape(Topology.nineNodes())) && !shape.equals(shape(scenario.topology())))
                .ifPresent(shape -> context.terminal()
                        .say("nonet: scenario " + scenario.name()
                                + " needs its own nodes; it gets only the versions and the configuration of "
                                + options.fileName(context).orElseThrow()));
        return options.applyTo(scenario.topology(), context);
    }

    private boolean runsOn(ScenarioDescription scenario, Topology file) {
        return switch (scenario.name()) {
            // It drains a client, so the job needs a second one.
            case ScenarioSettings.OWN_JOB -> hasOwnJob && file.nomadClients().size() >= 2;
            case "leader-election" ->
                file.consulServers().size() >= 3 && file.nomadServers().size() >= 3;
            default -> false;
        };
    }

    private static List<Object> shape(Topology topology) {
        return List.of(
                topology.nodes(),
                topology.datacenter(),
                topology.region(),
                topology.drivers(),
                topology.raftMultiplier());
    }
}
