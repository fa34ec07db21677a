package io.nonet.trial.internal.observe;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.junit.internal.FailureWords;
import io.nonet.topology.internal.ConsulNames;
import io.nonet.trial.internal.jobs.ClusterTimers;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Trouble;
import io.nonet.trial.internal.round.Troubles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Watches the cluster for trouble that no disturbance has caused, such as an overloaded host, and records when it happened. Jobs are not
 * blamed for failures in that time.
 */
public final class ClusterWatch implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(500);
    /** As long as a result allows for a busy machine. */
    private static final Duration LONGEST_STALL = Duration.ofSeconds(2);

    /** Until the next ping to a machine is sent, and is late. */
    private static final Duration TO_NOTICE_A_STALL = Duration.ofSeconds(1);

    /** All that watch now. They share Nonet's process, so only the first measures that. */
    private static final Queue<ClusterWatch> OPEN = new ConcurrentLinkedQueue<>();

    private final Cluster cluster;
    private final Machines machines;
    private final AgentSystems systems;
    private final ClusterTimers timers;
    private final HostLoad ofNonet = HostLoad.ofNonet();
    private final Predicate<String> isDisturbed;
    private final Set<String> readyClients;
    private final List<Trouble> seen = new ArrayList<>();
    private final LongSupplier relayFailures;
    private final long begin;
    private final RepeatedWork polling;
    private long lastTick;
    private long knownFailures;
    private Duration knownStalls;

    /**
     * Begins to watch.
     *
     * @param control does a little work on the cluster's host
     * @param relayFailures how often the relay has not answered so far
     */
    public ClusterWatch(
            Cluster cluster,
            Machines machines,
            AgentSystems systems,
            ClusterTimers timers,
            Predicate<String> isDisturbed,
            Supplier<Optional<Relay.Work>> control,
            LongSupplier relayFailures) {
        HostLoad ofCluster = HostLoad.ofCluster();
        this.cluster = cluster;
        this.machines = machines;
        this.systems = systems;
        this.timers = timers;
        this.isDisturbed = isDisturbed;
        this.readyClients = cluster.nomad().nodes().list().stream()
                .filter(NodeStub::isReady)
                .map(NodeStub::id)
                .collect(Collectors.toSet());
        this.relayFailures = relayFailures;
        this.knownFailures = relayFailures.getAsLong();
        this.knownStalls = machines.totalTimeStalled();
        this.begin = now();
        this.lastTick = begin;
        this.polling = RepeatedWork.start(
                PAUSE,
                List.of(
                        this::tick,
                        this::lookAtClients,
                        () -> control.get()
                                .flatMap(work -> ofCluster.add(work, now()))
                                .ifPresent(this::saw),
                        this::measureNonet));
        OPEN.add(this);
    }

    private void measureNonet() {
        if (equals(OPEN.peek())) {
            Relay.Work work = HostLoad.workHere(cluster.timeline());
            OPEN.forEach(watch -> watch.ofNonet.add(work, watch.now()).ifPresent(watch::saw));
        }
    }

    private synchronized void tick() {
        Duration sinceLast = cluster.timeline().since(lastTick);
        lastTick = now();
        if (sinceLast.minus(PAUSE).compareTo(LONGEST_STALL) > 0) {
            saw("this host did not run Nonet for " + Phrases.seconds(sinceLast.minus(PAUSE)), sinceLast, false);
        }
        Duration stalls = machines.totalTimeStalled();
        if (stalls.compareTo(knownStalls) > 0) {
            saw(
                    "this host's connection to the cluster was interrupted",
                    sinceLast.plus(TO_NOTICE_A_STALL).plus(machines.longestRoundTrip()),
                    false);
        }
        knownStalls = stalls;
        long failures = relayFailures.getAsLong();
        if (failures > knownFailures) {
            knownFailures = failures;
            saw(Relay.FAILED, sinceLast, false);
        }
    }

    private void lookAtClients() {
        long asked = now();
        try {
            cluster.nomad().nodes().list().stream()
                    .filter(node -> readyClients.contains(node.id()) && !node.isReady())
                    .filter(node -> !isDisturbed.test(node.name()))
                    .forEach(node -> saw(
                            "Nomad gave up " + node.name() + ", which Nonet did not disturb",
                            timers.servers().clientGivenUp(),
                            true));
            if (!cluster.topology().hasConsul()) {
                return;
            }
            cluster.consul().health().service("nomad-client").stream()
                    .flatMap(instance -> instance.checks().stream())
                    .filter(check -> check.checkId().equals("serfHealth") && !check.isPassing())
                    .filter(check -> !isDisturbed.test(ConsulNames.nodeOf(check.node())))
                    .forEach(check -> saw(
                            "Consul reported " + check.node() + " as failed, which Nonet did not disturb",
                            timers.consulsReport(),
                            false));
        } catch (ClientException e) {
            boolean isExpected = systems.all().stream()
                    .flatMap(system -> system.servers().stream())
                    .anyMatch(server -> isDisturbed.test(server.name()));
            if (!isExpected) {
                saw(
                        "a server that Nonet did not disturb did not answer (" + FailureWords.reason(e) + ")",
                        cluster.timeline().since(asked).plus(PAUSE),
                        false);
            }
        }
    }

    private long now() {
        return cluster.timeline().nanos();
    }

    /** @param time for which it has gone on until now */
    private void saw(String words, Duration time, boolean hasLastingEffect) {
        long now = now();
        saw(new Trouble(words, Math.max(begin, now - time.toNanos()), now, hasLastingEffect));
    }

    /** Trouble that goes on stays one. */
    private synchronized void saw(Trouble next) {
        for (int i = 0; i < seen.size(); i++) {
            Trouble known = seen.get(i);
            if (known.hasLastingEffect() == next.hasLastingEffect()
                    && next.from() <= known.to() + 2 * PAUSE.toNanos()
                    && known.from() <= next.to()) {
                seen.set(
                        i,
                        new Trouble(
                                known.words(),
                                Math.min(known.from(), next.from()),
                                Math.max(known.to(), next.to()),
                                known.hasLastingEffect()));
                return;
            }
        }
        seen.add(next);
    }

    /** All until now; empty if there was none. */
    public synchronized Optional<Troubles> troubles() {
        tick();
        return seen.isEmpty() ? Optional.empty() : Optional.of(new Troubles(begin, now(), seen));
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
