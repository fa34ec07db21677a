package io.nonet.trial.internal.traffic;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.relay.Dialer;
import io.nonet.jobs.internal.relay.Forwarder;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.jobs.internal.running.LoopingSender;
import io.nonet.jobs.internal.running.Sender;
import io.nonet.junit.Story;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.RecordRequests;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import io.nonet.trial.internal.store.Ledger;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Nonet's test clients, which send requests to the jobs' services for as long as a trial lasts. It also opens the local ports by which the
 * user's check reaches these services.
 */
public final class Clients implements AutoCloseable {
    private static final int PER_PROBE = 4;
    private static final int MOST_FOR_DISTANCE = 4;

    /** Between an answer and a client's next request: four clients send some ninety requests a second. */
    private static final Duration PAUSE = Duration.ofMillis(40);
    /** So many probes get that rate; more share it. Two cores would otherwise answer late through no fault of the job. */
    private static final int AT_FULL_RATE = 2;
    /** A TLS handshake costs as much as some plain requests, and databases block a host that often connects without a word. */
    private static final int SLOWER = 4;

    /** Each costs a login, and PostgreSQL a process. */
    private static final int WRITERS = 2;
    /** The round trips of one write, with its connection and its login. */
    private static final int TRIPS_OF_A_WRITE = 10;

    /** The time allowed for the first answer to a request of the user's. */
    private static final Duration LONGEST_ANSWER = Duration.ofMinutes(1);
    /** Consul checks a proxy every 10 s, and then tells the others. */
    private static final Duration TO_CARRY = Duration.ofSeconds(30);

    private static final String WHERE_TO_LOOK =
            "The service that is called needs a sidecar or a terminating gateway. A sidecar passes calls to 127.0.0.1 at its service's port, or at local_service_port: check that the task listens there. A label with \"to\" stands for the port outside.";

    private final Cluster cluster;
    private final Provisioner provisioner;
    private final ClusterDirectory directory;
    private final Machines machines;
    private final TrialJobs jobs;
    private final Targets targets;
    private final Stores stores;
    private final Relay relay;
    private final Mesh mesh;
    private final Throttle throttle = new Throttle();
    private final Map<ServiceProbe, Target> atTheEdge = new HashMap<>();

    /** The services with a balancer's tags that are asked without it. */
    private final Set<String> pastTheBalancer = new TreeSet<>();

    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final Map<ServiceProbe, Sender> senders = new LinkedHashMap<>();
    private final Map<ServiceProbe, Supplier<Sender>> starts = new HashMap<>();
    private final Map<ServiceProbe, KeptClients> kept = new HashMap<>();
    private final Map<ServiceProbe, StoreService> withRecords = new LinkedHashMap<>();

    /** The worst reading of each of these in this round so far. */
    private final Map<ServiceProbe, Writes> readings = new HashMap<>();
    /** The probes of the services that are not slow, with the clients that could keep a connection. */
    private final Map<ServiceProbe, KeptClients.Connector> connectors = new LinkedHashMap<>();

    private Optional<EdgeBalancer> edge = Optional.empty();
    private volatile boolean isGraceful;

    /** @param disturbed the nodes that the current disturbance aims at, each with the moment of its latest hit */
    public Clients(
            Cluster cluster,
            Provisioner provisioner,
            ClusterDirectory directory,
            Machines machines,
            TrialJobs jobs,
            Map<String, Long> disturbed) {
        this.cluster = cluster;
        this.provisioner = provisioner;
        this.directory = directory;
        this.machines = machines;
        this.jobs = jobs;
        this.mesh = new Mesh(cluster, machines, jobs);
        this.targets = new Targets(cluster, machines, jobs, disturbed, closers::push);
        this.relay = new Story(cluster.timeline())
                .await(
                        "wait until Nonet can reach the cluster's network",
                        Polling.SOON,
                        () -> Relay.start(cluster, machines));
        closers.push(relay::close);
        this.stores = new Stores(cluster, machines, jobs, targets, this::dialer);
        closers.push(stores::close);
    }

    /**
     * Starts the clients of these probes.
     *
     * @param given the user's limit for a request; without one a slow service gets as long as it needs
     * @return the limit that all requests have
     */
    public Duration start(List<ServiceProbe> probes, Optional<Duration> given) {
        Timeline timeline = cluster.timeline();
        Duration usual = given.orElse(Limits.DEFAULT.requestTimeout());
        Map<ServiceProbe, RequestPace> paces = new HashMap<>();
        probes.forEach(probe -> pace(probe, probe.isChosen() ? given.orElse(LONGEST_ANSWER) : usual)
                .ifPresent(pace -> paces.put(probe, pace)));
        Duration timeout = given.or(
                        () -> paces.values().stream().map(RequestPace::timeout).max(Comparator.naturalOrder()))
                .orElse(usual);
        Duration pause =
                PAUSE.multipliedBy(Math.max(AT_FULL_RATE, probes.size())).dividedBy(AT_FULL_RATE);
        for (ServiceProbe probe : probes) {
            RequestPace pace = paces.get(probe);
            ProbeClient client = client(probe, timeout);
            if (pace != null) {
                senders.put(probe, new PacedSender(probe.service(), client, listed(probe), pace, timeline));
                continue;
            }
            Duration own = probe.speaksHttp() && !probe.call().tls() && !probe.hasSidecar()
                    ? pause
                    : pause.multipliedBy(SLOWER);
            starts.put(
                    probe,
                    () -> new LoopingSender(
                            probe.service(),
                            Collections.nCopies(PER_PROBE * moreClients(probe, own), throttle.apply(client, own)),
                            own,
                            timeline));
            resume(probe);
            if (probe.isRequest() && probe.through().isEmpty()) {
                connectors.put(probe, client);
            }
        }
        return timeout;
    }

    /** The part of a request's time that is the way to a distant cluster: to connect, for TLS, and to ask. */
    private Duration travel(ServiceProbe probe) {
        return machines.longestRoundTrip()
                .multipliedBy(2L + (probe.call().tls() ? 1 : 0) + (probe.hasSidecar() ? 1 : 0));
    }

    /** The factor by which more clients make up for the requests that each does not send while it waits for a distant cluster. */
    private int moreClients(ServiceProbe probe, Duration pause) {
        return (int) Math.min(MOST_FOR_DISTANCE, 1 + travel(probe).dividedBy(pause));
    }

    private void resume(ServiceProbe probe) {
        senders.put(probe, requireNonNull(starts.get(probe)).get());
    }

    /** Empty unless the service is slow. */
    private Optional<RequestPace> pace(ServiceProbe probe, Duration limit) {
        if (!probe.isRequest()) {
            return Optional.empty();
        }
        Timeline timeline = cluster.timeline();
        AtomicReference<Optional<RequestPace>> pace = new AtomicReference<>(Optional.empty());
        // A service without a check may not listen yet. Whatever else is wrong shows before the first disturbance.
        new Waits(timeline)
                .until(
                        "Nonet knows how fast service " + probe.service() + " answers",
                        probe.isChosen() ? TO_CARRY : Duration.ZERO,
                        () -> {
                            Optional<Target> target =
                                    listed(probe).get().stream().findFirst();
                            Function<Duration, Answered> ask =
                                    timeout -> client(probe, timeout).request(target, timeline.nanos());
                            Answered first = ask.apply(limit);
                            pace.set(RequestPace.measure(first, travel(probe), ask));
                            return first.error()
                                    .filter(error -> error.equals(Requests.NO_INSTANCE) || error.equals(Relay.CLOSED));
                        });
        return requireNonNull(pace.get());
    }

    /** Writes numbered records to those of the services that are databases or brokers, in place of what their checks ask. */
    public void startWrites(Duration timeout) {
        List<ServiceProbe> sent = probes();
        List<ServiceProbe> connections =
                sent.stream().filter(probe -> !probe.isRequest()).toList();
        // MySQL blocks a host after a hundred connections without a login.
        connections.forEach(this::stop);
        stores.find(sent, timeout.plus(machines.longestRoundTrip().multipliedBy(TRIPS_OF_A_WRITE)));
        connections.stream().filter(probe -> !stores.found.containsKey(probe)).forEach(this::resume);
        stores.refused.forEach((probe, why) -> Notes.incident(
                cluster.timeline(),
                "Service " + probe.service() + " gets no writes, and is asked as before: " + why + "."));
        stores.found.forEach((asked, store) -> {
            // The check of a member also fails in an election, which its callers expect.
            if (asked.isRequest() && !asked.isChosen() && jobs.instances(asked.service()) > 1) {
                stop(asked);
            }
            start(store, WRITERS);
            store.writer
                    .filter(client -> !client.hasOneWriter())
                    .ifPresent(client -> connectors.put(store.probe, client));
        });
    }

    /**
     * Writes numbered records to a service by the user's requests, beside what else it gets.
     *
     * @param asked a probe of that service
     * @throws InconclusiveException if the first record cannot be written and read
     */
    public void startRecords(ServiceProbe asked, RecordRequests requests, Duration timeout) {
        stores.refused.keySet().removeIf(probe -> probe.service().equals(asked.service()));
        Supplier<List<Target>> listed = stores.listed(asked);
        ServiceProbe.Call call = asked.call().replacedBy(requests.write());
        HttpRecords records = new HttpRecords(
                requests,
                call,
                new ProbeClient(
                        call, dialer(asked), Optional::empty, timeout.plus(travel(asked)), cluster.timeline()::nanos));
        new Waits(cluster.timeline())
                .until("service " + asked.service() + " has a first record", TO_CARRY, () -> {
                    List<String> errors = new ArrayList<>();
                    // Only one of them may take writes.
                    for (Target target : listed.get().stream()
                            .sorted(Comparator.comparing(Target::toString))
                            .toList()) {
                        try {
                            records.open(target.socketAddress());
                            return Optional.empty();
                        } catch (IOException e) {
                            errors.add(String.valueOf(e.getMessage()));
                        }
                    }
                    return Optional.of(errors.isEmpty() ? Requests.NO_INSTANCE : errors.get(0));
                })
                .ifPresent(why -> {
                    throw new InconclusiveException("Your records fail before any disturbance. Service "
                            + asked.service() + ", " + requests + ": " + why + ".");
                });
        Ledger ledger = new Ledger(records);
        WriteClient writer = new WriteClient(ledger, Target::socketAddress, listed, cluster.timeline()::nanos);
        // Each record costs a read at each instance after each disturbance.
        start(
                new StoreService(
                        asked.writingOverHttp(), "", ledger, Optional.of(writer), Target::socketAddress, listed),
                1);
    }

    private void start(StoreService store, int clients) {
        Timeline timeline = cluster.timeline();
        withRecords.put(store.probe, store);
        senders.put(
                store.probe,
                new LoopingSender(
                        store.probe.service(),
                        Collections.nCopies(clients, store.client(timeline::nanos)),
                        PAUSE.multipliedBy(SLOWER),
                        timeline));
    }

    /** The member of a group that takes the writes of its peers now; empty if there is none, or Nonet cannot tell. */
    public Optional<Leader> leaderIn(Group group) {
        return group.count() > 1 ? stores.leaderIn(group) : Optional.empty();
    }

    /** Keeps a connection open to each instance of the services that allow it. */
    public void keepConnections() {
        connectors.forEach((probe, connector) -> {
            StoreService store = withRecords.get(probe);
            Supplier<List<Target>> listed = store == null ? listed(probe) : store.listed;
            if (listed.get().stream().limit(1).anyMatch(target -> KeptClients.canKeep(connector, target))) {
                kept.put(
                        probe,
                        new KeptClients(connector, listed, jobs.instances(probe.service()), cluster.timeline()::nanos));
            }
        });
    }

    /** The requests of each probe that began since this moment of the timeline. */
    public List<Requests> requestsSince(long nanos) {
        return requests(nanos, request -> request.startNanos() >= nanos);
    }

    private List<Requests> requests(long from, Predicate<Answered> which) {
        List<Requests> all = new ArrayList<>();
        senders.forEach((probe, sender) -> {
            long to = sender.answeredUntil();
            all.add(Requests.of(probe, sender.requests().stream().filter(which), from, to));
        });
        return all;
    }

    /**
     * What the clients have seen in a round, also with the requests that were under way when it began. Reads all records back.
     *
     * @param failing how the requests of some probes still fail
     */
    public List<Traffic> record(long begin, Map<ServiceProbe, String> failing) {
        return requests(begin, request -> Requests.end(request) >= begin).stream()
                .map(some -> {
                    ServiceProbe probe = some.probe();
                    return new Traffic(
                            some,
                            Optional.ofNullable(failing.get(probe)),
                            Optional.ofNullable(kept.get(probe))
                                    .map(own -> own.since(begin))
                                    .orElse(List.of()),
                            Optional.ofNullable(withRecords.get(probe))
                                    .map(store -> readBack(store, !failing.containsKey(probe)))
                                    .map(last -> readings.merge(probe, last, Writes::worse)),
                            Optional.ofNullable(stores.refused.get(probe)),
                            senders.get(probe) instanceof PacedSender);
                })
                .toList();
    }

    /** Reads the records back in the middle of a round, if any have copies. What is missing now counts at its end. */
    public void compareCopies() {
        if (withRecords.values().stream().anyMatch(StoreService::hasCopies)) {
            withRecords.forEach((probe, store) -> readings.merge(probe, readBack(store, true), Writes::worse));
        }
    }

    /** The worst reading of each service's records in this round so far. */
    public Map<ServiceProbe, Writes> readings() {
        return Map.copyOf(readings);
    }

    /** Call it when a round begins. */
    public void forgetReadings() {
        readings.clear();
    }

    private Writes readBack(StoreService store, boolean hopeful) {
        return store.readBack(cluster.timeline(), jobs.instances(store.probe.service()), hopeful);
    }

    /** Call it when the jobs were started anew, and so owe nobody their records. */
    public void forgetWrites() {
        withRecords.values().forEach(store -> store.ledger.forget());
    }

    /** How long a sound service in the cluster takes for a little work, if it answers. The clients send less while that is long. */
    public Optional<Relay.Work> control() {
        Optional<Relay.Work> work = relay.work();
        work.ifPresent(throttle::saw);
        return work;
    }

    /** Begins a round, and sets how often the clients ask in it. */
    public void prepareFor(Impact impact) {
        isGraceful = impact.kind() == Kind.GRACEFUL;
        throttle.setFullRate(isGraceful || impact.has(DisturbanceEffect.MAKES_UP_VALUES));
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
                                ? targets.nomadOf(probe.service()).services().tags(probe.service())
                                : cluster.consul().catalog().service(probe.service()).stream()
                                        .flatMap(one -> one.serviceTags().stream())
                                        .distinct()
                                        .toList()));
        Set<String> namespaces = jobs.all.stream()
                .filter(job -> job.model.lastingServices().stream().anyMatch(ServiceBlock::isInNomad))
                .map(job -> job.spec().namespace())
                .collect(Collectors.toSet());
        EdgeBalancer edge = new Story(cluster.timeline())
                .step(
                        "start " + balancer.label(),
                        () -> new EdgeBalancer(cluster, provisioner, directory, machines, balancer, tags, namespaces));
        closers.push(edge::close);
        this.edge = Optional.of(edge);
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
        why.forEach(words -> Notes.incident(cluster.timeline(), words + " Nonet asks that service directly."));
        probes.stream()
                .filter(probe -> !routed.containsKey(probe) && EdgeBalancer.isTagged(balancer, probe))
                .forEach(probe -> pastTheBalancer.add(probe.service()));
        return probes.stream().map(probe -> routed.getOrDefault(probe, probe)).toList();
    }

    /**
     * The probes, with a request in place of mere connections for each service that speaks HTTP by its tags, and answers it.
     *
     * @param hasCheck whether the user's check shows that the jobs work, whatever they answer here
     */
    public List<ServiceProbe> withTaggedRequests(List<ServiceProbe> probes, Duration timeout, boolean hasCheck) {
        Map<ServiceProbe, ServiceProbe> tagged = new LinkedHashMap<>();
        probes.forEach(probe -> TaggedRequest.inPlaceOf(probe).ifPresent(request -> tagged.put(probe, request)));
        if (tagged.isEmpty()) {
            return probes;
        }
        awaitFirstAnswers("the services with tags for HTTP answer", List.copyOf(tagged.values()), timeout)
                .forEach((request, error) -> {
                    tagged.values().remove(request);
                    Notes.add(
                            cluster.timeline(),
                            hasCheck ? NoteType.NOT_COVERED : NoteType.UNANSWERED_SERVICE,
                            "Service " + request.service() + " has tags for HTTP, but GET "
                                    + request.call().path() + " failed: " + error
                                    + ". Give it a --request that succeeds.");
                });
        tagged.replaceAll((probe, guess) -> {
            ServiceProbe strict = guess.withoutExcuse();
            return client(strict, timeout)
                            .request(cluster.timeline().nanos())
                            .error()
                            .isEmpty()
                    ? strict
                    : guess;
        });
        return probes.stream().map(probe -> tagged.getOrDefault(probe, probe)).toList();
    }

    /** How many requests each address and port has got so far, from the clients or through the balancer. */
    public Map<String, Long> requestsByAddress() {
        return Stream.concat(
                        senders.values().stream()
                                .flatMap(sender -> sender.requests().stream())
                                .map(request -> request.target()
                                        .substring(request.target().indexOf(' ') + 1)),
                        edge.stream().flatMap(EdgeBalancer::forwarded))
                .collect(Collectors.groupingBy(address -> address, Collectors.counting()));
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
        boolean stopsTooSoon = jobs.groupsOfAllVersions().stream()
                .anyMatch(group -> group.services().stream()
                        .anyMatch(own -> own.name().equals(probe.service()) && group.stopsTooSoon(own)));
        ProbeClient client = new ProbeClient(
                probe.call(),
                dialer(probe),
                Targets.inTurn(
                        new StaleAddresses(listed(probe), () -> isGraceful && stopsTooSoon, cluster.timeline()::nanos)),
                timeout.plus(travel(probe)),
                cluster.timeline()::nanos);
        probe.through().ifPresent(client::behind);
        // An answer may have a secret in any encoding, or one that an engine has made.
        return cluster.topology().vault() ? client.withoutBodies() : client;
    }

    private Supplier<List<Target>> listed(ServiceProbe probe) {
        Target balancer = atTheEdge.get(probe);
        return balancer != null
                ? () -> List.of(balancer)
                : targets.listed(probe, probe.call().port());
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
        mesh.notTried(Set.copyOf(inMesh)).forEach(text -> Notes.notCovered(cluster.timeline(), text));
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
                .forEach(
                        what -> Notes.notCovered(
                                cluster.timeline(),
                                "A sidecar took no " + what
                                        + ". Its own calls get through, and no job calls it, so Nonet asks its port directly."));
        return probes.stream()
                .map(probe -> dead.containsKey(probe) ? probe.direct() : probe)
                .toList();
    }

    /** Opens a port for each service that has one; returns them by the services' names. */
    public Map<String, InetSocketAddress> forward() {
        Map<String, InetSocketAddress> addresses = new TreeMap<>();
        List<ServiceProbe> others = ServiceProbe.ofChecks(jobs.all.stream()
                .flatMap(job -> jobs.otherVersion(job).stream())
                .flatMap(job -> job.groups.stream())
                .toList());
        for (ServiceProbe own : ServiceProbe.ofChecks(jobs.groups())) {
            ServiceProbe probe = own.alsoFor(others).orElse(own);
            ServiceProbe way = senders.keySet().stream()
                            .anyMatch(sent -> sent.isDirect()
                                    && sent.through().isEmpty()
                                    && sent.service().equals(probe.service()))
                    ? probe.direct()
                    : probe;
            Forwarder forwarder = new Forwarder(dialer(way), Targets.inTurn(targets.listed(way, "")));
            closers.push(forwarder::close);
            addresses.putIfAbsent(probe.service(), forwarder.address());
        }
        return addresses;
    }

    /** Returns the probes that are still sent. */
    public List<ServiceProbe> probes() {
        return List.copyOf(senders.keySet());
    }

    public void stop(ServiceProbe probe) {
        connectors.remove(probe);
        Optional.ofNullable(senders.remove(probe)).ifPresent(Sender::close);
    }

    /** Stops everything, even if something fails to stop. */
    @Override
    public void close() {
        senders.values().forEach(clients -> closers.push(clients::close));
        kept.values().forEach(clients -> closers.push(clients::close));
        senders.clear();
        kept.clear();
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
        relay.leave(machines, node);
    }

    public void restartRelay() {
        relay.restart(machines);
    }
}
