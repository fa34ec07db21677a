package io.nonet.scenarios.trial;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.junit.Story;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.trial.Discovery.Instance;
import io.nonet.scenarios.trial.Probe.Call;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.internal.JobService;
import io.nonet.topology.NodeSpec;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The clients that send requests to the jobs' services for as long as a trial lasts, and the ports by which a check reaches these. */
final class Clients implements AutoCloseable {
    private static final int PER_PROBE = 4;
    /** Between an answer and a client's next request: four clients send some ninety requests a second. */
    private static final Duration PAUSE = Duration.ofMillis(40);
    /** So many probes get that rate; more share it. Two cores would otherwise answer late through no fault of the job. */
    private static final int AT_FULL_RATE = 2;
    /** A TLS handshake costs as much as some plain requests, and databases block a host that often connects without a word. */
    private static final int SLOWER = 4;

    private static final int CONNECTIONS_OF_A_CHECK = 40;

    private final Cluster cluster;
    private final Jobs jobs;
    private final Predicate<String> isDisturbed;
    private final Relay relay;
    private final Set<String> nodeAddresses;
    /** The services that have other addresses. */
    private final Set<String> elsewhere = ConcurrentHashMap.newKeySet();

    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final Map<Lookup, Discovery> discoveries = new HashMap<>();
    private final Map<Probe, ServiceTraffic> traffic = new LinkedHashMap<>();
    /** By allocation and label. */
    private final Map<String, Map<String, Integer>> ports = new ConcurrentHashMap<>();

    /** @param isDisturbed whether a disturbance aims at the node of this name */
    Clients(Cluster cluster, Jobs jobs, int probes, Predicate<String> isDisturbed) {
        this.cluster = cluster;
        this.jobs = jobs;
        this.isDisturbed = isDisturbed;
        this.nodeAddresses = cluster.machines().stream().map(Machine::address).collect(Collectors.toSet());
        this.relay = Relay.start(cluster, CONNECTIONS_OF_A_CHECK + 2 * PER_PROBE * probes);
        closers.push(relay::close);
    }

    void awaitRelay(Waits waits) {
        waits.forCluster("Nonet can reach the cluster's network", Polling.SOON, Waits.that(relay::answers));
    }

    void start(List<Probe> probes, Duration timeout) {
        Timeline timeline = cluster.timeline();
        Duration pause =
                PAUSE.multipliedBy(Math.max(AT_FULL_RATE, probes.size())).dividedBy(AT_FULL_RATE);
        for (Probe probe : probes) {
            Call call = probe.call();
            ProbeClient client = new ProbeClient(call, relay, inTurn(probe, call.port()), timeout, timeline::nanos);
            Duration own = probe.speaksHttp() && !call.tls() ? pause : pause.multipliedBy(SLOWER);
            traffic.put(
                    probe, ServiceTraffic.of(probe.service(), Collections.nCopies(PER_PROBE, client), own, timeline));
        }
    }

    /** Opens a port for each service that has one; returns them by the services' names. */
    Map<String, InetSocketAddress> forward() {
        Map<String, InetSocketAddress> addresses = new TreeMap<>();
        for (Probe probe : Probe.ofChecks(jobs.groups())) {
            Forwarder forwarder = new Forwarder(relay, inTurn(probe, ""));
            closers.push(forwarder::close);
            addresses.putIfAbsent(probe.service(), forwarder.address());
        }
        return addresses;
    }

    /** The clients of each probe that is still sent. */
    Map<Probe, ServiceTraffic> traffic() {
        return Collections.unmodifiableMap(traffic);
    }

    void stop(Probe probe) {
        Optional.ofNullable(traffic.remove(probe)).ifPresent(ServiceTraffic::close);
    }

    /** @param port a label or a number; empty for the service's own */
    private Supplier<Optional<Target>> inTurn(Probe probe, String port) {
        Discovery discovery = discoveries.computeIfAbsent(probe.lookup(), this::follow);
        NomadClient nomad = nomadOf(probe.service());
        Map<String, Boolean> isOwn = new ConcurrentHashMap<>();
        AtomicLong turn = new AtomicLong();
        return () -> {
            List<Target> targets = discovery.now().stream()
                    .filter(instance -> isOwn.computeIfAbsent(
                            instance.id(), id -> probe.registrations().stream().anyMatch(block -> block.hasId(id))))
                    .filter(instance -> isOnANode(probe, instance))
                    .flatMap(instance -> port(nomad, instance, port).stream()
                            .map(number -> new Target(instance.node(), instance.address(), number)))
                    .toList();
            return targets.isEmpty()
                    ? Optional.empty()
                    : Optional.of(targets.get((int) (turn.getAndIncrement() % targets.size())));
        };
    }

    /** A job may register any address, such as that of a real server. Nonet sends nothing there. */
    private boolean isOnANode(Probe probe, Instance instance) {
        boolean isOnANode = nodeAddresses.contains(instance.address());
        if (!isOnANode && elsewhere.add(probe.service())) {
            new Story(cluster.timeline())
                    .warn("Service " + probe.service() + " has the address " + instance.address()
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

    private Discovery follow(Lookup lookup) {
        List<JobService> checked = jobs.groups().stream()
                .flatMap(group -> group.services.stream())
                .filter(service -> lookup.finds(service) && !service.checks().isEmpty())
                .toList();
        Discovery discovery = lookup.inNomad()
                ? new NomadDiscovery(nomadOf(lookup.service()), lookup.service(), id -> checked.stream()
                        .anyMatch(service -> service.hasId(id)))
                : new ConsulDiscovery(cluster, lookup.service(), isDisturbed);
        closers.push(discovery::close);
        return discovery;
    }

    /** A client in the namespace of the service's job. */
    private NomadClient nomadOf(String service) {
        return jobs.groups().stream()
                .filter(group -> group.provides(service))
                .findFirst()
                .map(group -> jobs.of(group).running.nomad())
                .orElseThrow();
    }

    /** Stops everything, even if something fails to stop. */
    @Override
    public void close() {
        traffic.values().forEach(clients -> closers.push(clients::close));
        traffic.clear();
        closeRest();
    }

    private void closeRest() {
        if (!closers.isEmpty()) {
            try {
                closers.pop().run();
            } finally {
                closeRest();
            }
        }
    }

    /** Call it before a node loses power: requests may be relayed by it. */
    void leave(NodeSpec node) {
        relay.leave(cluster, node);
    }
}
