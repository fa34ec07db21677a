package io.nonet.trial.internal.observe;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.workload.RepeatedWork;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.junit.Story;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Watches for trouble that no disturbance has caused, as on a host that is overloaded. A job is not to blame for what fails then. */
public final class ClusterWatch implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(500);
    /** As long as a result allows for a busy machine. */
    private static final Duration LONGEST_STALL = Duration.ofSeconds(2);

    /** All that watch now. They share Nonet's process, so only the first measures that. */
    private static final Queue<ClusterWatch> OPEN = new ConcurrentLinkedQueue<>();

    private final Cluster cluster;
    private final HostLoad ofNonet = HostLoad.ofNonet();
    private final Predicate<String> isDisturbed;
    private final Set<String> readyClients;
    private final AtomicReference<Optional<String>> trouble = new AtomicReference<>(Optional.empty());
    private final RepeatedWork polling;
    private long lastTick;

    /** @param control does a little work on the cluster's host */
    public ClusterWatch(Cluster cluster, Predicate<String> isDisturbed, Supplier<Optional<Relay.Work>> control) {
        HostLoad ofCluster = HostLoad.ofCluster();
        this.cluster = cluster;
        this.isDisturbed = isDisturbed;
        this.readyClients = cluster.nomad().nodes().list().stream()
                .filter(NodeStub::isReady)
                .map(NodeStub::id)
                .collect(Collectors.toSet());
        this.lastTick = cluster.timeline().nanos();
        this.polling = RepeatedWork.start(
                PAUSE,
                List.of(
                        this::tick,
                        this::lookAtClients,
                        () -> control.get().flatMap(ofCluster::add).ifPresent(this::saw),
                        this::measureNonet));
        OPEN.add(this);
    }

    private void measureNonet() {
        if (equals(OPEN.peek())) {
            Relay.Work work = HostLoad.workHere(cluster.timeline());
            OPEN.forEach(watch -> watch.ofNonet.add(work).ifPresent(watch::saw));
        }
    }

    private void tick() {
        Duration stall = cluster.timeline().since(lastTick).minus(PAUSE);
        lastTick = cluster.timeline().nanos();
        if (stall.compareTo(LONGEST_STALL) > 0) {
            saw("this computer did not run Nonet for " + Phrases.seconds(stall));
        }
    }

    private void lookAtClients() {
        try {
            cluster.nomad().nodes().list().stream()
                    .filter(node -> readyClients.contains(node.id()) && !node.isReady())
                    .filter(node -> !isDisturbed.test(node.name()))
                    .forEach(node -> saw("Nomad gave up " + node.name() + ", which Nonet did not disturb"));
            if (!cluster.topology().hasConsul()) {
                return;
            }
            cluster.consul().health().service("nomad-client").stream()
                    .flatMap(instance -> instance.checks().stream())
                    .filter(check -> check.checkId().equals("serfHealth") && !check.isPassing())
                    .filter(check -> !isDisturbed.test(check.node()))
                    .forEach(check ->
                            saw("Consul reported " + check.node() + " as failed, which Nonet did not disturb"));
        } catch (ClientException e) {
            boolean isExpected = cluster.systems().stream()
                    .flatMap(system -> system.servers().stream())
                    .anyMatch(server -> isDisturbed.test(server.name()));
            if (!isExpected) {
                saw("a server that Nonet did not disturb did not answer (" + Story.reason(e) + ")");
            }
        }
    }

    private void saw(String words) {
        trouble.updateAndGet(earlier -> earlier.or(() -> Optional.of(words)));
    }

    /** The first trouble; empty if there was none. */
    public Optional<String> trouble() {
        return requireNonNull(trouble.get());
    }

    @Override
    public void close() {
        try {
            polling.close();
        } finally {
            OPEN.remove(this);
        }
    }
}
