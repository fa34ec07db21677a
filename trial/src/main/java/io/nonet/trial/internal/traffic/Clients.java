package io.nonet.trial.internal.traffic;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.relay.Dialer;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.junit.Story;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.ServiceProbe.Call;
import io.nonet.trial.internal.traffic.Discovery.Instance;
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
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The clients that send requests to the jobs' services for as long as a trial lasts, and the ports by which a check reaches these. */
public final class Clients implements AutoCloseable {
    private static final int PER_PROBE = 4;
    /** Between an answer and a client's next request: four clients send some ninety requests a second. */
    private static final Duration PAUSE = Duration.ofMillis(40);
    /** So many probes get that rate; more share it. Two cores would otherwise answer late through no fault of the job. */
    private static final int AT_FULL_RATE = 2;
    /** A TLS handshake costs as much as some plain requests, and databases block a host that often connects without a word. */
    private static final int SLOWER = 4;

    /** Consul checks a proxy every 10 s, and then tells the others. */
    private static final Duration TO_CARRY = Duration.ofSeconds(30);

    private static final String WHERE_TO_LOOK =
            "The service that is called needs a sidecar or a terminating gateway. A sidecar passes calls to 127.0.0.1 at its service's port, or at local_service_port: check that the task listens there. A label with \"to\" stands for the port outside.";

    private final Cluster cluster;
    private final TrialJobs jobs;
    private final Predicate<String> isDisturbed;
    private final Relay relay;
    private final Mesh mesh;
    private final Map<ServiceProbe, Target> atTheEdge = new HashMap<>();
    private final Set<String> nodeAddresses;
    /** The services that have other addresses. */
    private final Set<String> elsewhere = ConcurrentHashMap.newKeySet();

    /** The services with a balancer's tags that are asked without it. */
    private final Set<String> pastTheBalancer = new TreeSet<>();

    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final Map<Lookup, Discovery> discoveries = new HashMap<>();
    private final Map<ServiceProbe, ServiceTraffic> traffic = new LinkedHashMap<>();
    /** By allocation and label. */
    private final Map<String, Map<String, Integer>> ports = new ConcurrentHashMap<>();

    /** @param isDisturbed whether a disturbance aims at the node of this name */
    public Clients(Cluster cluster, TrialJobs jobs, Predicate<String> isDisturbed) {
        this.cluster = cluster;
        this.jobs = jobs;
        this.mesh = new Mesh(cluster, jobs);
        this.isDisturbed = isDisturbed;
        this.nodeAddresses = cluster.machines().stream().map(Machine::address).collect(Collectors.toSet());
        this.relay = new Story(cluster.timeline())
                .await("wait until Nonet can reach the cluster's network", Polling.SOON, () -> Relay.start(cluster));
        closers.push(relay::close);
    }

    public void start(List<ServiceProbe> probes, Duration timeout) {
        Timeline timeline = cluster.timeline();
        Duration pause =
                PAUSE.multipliedBy(Math.max(AT_FULL_RATE, probes.size())).dividedBy(AT_FULL_RATE);
        for (ServiceProbe probe : probes) {
            Call call = probe.call();
            ProbeClient client = client(probe, timeout);
            Duration own =
                    probe.speaksHttp() && !call.tls() && !probe.hasSidecar() ? pause : pause.multipliedBy(SLOWER);
            traffic.put(
                    probe, ServiceTraffic.of(probe.service(), Collections.nCopies(PER_PROBE, client), own, timeline));
        }
    }

    /**
     * Starts a load balancer. Returns the probes, of which those go through it whose services have its tags, and answer there.
     *
     * @throws InconclusiveException if none does
     */
    public List<ServiceProbe> through(Balancer balancer, List<ServiceProbe> probes, Duration timeout) {
        Map<ServiceProbe, List<String>> tags = new LinkedHashMap<>();
        Stream.concat(probes.stream(), ServiceProbe.ofChecks(jobs.groups()).stream())
                .forEach(probe -> tags.put(
                        probe,
                        probe.lookup().inNomad()
                                ? nomadOf(probe.service()).services().tags(probe.service())
                                : cluster.consul().catalog().service(probe.service()).stream()
                                        .flatMap(one -> one.serviceTags().stream())
                                        .distinct()
                                        .toList()));
        Set<String> namespaces = jobs.all.stream()
                .filter(job -> job.model.lastingServices().stream().anyMatch(ServiceBlock::isInNomad))
                .map(job -> job.spec().namespace())
                .collect(Collectors.toSet());
        Edge edge = new Story(cluster.timeline())
                .step("start " + balancer.label(), () -> new Edge(cluster, balancer, tags, namespaces));
        closers.push(edge::close);
        Map<ServiceProbe, ServiceProbe> routed = new LinkedHashMap<>();
        probes.forEach(probe -> edge.inFront(probe).ifPresent(inFront -> routed.put(probe, inFront)));
        routed.values().forEach(probe -> atTheEdge.put(probe, edge.target(probe)));
        // The user's own request must succeed as it is, which the first disturbance demands.
        Map<ServiceProbe, String> closed = awaitFirstAnswers(
                balancer.label() + " passes requests on",
                routed.values().stream().filter(probe -> !probe.isChosen()).toList(),
                timeout);
        List<String> why = closed.entrySet().stream()
                .map(one -> one.getKey() + " never succeeded: " + one.getValue() + ".")
                .toList();
        routed.values().removeAll(closed.keySet());
        if (routed.isEmpty()) {
            throw new InconclusiveException(String.join("\n", why) + (why.isEmpty() ? "" : "\n")
                    + "No request goes through " + balancer.label()
                    + ". Name one that needs no login with --request, or leave out --through.");
        }
        why.forEach(words -> new Story(cluster.timeline()).warn(words + " Nonet asks that service directly."));
        probes.stream()
                .filter(probe -> !routed.containsKey(probe) && Edge.isTagged(balancer, probe))
                .forEach(probe -> pastTheBalancer.add(probe.service()));
        return probes.stream().map(probe -> routed.getOrDefault(probe, probe)).toList();
    }

    /** The services whose tags have a route in the balancer, and whose requests do not take it. */
    public Set<String> pastTheBalancer() {
        return Collections.unmodifiableSet(pastTheBalancer);
    }

    /** How often Nonet's own way into the cluster has failed a request or a connection of the check. */
    public long relayFailures() {
        return relay.failures();
    }

    /** Waits until a request of each probe has succeeded. Returns the last error of the others. */
    private Map<ServiceProbe, String> awaitFirstAnswers(String what, List<ServiceProbe> probes, Duration timeout) {
        Map<ServiceProbe, ProbeClient> open = new LinkedHashMap<>();
        probes.forEach(probe -> open.put(probe, client(probe, timeout)));
        Map<ServiceProbe, String> errors = new LinkedHashMap<>();
        new Waits(cluster.timeline()).until(what, TO_CARRY, () -> {
            errors.clear();
            open.forEach((probe, client) ->
                    client.request(cluster.timeline().nanos()).error().ifPresent(error -> errors.put(probe, error)));
            open.keySet().retainAll(errors.keySet());
            return errors.entrySet().stream().findFirst().map(one -> one.getKey() + ": " + one.getValue());
        });
        return errors;
    }

    private ProbeClient client(ServiceProbe probe, Duration timeout) {
        Optional<Target> edge = Optional.ofNullable(atTheEdge.get(probe));
        ProbeClient client = new ProbeClient(
                probe.call(),
                dialer(probe),
                edge.isPresent() ? () -> edge : inTurn(probe, probe.call().port()),
                timeout,
                cluster.timeline()::nanos);
        probe.through().ifPresent(client::behind);
        // An answer may have a secret in any encoding, or one that an engine has made.
        return cluster.topology().vault() ? client.withoutBodies() : client;
    }

    private Dialer dialer(ServiceProbe probe) {
        return probe.isDirect()
                ? relay
                : mesh.dialer(relay, probe.registrations().get(0));
    }

    /**
     * Waits until a request has gone through each sidecar and terminating gateway that these probes are for, and through each upstream.
     * Nomad calls a job healthy whose proxies carry nothing.
     *
     * @return the probes; direct ones for services that only call through the mesh, and take no calls from it
     * @throws InconclusiveException if one has not
     */
    public List<ServiceProbe> awaitMesh(List<ServiceProbe> probes, Waits waits, Duration timeout) {
        List<ServiceProbe> inMesh = probes.stream()
                .filter(probe -> mesh.behind(probe.registrations().get(0)).isPresent()
                        && jobs.groups().stream()
                                .anyMatch(group ->
                                        probe.reaches(group) && !jobs.of(group).isBatch()))
                .toList();
        Story story = new Story(cluster.timeline());
        mesh.notTried(Set.copyOf(inMesh)).forEach(story::warn);
        Map<ServiceProbe, String> dead = awaitFirstAnswers("the mesh carries Nonet's requests", inMesh, timeout);
        dead.replaceAll(
                (probe, error) -> "request to service " + probe.service() + " (" + probe.call() + "): " + error);
        dead.entrySet().stream()
                .filter(one -> !mesh.onlyCalls(one.getKey().service()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> waits.until("the mesh carries the jobs' calls", TO_CARRY, mesh::firstDeadUpstream))
                .ifPresent(what -> {
                    List<String> denied = mesh.denied();
                    throw new InconclusiveException("The mesh carried no " + what + ".\n"
                            + (denied.isEmpty() ? WHERE_TO_LOOK : String.join("\n", denied)));
                });
        dead.values()
                .forEach(what -> story.warn("A sidecar took no " + what
                        + ". Its own calls get through, and no job calls it, so Nonet asks its port directly."));
        return probes.stream()
                .map(probe -> dead.containsKey(probe) ? probe.direct() : probe)
                .toList();
    }

    /** Opens a port for each service that has one; returns them by the services' names. */
    public Map<String, InetSocketAddress> forward() {
        Map<String, InetSocketAddress> addresses = new TreeMap<>();
        for (ServiceProbe probe : ServiceProbe.ofChecks(jobs.groups())) {
            ServiceProbe way = traffic.keySet().stream()
                            .anyMatch(sent -> sent.isDirect()
                                    && sent.through().isEmpty()
                                    && sent.service().equals(probe.service()))
                    ? probe.direct()
                    : probe;
            Forwarder forwarder = new Forwarder(dialer(way), inTurn(way, ""));
            closers.push(forwarder::close);
            addresses.putIfAbsent(probe.service(), forwarder.address());
        }
        return addresses;
    }

    /** The clients of each probe that is still sent. */
    public Map<ServiceProbe, ServiceTraffic> traffic() {
        return Collections.unmodifiableMap(traffic);
    }

    public void stop(ServiceProbe probe) {
        Optional.ofNullable(traffic.remove(probe)).ifPresent(ServiceTraffic::close);
    }

    /** @param port a label or a number; empty for the service's own */
    private Supplier<Optional<Target>> inTurn(ServiceProbe probe, String port) {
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
    private boolean isOnANode(ServiceProbe probe, Instance instance) {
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
        List<ServiceBlock> checked = jobs.groups().stream()
                .flatMap(group -> group.services().stream())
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
    public void leave(NodeSpec node) {
        relay.leave(cluster, node);
    }

    public void restartRelay() {
        relay.restart(cluster);
    }
}
