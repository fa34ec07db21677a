package io.nonet.trial.internal.fit;

import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.internal.model.Privileges;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.placement.Constraint;
import io.nonet.jobs.internal.placement.VolumePlacement;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.scenarios.workload.JobNeeds.Sharing;
import io.nonet.topology.Link;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the Nomad clients that {@link ClusterFit} has planned for some jobs into the nodes of a topology. */
final class ClientNodes {
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?");
    /** Any computer that runs nine nodes has more, in MHz and in MB. */
    private static final int SURELY_THERE = 2000;

    private static final int MOST_ANNOUNCED = 10_000_000;

    private final Topology base;
    private final List<Client> clients;
    private final boolean allowsPrivileged;
    private final List<String> names = new ArrayList<>();
    private final String datacenter;

    ClientNodes(Topology base, List<Client> clients, boolean allowsPrivileged) {
        this.base = base;
        this.clients = clients;
        this.allowsPrivileged = allowsPrivileged;
        List<String> datacenters = clients.stream()
                .flatMap(client -> Stream.ofNullable(client.values().get(Constraint.DATACENTER)))
                .toList();
        this.datacenter = datacenters.contains(base.datacenter())
                ? base.datacenter()
                : datacenters.stream()
                        .filter(LABEL.asMatchPredicate())
                        .findFirst()
                        .orElse(base.datacenter());
        chooseNames();
    }

    /** A client gets the name that jobs ask for, if a node can have it; else the next usual one. */
    private void chooseNames() {
        Set<String> used = base.nodes().stream()
                .filter(node -> !node.is(Role.NOMAD_CLIENT))
                .map(NodeSpec::name)
                .collect(Collectors.toCollection(HashSet::new));
        used.add(Link.HOST);
        for (Client client : clients) {
            String asked = ClientProperties.NAMES.stream()
                    .flatMap(property -> Stream.ofNullable(client.values().get(property)))
                    .findFirst()
                    .orElse("");
            names.add(LABEL.matcher(asked).matches() && used.add(asked) ? asked : "");
        }
        String prefix = base.nomadClients().get(0).name().replaceFirst("\\d+$", "");
        names.replaceAll(name -> name.isEmpty()
                ? IntStream.iterate(0, number -> number + 1)
                        .mapToObj(number -> prefix + number)
                        .filter(used::add)
                        .findFirst()
                        .orElseThrow()
                : name);
    }

    /**
     * The topology, in which the volume of a single instance is on one client unless the user has said where.
     *
     * @throws TopologyException if Nomad would refuse a value that a job asks for
     */
    Topology topology(List<AdaptedJob> jobs) {
        return withHomes(VolumePlacement.choose(
                withHomes(Map.of()),
                jobs.stream().map(AdaptedJob::model).toList(),
                name -> jobs.stream()
                        .noneMatch(job -> job.file().needs().sharing().containsKey(name)),
                (client, name) -> client.client().hostVolumes().stream()
                        .anyMatch(volume -> volume.name().equals(name))));
    }

    /** @param homes the only clients of volumes */
    private Topology withHomes(Map<String, NodeSpec> homes) {
        List<NodeSpec> nodes = new ArrayList<>(base.nodes().stream()
                .filter(node -> !node.is(Role.NOMAD_CLIENT))
                .toList());
        IntStream.range(0, clients.size())
                .mapToObj(number -> node(number, homes))
                .sorted(Comparator.comparingInt((NodeSpec node) -> node.name().length())
                        .thenComparing(NodeSpec::name))
                .forEach(nodes::add);
        return base.toBuilder().datacenter(datacenter).nodes(nodes).build();
    }

    private NodeSpec node(int number, Map<String, NodeSpec> homes) {
        Client client = clients.get(number);
        NodeGroup node = NodeGroup.named("client")
                .names(List.of(names.get(number)))
                .runs(base.nomadClients().get(0).runs());
        client.values().forEach((property, value) -> set(node, property, value));
        client.taken.stream()
                .flatMap(demand -> demand.hostNetworks().stream())
                .distinct()
                .forEach(node::hostNetwork);
        Map<String, String> volumes = new TreeMap<>();
        for (GroupRequirements demand : client.taken) {
            demand.group
                    .hostVolumes()
                    .forEach(name -> volumes.put(
                            name, Mounts.folder(name, demand.job.file().needs().sharingOf(name) == Sharing.SHARED)));
        }
        homes.forEach((name, home) -> {
            if (!home.name().equals(names.get(number))) {
                volumes.remove(name);
            }
        });
        volumes.forEach(node::hostVolume);
        announced(client, GroupRequirements::megahertz).ifPresent(node::cpu);
        announced(client, GroupRequirements::megabytes).ifPresent(node::memory);
        if (allowsPrivileged) {
            List<Privileges> asked = client.taken.stream()
                    .flatMap(demand -> demand.group.tasks().stream())
                    .map(task -> task.settings().get().privileges())
                    .toList();
            node.privileged(asked.stream().anyMatch(Privileges::privileged));
            asked.forEach(some -> some.capabilities().forEach(node::capability));
        }
        return node.nodes().get(0);
    }

    private void set(NodeGroup node, String property, String value) {
        if (property.startsWith(ClientProperties.META)) {
            node.meta(property.substring(ClientProperties.META.length()), value);
        } else if (property.equals(ClientProperties.CLASS)) {
            node.nodeClass(value);
        } else if (property.equals(Constraint.DATACENTER) && !value.equals(datacenter)) {
            node.datacenter(value);
        } else if (property.equals(Constraint.POOL) && differs(property)) {
            node.pool(value);
        } else if (ClientProperties.needsMeta(property) && differs(property)) {
            node.meta(property, value);
        }
    }

    /** Whether any client needs another value than it would have by itself. */
    private boolean differs(String property) {
        return IntStream.range(0, clients.size()).anyMatch(number -> {
            String value = clients.get(number).values().get(property);
            return value != null
                    && !value.equals(
                            ClientProperties.NAMES.contains(property)
                                    ? names.get(number)
                                    : ClientProperties.usual(property).orElse(""));
        });
    }

    /** Enough for all instances that it may get, and for as many canaries. */
    static OptionalInt announced(Client client, ToLongFunction<GroupRequirements> resource) {
        long needed = 2 * client.taken.stream().mapToLong(resource).sum();
        return needed <= SURELY_THERE ? OptionalInt.empty() : OptionalInt.of((int) Math.min(MOST_ANNOUNCED, needed));
    }
}
