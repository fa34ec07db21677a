package io.nonet.cli;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.nonet.client.ClientException;
import io.nonet.client.consul.Consistency;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** Writes keys to Consul and variables to Nomad until it is closed, through each server in turn, and notes which were acknowledged. */
final class AcknowledgedWrites implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final Supplier<Cluster> open;
    private final String prefix;
    private final Map<Agent, Queue<String>> acknowledged =
            Map.of(Agent.CONSUL, new ConcurrentLinkedQueue<>(), Agent.NOMAD, new ConcurrentLinkedQueue<>());
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final List<? extends ScheduledFuture<?>> writers;
    private volatile Cluster cluster;
    private volatile boolean isPaused;

    /** @param open finds the cluster's present nodes, ports and certificates */
    AcknowledgedWrites(Supplier<Cluster> open, String prefix) {
        this.open = open;
        this.prefix = prefix;
        this.cluster = open.get();
        this.writers = Stream.of(Agent.values()).map(this::start).toList();
    }

    private ScheduledFuture<?> start(Agent agent) {
        AtomicInteger count = new AtomicInteger();
        return threads.scheduleWithFixedDelay(
                () -> write(agent, count.incrementAndGet()), 0, 500, TimeUnit.MILLISECONDS);
    }

    private void write(Agent agent, int number) {
        if (isPaused) {
            return;
        }
        Cluster known = cluster;
        List<NodeSpec> servers = known.topology().nodes(agent.servers());
        NodeSpec server = servers.get(number % servers.size());
        String key = prefix + "/" + number;
        try {
            if (agent == Agent.CONSUL) {
                known.consul(server).withCallTimeout(LIMIT).kv().put(key, key);
            } else {
                known.nomad(server).withCallTimeout(LIMIT).variables().put(key, Map.of("value", key));
            }
            of(agent).add(key);
        } catch (ClientException | MachineException | EnvironmentUnusableException e) {
            // It may or may not have been written.
        }
    }

    private Queue<String> of(Agent agent) {
        return requireNonNull(acknowledged.get(agent));
    }

    /** Whether both systems acknowledge a new write within this time. */
    boolean workWithin(Duration limit) {
        cluster = open.get();
        // One write of each may have begun earlier.
        int consul = of(Agent.CONSUL).size() + 1;
        int nomad = of(Agent.NOMAD).size() + 1;
        try {
            await().atMost(limit)
                    .until(() ->
                            of(Agent.CONSUL).size() > consul && of(Agent.NOMAD).size() > nomad);
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    /** For a restore, which is meant to lose what was written since its snapshot. */
    void pause(boolean paused) {
        isPaused = paused;
    }

    int count() {
        return of(Agent.CONSUL).size() + of(Agent.NOMAD).size();
    }

    /** The acknowledged writes that the cluster does not have. */
    List<String> missing() {
        Set<String> keys = Set.copyOf(of(Agent.CONSUL));
        Set<String> paths = Set.copyOf(of(Agent.NOMAD));
        Cluster now = open.get();
        return Stream.concat(
                        keys.stream()
                                .filter(key -> now.consul()
                                        .kv()
                                        .get(key, Consistency.CONSISTENT)
                                        .filter(found -> found.text().equals(key))
                                        .isEmpty())
                                .map(key -> "Consul's " + key),
                        paths.stream()
                                .filter(path -> now.nomad()
                                        .variables()
                                        .read(path)
                                        .filter(found -> found.items().containsValue(path))
                                        .isEmpty())
                                .map(path -> "Nomad's " + path))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        boolean hasFailed = writers.stream().anyMatch(ScheduledFuture::isDone);
        threads.shutdownNow();
        if (hasFailed) {
            throw new IllegalStateException("A writer of " + prefix + " has ended by itself");
        }
    }
}
