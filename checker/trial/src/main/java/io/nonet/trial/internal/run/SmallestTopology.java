package io.nonet.trial.internal.run;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.disturb.DisturbanceAction;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.disturb.NodeNeeds;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the smallest cluster on which some disturbances can be run with the same result. It has all the clients, since these decide what
 * becomes of a job.
 */
public final class SmallestTopology {
    private SmallestTopology() {}

    /**
     * Returns a copy of this topology with one machine, or three, for the servers of both systems, and without Docker engines that no job
     * needs.
     *
     * @param full has clients that are no servers
     */
    public static Topology smallest(Topology full, List<JobSpec> jobs, List<Disturbance> disturbances) {
        String text = jobs.stream()
                .map(job -> job.json().toString())
                .collect(Collectors.joining())
                .toLowerCase(Locale.ROOT);
        List<DisturbanceAction> actions =
                disturbances.stream().map(DisturbanceActions::of).toList();
        Set<Driver> drivers = EnumSet.copyOf(full.drivers());
        // Connect's Envoy proxies run in Docker.
        if (jobs.stream().noneMatch(SmallestTopology::needsDocker) && !full.connect()) {
            drivers.remove(Driver.DOCKER);
        }
        Topology lean = full.toBuilder().drivers(drivers).build();
        boolean keepsServers = !full.nodeVersions().isEmpty()
                || actions.stream().anyMatch(DisturbanceAction::needsAllServers)
                || full.nodes().stream()
                        .anyMatch(node -> node.is(Role.NOMAD_CLIENT)
                                ? node.name().startsWith("server-")
                                : text.contains(node.name()));
        return keepsServers
                ? lean
                : Stream.of(withServers(lean, 1), withServers(lean, 3))
                        .filter(small -> disturbances.stream()
                                .allMatch(one -> NodeNeeds.lackIn(one, small).equals(NodeNeeds.lackIn(one, full))))
                        .findFirst()
                        .orElse(lean);
    }

    /** Whether a task has the Docker driver or may run the {@code docker} command, or a constraint asks for that driver. */
    private static boolean needsDocker(JobSpec job) {
        for (TaskBlock task : JobReader.read(job).tasks()) {
            if (task.driver().equals("docker") || task.texts().get().stream().anyMatch(SmallestTopology::namesDocker)) {
                return true;
            }
        }
        return job.json().findValuesAsText("LTarget").stream().anyMatch(SmallestTopology::namesDocker);
    }

    private static boolean namesDocker(String text) {
        return text.toLowerCase(Locale.ROOT).contains("docker");
    }

    private static Topology withServers(Topology topology, int count) {
        return topology.toBuilder()
                .nodes(topology.nomadClients())
                .group(NodeGroup.named("server").count(count).runs(Role.CONSUL_SERVER, Role.NOMAD_SERVER))
                .build();
    }

    /** Returns a text such as {@code 4 nodes (1 server, 3 clients)}. */
    static String words(Topology topology) {
        String servers = !topology.hasConsul() || topology.consulServers().equals(topology.nomadServers())
                ? MessageText.count(topology.nomadServers().size(), "server")
                : MessageText.count(topology.consulServers().size(), "Consul server") + ", "
                        + MessageText.count(topology.nomadServers().size(), "Nomad server");
        return MessageText.count(topology.nodes().size(), "node") + " (" + servers + ", "
                + MessageText.count(topology.nomadClients().size(), "client")
                + (topology.nomadClients(Driver.DOCKER).isEmpty() ? " without Docker" : "") + ")";
    }
}
