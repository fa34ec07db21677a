package io.nonet.trial.internal.traffic;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.discovery.ConsulDiscovery;
import io.nonet.jobs.internal.discovery.Discovery;
import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.discovery.NomadDiscovery;
import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.observe.internal.Notes;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the addresses of the healthy instances of the jobs' services, to which the test requests go. */
final class Targets {
    private final Cluster cluster;
    private final Machines machines;
    private final TrialJobs jobs;
    private final Map<String, Long> disturbed;
    private final Consumer<Runnable> closers;
    private final Set<String> nodeAddresses;
    /** The services that have other addresses. */
    private final Set<String> elsewhere = ConcurrentHashMap.newKeySet();

    private final Map<Lookup, Supplier<List<Instance>>> discoveries = new ConcurrentHashMap<>();
    /** By allocation and label. */
    private final Map<String, Map<String, Integer>> ports = new ConcurrentHashMap<>();

    /**
     * Follows no service yet.
     *
     * @param disturbed the nodes that the current disturbance aims at, each with the moment of its latest hit
     * @param closers gets what must be stopped at the end
     */
    Targets(
            Cluster cluster,
            Machines machines,
            TrialJobs jobs,
            Map<String, Long> disturbed,
            Consumer<Runnable> closers) {
        this.cluster = cluster;
        this.machines = machines;
        this.jobs = jobs;
        this.disturbed = disturbed;
        this.closers = closers;
        this.nodeAddresses = machines.all().stream().map(Machine::address).collect(Collectors.toSet());
    }

    /** The instances that get a probe, whenever it is asked. */
    Supplier<List<Instance>> instances(ServiceProbe probe) {
        Supplier<List<Instance>> discovery = discoveries.computeIfAbsent(probe.lookup(), this::follow);
        Map<String, Boolean> isOwn = new ConcurrentHashMap<>();
        return () -> discovery.get().stream()
                .filter(instance -> isOwn.computeIfAbsent(
                        instance.id(), id -> probe.registrations().stream().anyMatch(block -> block.hasId(id))))
                .filter(instance -> isOnANode(probe, instance))
                .toList();
    }

    /**
     * Their addresses.
     *
     * @param port a label or a number; empty for the service's own
     */
    Supplier<List<Target>> listed(ServiceProbe probe, String port) {
        return listed(probe, instances(probe), port);
    }

    /** Returns the addresses of some of the instances. */
    Supplier<List<Target>> listed(ServiceProbe probe, Supplier<List<Instance>> instances, String port) {
        NomadClient nomad = nomadOf(probe.service());
        return () -> instances.get().stream()
                .flatMap(instance -> port(nomad, instance, port).stream()
                        .map(number -> new Target(instance.node(), instance.address(), number)))
                .toList();
    }

    /** One after the other of those that are listed. */
    static Supplier<Optional<Target>> inTurn(Supplier<List<Target>> listed) {
        AtomicLong turn = new AtomicLong();
        return () -> {
            List<Target> targets = listed.get();
            return targets.isEmpty()
                    ? Optional.empty()
                    : Optional.of(targets.get((int) (turn.getAndIncrement() % targets.size())));
        };
    }

    /** A job may register any address, such as that of a real server. Nonet sends nothing there. */
    private boolean isOnANode(ServiceProbe probe, Instance instance) {
        boolean isOnANode = nodeAddresses.contains(instance.address());
        if (!isOnANode && elsewhere.add(probe.service())) {
            Notes.incident(
                    cluster.timeline(),
                    "Service " + probe.service() + " has the address " + instance.address()
                            + ", which is not that of a node. Nonet sends nothing there.");
        }
        return isOnANode;
    }

    private Optional<Integer> port(NomadClient nomad, Instance instance, String port) {
        if (port.isEmpty() || port.matches("\\d{1,4}|[1-5]\\d{4}")) {
            return Optional.of(port.isEmpty() ? instance.port() : Integer.parseInt(port));
        }
        try {
            return Optional.ofNullable(ports.computeIfAbsent(instance.allocation(), nomad.allocations()::ports)
                    .get(port));
        } catch (ClientException e) {
            // The next request asks again.
            return Optional.empty();
        }
    }

    /** A name with the index of the allocation stands for all its names. A sidecar has a name that no file has. */
    private Supplier<List<Instance>> follow(Lookup lookup) {
        List<ServiceBlock> checked = jobs.groupsOfAllVersions().stream()
                .flatMap(group -> group.services().stream())
                .filter(service ->
                        service.isFoundBy(lookup) && !service.checks().isEmpty())
                .toList();
        List<Discovery> each = jobs.groupsOfAllVersions().stream()
                .flatMap(group -> group.services().stream()
                        .filter(service -> service.name().equals(lookup.service()))
                        .flatMap(service -> IntStream.range(0, group.count()).mapToObj(service::nameOfInstance)))
                .distinct()
                .map(name -> follow(lookup, name, checked))
                .toList();
        return each.isEmpty()
                ? follow(lookup, lookup.service(), checked)::now
                : () -> each.stream().flatMap(one -> one.now().stream()).toList();
    }

    private Discovery follow(Lookup lookup, String name, List<ServiceBlock> checked) {
        Discovery discovery = lookup.inNomad()
                ? new NomadDiscovery(
                        nomadOf(lookup.service()),
                        name,
                        instance -> checked.stream().anyMatch(service -> service.hasId(instance.id())))
                : ConsulDiscovery.follow(
                        cluster.consul(), name, InstanceHealth.of(cluster, machines, disturbed), cluster.timeline());
        closers.accept(discovery::close);
        return discovery;
    }

    /** A client in the namespace of the service's job. */
    NomadClient nomadOf(String service) {
        return jobs.groups().stream()
                .filter(group -> group.provides(service))
                .findFirst()
                .map(group -> jobs.of(group).running.nomad())
                .orElseThrow();
    }
}
