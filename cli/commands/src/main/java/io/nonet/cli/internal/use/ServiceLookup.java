package io.nonet.cli.internal.use;

import io.nonet.chaos.link.internal.ListedService;
import io.nonet.chaos.link.internal.ServiceCatalog;
import io.nonet.client.ClientException;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AnyServer;
import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.discovery.NomadService;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds services and their instances, at whichever server answers. Unlike a trial it knows neither the jobs' files nor the faults. Not
 * thread-safe.
 */
final class ServiceLookup {
    private static final String ALL_NAMESPACES = "*";

    /**
     * What the servers say of a service.
     *
     * @param healthy the instances that can get connections, in the order of their nodes
     * @param unhealthy how many fail a check
     * @param unreachable the addresses of the healthy instances that have no port on a node
     */
    record Instances(List<Target> healthy, int unhealthy, List<String> unreachable) {
        static final Instances NONE = new Instances(List.of(), 0, List.of());
    }

    private final FollowedCluster cluster;
    private final AnyServer anyServer = new AnyServer();

    private final Map<ListedService, NomadService> inNomad = new HashMap<>();

    /** By allocation. */
    private final Map<String, Map<Integer, Integer>> publishedPorts = new ConcurrentHashMap<>();

    ServiceLookup(FollowedCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the services that one of the systems lists; empty if none of its servers answers. Needs no leader. */
    Optional<List<ListedService>> listedIn(Agent agent) {
        return ifAnswered(() -> catalog().listedIn(agent));
    }

    /** Returns those services of a system that belong to jobs; none if no server answers. */
    List<ListedService> ofJobs(Agent agent) {
        return ifAnswered(() -> catalog().ofJobs(agent)).orElse(List.of());
    }

    private ServiceCatalog catalog() {
        return new ServiceCatalog(cluster.now(), cluster.now().systems(), anyServer);
    }

    /** Returns the services of the jobs that are not stopped, which may have no instance yet. */
    List<ListedService> declared() {
        return ask(
                        Agent.NOMAD,
                        false,
                        (server, limit) -> nomad(server, limit, ALL_NAMESPACES).stale().jobs().list().stream()
                                .filter(job -> !job.stop() && job.parentId().isEmpty())
                                .flatMap(job ->
                                        nomad(server, limit, job.namespace()).stale().jobs().spec(job.id()).stream())
                                .flatMap(spec -> JobReader.read(spec).allServices().stream()
                                        .filter(block -> !block.hasVariableInName())
                                        .map(block -> new ListedService(
                                                block.name(),
                                                Optional.of(spec.namespace()).filter(any -> block.isInNomad()))))
                                .toList())
                .orElse(List.of());
    }

    /**
     * The instances of a service; empty if no server answers.
     *
     * @param mayBeStale whether a server without a leader may answer
     */
    Optional<Instances> instances(ListedService service, boolean mayBeStale) {
        return ask(service.provider(), !mayBeStale, (server, limit) -> {
                    if (service.namespace().isEmpty()) {
                        return inConsul(
                                mayBeStale ? consul(server, limit).with(Consistency.STALE) : consul(server, limit),
                                service);
                    }
                    NomadClient nomad = nomad(server, limit, service.namespace().get());
                    return inNomad(mayBeStale ? nomad.stale() : nomad, service);
                })
                .map(this::sorted);
    }

    /** Each instance, and whether it is healthy. */
    private static Map<Instance, Boolean> inConsul(ConsulClient consul, ListedService service) {
        return consul.health().service(service.name()).stream()
                .collect(Collectors.toMap(Instance::of, ServiceInstance::isPassing));
    }

    private Map<Instance, Boolean> inNomad(NomadClient nomad, ListedService service) {
        NomadService known = inNomad.computeIfAbsent(service, any -> new NomadService(service.name(), one -> false));
        List<Instance> listed = known.list(nomad);
        Parallel.forEach(listed, one -> known.readChecks(nomad, one));
        return listed.stream().collect(Collectors.toMap(one -> one, known::passes));
    }

    private Instances sorted(Map<Instance, Boolean> all) {
        publishedPorts
                .keySet()
                .retainAll(all.keySet().stream().map(Instance::allocation).toList());
        List<Target> healthy = new ArrayList<>();
        List<String> unreachable = new ArrayList<>();
        all.forEach((one, isHealthy) -> {
            if (isHealthy) {
                onItsNode(one).ifPresentOrElse(healthy::add, () -> unreachable.add(one.address() + ":" + one.port()));
            }
        });
        healthy.sort(Comparator.comparing(Target::toString));
        unreachable.sort(Comparator.naturalOrder());
        return new Instances(healthy, all.size() - healthy.size() - unreachable.size(), unreachable);
    }

    /**
     * A job may register any address, such as that of a real server, and Nonet sends nothing there. The address of a bridge or a container
     * is known only on its node, so the port that the node publishes for it takes its place.
     */
    private Optional<Target> onItsNode(Instance instance) {
        List<Machine> machines = cluster.now().machines().all();
        if (machines.stream().anyMatch(machine -> machine.address().equals(instance.address()))) {
            return Optional.of(new Target(instance.node(), instance.address(), instance.port()))
                    .filter(target -> target.port() > 0);
        }
        if (instance.allocation().isEmpty()) {
            return Optional.empty();
        }
        if (!publishedPorts.containsKey(instance.allocation())) {
            ask(
                            Agent.NOMAD,
                            true,
                            (server, limit) -> nomad(server, limit, ALL_NAMESPACES)
                                    .allocations()
                                    .publishedPorts(instance.allocation()))
                    .ifPresent(ports -> publishedPorts.put(instance.allocation(), ports));
        }
        return Optional.ofNullable(publishedPorts
                        .getOrDefault(instance.allocation(), Map.of())
                        .get(instance.port()))
                .flatMap(port -> machines.stream()
                        .filter(machine -> machine.node().name().equals(instance.node()))
                        .map(machine -> new Target(instance.node(), machine.address(), port))
                        .findFirst());
    }

    private <T> Optional<T> ask(Agent agent, boolean needsLeader, BiFunction<NodeSpec, Duration, T> question) {
        AgentSystem system = cluster.now().systems().of(agent);
        return ifAnswered(() -> anyServer.ask(system, needsLeader, question));
    }

    private static <T> Optional<T> ifAnswered(Supplier<T> question) {
        try {
            return Optional.of(question.get());
        } catch (ClientException | MachineException | EnvironmentUnusableException e) {
            return Optional.empty();
        }
    }

    private ConsulClient consul(NodeSpec server, Duration limit) {
        return cluster.now().consul(server).withCallTimeout(limit);
    }

    private NomadClient nomad(NodeSpec server, Duration limit, String namespace) {
        return cluster.now().nomad(server).withCallTimeout(limit).inNamespace(namespace);
    }
}
