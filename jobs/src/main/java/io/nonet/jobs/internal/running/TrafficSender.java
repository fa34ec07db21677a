package io.nonet.jobs.internal.running;

import static io.nonet.scenarios.workload.Polling.READY_AGAIN;
import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static java.util.Objects.requireNonNull;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.StalledConnectionError;
import io.nonet.jobs.internal.discovery.ConsulDiscovery;
import io.nonet.jobs.internal.discovery.Discovery;
import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.discovery.NomadDiscovery;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.jobs.internal.running.Sender.Client;
import io.nonet.jobs.internal.running.ServiceClient.Target;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.TrafficRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** Sends requests to a service's instances in the background, and keeps their answers. */
public final class TrafficSender implements ServiceTraffic {
    private static final int CLIENTS = 4;
    /** Pause between an answer and the next request: some ninety requests a second in all. */
    private static final Duration PAUSE = Duration.ofMillis(40);

    private final String service;
    private final Timeline timeline;
    /** Stops the relay, and the search for instances. */
    private final Runnable stopDiscovery;

    private final Sender sending;

    /** How many requests it takes until each instance has got one. */
    private final IntSupplier round;

    private volatile boolean isClosed;

    /** Present for the traffic of a {@code RunningJob}. */
    private Optional<SubmittedJob> job = Optional.empty();

    private Optional<ChangesUnderWay> changes = Optional.empty();

    /** What Nomad had not finished when the clients were stopped. */
    private volatile Optional<String> cutShort = Optional.empty();

    private TrafficSender(
            String service,
            Supplier<Optional<Target>> nextTarget,
            Optional<Relay> relay,
            TrafficRequest request,
            Timeline timeline,
            IntSupplier instances,
            Runnable stopDiscovery) {
        this.service = service;
        this.timeline = timeline;
        this.stopDiscovery = stopDiscovery;
        this.round = () -> Math.max(CLIENTS, instances.getAsInt());
        List<Client> clients = Stream.generate(() -> new ServiceClient(nextTarget, relay, ServiceClient.CALL_TIMEOUT))
                .limit(CLIENTS)
                .<Client>map(client -> new HttpClient(client, request, timeline))
                .toList();
        this.sending = new LoopingSender(service, clients, PAUSE, timeline);
    }

    private record HttpClient(ServiceClient client, TrafficRequest what, Timeline timeline) implements Client {
        @Override
        public Answered request(long startNanos) {
            return client.request(what, startNanos, timeline::nanos).shortenedIfFailed(timeline.redaction());
        }

        @Override
        public String operation() {
            return what.method().toLowerCase(Locale.ROOT);
        }
    }

    /** Sends requests to a service that it finds in Consul, with the path {@code /}. */
    public static TrafficSender discovering(Cluster cluster, Machines machines, String service) {
        return discovering(cluster, machines, service, "/");
    }

    /**
     * Clients that find the service's instances in Consul, and send requests to one after the other on the cluster's network.
     *
     * @param service the name in Consul; without a healthy instance the first requests fail
     * @param path the path to request, such as {@code /health}
     */
    public static TrafficSender discovering(Cluster cluster, Machines machines, String service, String path) {
        return discovering(cluster, machines, service, TrafficRequest.of("GET", path), Optional.empty());
    }

    static TrafficSender discovering(
            Cluster cluster, Machines machines, String service, TrafficRequest request, Optional<SubmittedJob> job) {
        cluster.timeline().keepSecret(request.secrets());
        ConsulDiscovery instances = ConsulDiscovery.follow(cluster.consul(), service, cluster.timeline());
        TrafficSender traffic = inTurns(
                cluster,
                machines,
                service,
                request,
                () -> instances.listed().stream()
                        .filter(request::mayGoTo)
                        .map(Instance::of)
                        .toList(),
                instances::close);
        traffic.job = job;
        traffic.changes = job.map(own -> new ChangesUnderWay(
                own,
                service,
                allocation -> instances.everHad(
                        listed -> Instance.of(listed).allocation().equals(allocation.id()))));
        return traffic;
    }

    /** Sends requests to a service with checks and the provider {@code nomad}. */
    public static TrafficSender discoveringInNomad(Cluster cluster, Machines machines, String service) {
        Discovery instances = new NomadDiscovery(cluster.nomad(), service, _ -> true);
        return inTurns(cluster, machines, service, TrafficRequest.GET, instances::now, instances::close);
    }

    /** Starts clients that ask one instance after the other, through a relay to the cluster's network. */
    private static TrafficSender inTurns(
            Cluster cluster,
            Machines machines,
            String service,
            TrafficRequest request,
            Supplier<List<Instance>> passing,
            Runnable stopLookups) {
        AtomicLong turn = new AtomicLong();
        Supplier<Optional<Target>> nextTarget = () -> {
            List<Instance> now = passing.get();
            return now.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Target.of(now.get((int) (turn.getAndIncrement() % now.size())), request.path()));
        };
        Relay relay;
        try {
            relay = Relay.start(cluster, machines);
        } catch (RuntimeException | Error e) {
            stopLookups.run();
            throw e;
        }
        return new TrafficSender(
                service,
                nextTarget,
                Optional.of(relay),
                request,
                cluster.timeline(),
                () -> passing.get().size(),
                () -> {
                    try (relay) {
                        stopLookups.run();
                    }
                });
    }

    /** Clients of a load balancer at this address of the host, such as {@code http://127.0.0.1:32768/}. */
    public static TrafficSender at(URI loadBalancer, String service, Timeline timeline) {
        Target target = new Target(loadBalancer.getAuthority(), loadBalancer.toString());
        return new TrafficSender(
                service, () -> Optional.of(target), Optional.empty(), TrafficRequest.GET, timeline, () -> 1, () -> {});
    }

    @Override
    public void awaitAnswers() {
        long begin = timeline.nanos();
        int needed = round.getAsInt();
        await(
                        "a request to each instance",
                        ServiceClient.CALL_TIMEOUT.multipliedBy(needed).plus(SOON))
                .until(() -> isClosed
                        || requests().stream()
                                        .filter(one -> one.startNanos() >= begin)
                                        .count()
                                >= needed);
        long now = timeline.nanos();
        await("answers to the requests that are under way", ServiceClient.CALL_TIMEOUT.plus(SOON))
                .until(() -> answeredUntil() >= now);
    }

    @Override
    public Optional<String> outageLongerThan(Duration limit) {
        Supplier<Optional<Outage>> tooLong = () -> Outage.in(requests()).stream()
                .max(Comparator.comparing(Outage::length))
                .filter(longest -> longest.length().compareTo(limit) > 0);
        AtomicReference<Optional<String>> unfinished = new AtomicReference<>(Optional.empty());
        Duration patience =
                changes.map(ChangesUnderWay::limit).orElse(READY_AGAIN).plus(limit);
        try {
            await("the end of what may cause an outage", patience)
                    .pollInSameThread()
                    .until(() -> {
                        if (isClosed || tooLong.get().isPresent()) {
                            return true;
                        }
                        unfinished.set(changes.flatMap(ChangesUnderWay::underWay));
                        if (requireNonNull(unfinished.get()).isPresent()) {
                            return false;
                        }
                        awaitAnswers();
                        return Outage.in(requests()).stream()
                                .allMatch(outage -> answeredUntil() > outage.end() + Outage.BREAK);
                    });
        } catch (ConditionTimeoutException e) {
            throw requireNonNull(unfinished.get())
                    .map(change -> new ConditionTimeoutException("The traffic to " + service
                            + " proves nothing yet: after " + patience.toSeconds() + " s, " + change))
                    .orElse(e);
        }
        List<Answered> all = requests();
        Predicate<Outage> lasts = outage -> !outage.isFollowedBy(round.getAsInt(), all);
        Optional<Outage> found = tooLong.get()
                .or(() ->
                        Outage.in(all).stream().filter(lasts.and(_ -> isClosed)).findFirst());
        if (found.isPresent()
                && failures().stream().allMatch(request -> request.error().equals(Optional.of(Relay.FAILED)))) {
            throw new StalledConnectionError(
                    "So the traffic to " + service + " proves nothing.", new IOException(Relay.FAILED));
        }
        if (found.isEmpty() && cutShort.isPresent()) {
            throw new IllegalStateException("The traffic to " + service + " was closed too early to prove anything: "
                    + cutShort.get() + ". Assert before you close it, or call awaitHealthy() first.");
        }
        return found.map(outage -> new OutageWords(service, job, timeline).of(outage, lasts.test(outage), all));
    }

    @Override
    public long answeredUntil() {
        return sending.answeredUntil();
    }

    @Override
    public List<Answered> requests() {
        return sending.requests();
    }

    @Override
    public List<Answered> failures() {
        return requests().stream().filter(Answered::isFailure).toList();
    }

    /**
     * A percentile of the latency, by the nearest rank.
     *
     * @param share above 0, at most 1
     * @throws IndexOutOfBoundsException if there was no request
     */
    public static Duration latency(List<Answered> requests, double share) {
        List<Duration> sorted =
                requests.stream().map(Answered::latency).sorted().toList();
        return sorted.get((int) Math.ceil(share * sorted.size()) - 1);
    }

    @Override
    public long answersSince(long nanos) {
        return requests().stream()
                .filter(answer -> !answer.isFailure() && answer.startNanos() > nanos)
                .count();
    }

    @Override
    public long answersSince(long nanos, String beginning) {
        return requests().stream()
                .filter(answer -> !answer.isFailure()
                        && answer.startNanos() > nanos
                        && answer.body().startsWith(beginning))
                .count();
    }

    @Override
    public void close() {
        try (sending) {
            if (!isClosed && !Thread.currentThread().isInterrupted()) {
                cutShort = changes.flatMap(ChangesUnderWay::underWay);
            }
        } catch (ClientException | MachineException | EnvironmentUnusableException e) {
            cutShort = Optional.of("Nomad did not tell whether a change was under way (" + e.getMessage() + ")");
        } finally {
            isClosed = true;
            stopDiscovery.run();
        }
    }

    @Override
    public String service() {
        return service;
    }

    @Override
    public double perSecond() {
        List<Answered> all = requests();
        long begin = all.stream().mapToLong(Answered::startNanos).min().orElse(0);
        long end = all.stream().mapToLong(Answered::endNanos).max().orElse(0);
        return end == begin ? 0 : all.size() / ((end - begin) / 1e9);
    }
}
