package io.nonet.cli.internal.record;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.cli.internal.command.SecretMask;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.Event;
import io.nonet.client.nomad.EventFilter;
import io.nonet.client.nomad.EventStream;
import io.nonet.client.nomad.Node;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.DeploymentChanged;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs how allocations, deployments and clients have changed, from what Nomad's servers still remember: their last events, and the
 * objects that were not garbage-collected. Thread-safe.
 */
final class NomadPast {
    /** On a busy host the first call takes seconds. */
    private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

    /** The time allowed for a server's old events, and for the other servers once one has answered. */
    private static final Duration SHORT_WAIT = Duration.ofSeconds(2);

    /** A server sends its old events at once, but does not mark the last. */
    private static final Duration QUIET = Duration.ofMillis(300);

    /** The limit of the allocations that are read one by one, to learn which they replace. */
    private static final int MOST_READ = 100;

    private final Cluster cluster;
    private final PastDeployments deployments = new PastDeployments();
    private final Map<String, Allocation> allocations = new ConcurrentHashMap<>();

    /** By the allocation that replaces it. Lists do not tell. */
    private final Map<String, String> previous = new ConcurrentHashMap<>();

    private final Queue<TimedObservation<?>> changes = new ConcurrentLinkedQueue<>();
    private volatile boolean hasAnswered;
    private final AtomicLong firstEventIndex = new AtomicLong(Long.MAX_VALUE);

    NomadPast(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Asks all servers, since one that is cut off knows less. Once one has told all, the others have little time left. */
    void read() {
        List<NodeSpec> servers = cluster.topology().nomadServers();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            CompletionService<Boolean> done = new ExecutorCompletionService<>(threads);
            for (NodeSpec server : servers) {
                Future<Boolean> _ = done.submit(() -> read(server));
            }
            int waiting = servers.size();
            while (waiting > 0 && !done.take().get()) {
                waiting--;
            }
            threads.shutdown();
            threads.awaitTermination(SHORT_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("Cannot read what Nomad remembers", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns whether the server has answered all. */
    private boolean read(NodeSpec server) {
        try {
            NomadClient nomad =
                    cluster.nomad(server).withCallTimeout(CALL_LIMIT).stale().inNamespace("*");
            nomad.allocations().list().forEach(this::add);
            nomad.deployments().list().forEach(deployments::add);
            hasAnswered = true;
            nomad.evaluations().list().forEach(this::add);
            readEvents(nomad);
            readReplacements(nomad);
            return true;
        } catch (ClientException | MachineException e) {
            // Another may answer.
            return false;
        }
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    /** Whether the events begin after the oldest allocation: the servers have restarted since, or much has happened. */
    boolean lacksEvents() {
        return allocations.values().stream().anyMatch(allocation -> allocation.createIndex() < firstEventIndex.get());
    }

    private void readEvents(NomadClient nomad) {
        BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        EventFilter filter = EventFilter.all()
                .topic(EventFilter.Topic.ALLOCATION)
                .topic(EventFilter.Topic.DEPLOYMENT)
                .topic(EventFilter.Topic.NODE)
                .from(1)
                .silence(CALL_LIMIT);
        EventStream stream = nomad.events().open(filter, events::add);
        long start = cluster.timeline().nanos();
        try (stream) {
            for (Duration wait = SHORT_WAIT; cluster.timeline().since(start).compareTo(CALL_LIMIT) < 0; wait = QUIET) {
                Event event = events.poll(wait.toMillis(), TimeUnit.MILLISECONDS);
                if (event == null) {
                    return;
                }
                firstEventIndex.accumulateAndGet(event.index(), Math::min);
                event.allocation().ifPresent(this::add);
                event.deployment().ifPresent(deployments::add);
                event.node().ifPresent(node -> add(node, event.payload().path("Node")));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads those allocations in full that had a namesake before them, and whose events are gone; the newest first. */
    private void readReplacements(NomadClient nomad) {
        Map<String, Long> firstIndex = new HashMap<>();
        allocations.values().forEach(known -> firstIndex.merge(known.name(), known.createIndex(), Math::min));
        allocations.values().stream()
                .filter(known -> known.createIndex() > firstIndex.getOrDefault(known.name(), Long.MAX_VALUE))
                .sorted(Comparator.comparingLong(Allocation::createIndex).reversed())
                .limit(MOST_READ)
                .filter(known -> !previous.containsKey(known.id()))
                .forEach(known -> nomad.allocations().read(known.id()).ifPresent(this::add));
    }

    private void add(Evaluation evaluation) {
        deployments.addTime(evaluation.createIndex(), evaluation.createTime());
        deployments.addTime(evaluation.modifyIndex(), evaluation.modifyTime());
    }

    private void add(Allocation allocation) {
        allocations.merge(
                allocation.id(), allocation, BinaryOperator.maxBy(Comparator.comparingLong(Allocation::modifyIndex)));
        if (!allocation.previousAllocation().isEmpty()) {
            previous.put(allocation.id(), allocation.previousAllocation());
        }
        deployments.addTime(allocation.createIndex(), allocation.createTime());
        deployments.addTime(allocation.modifyIndex(), allocation.modifyTime());
        add(allocation.createTime(), state(allocation, "run", "pending"));
        allocation
                .taskStates()
                .forEach((task, state) -> state.events().forEach(event -> {
                    String source = allocation.name() + " " + allocation.id().substring(0, 8) + " " + task;
                    add(
                            event.time(),
                            new LogLine(
                                    allocation.nodeName(),
                                    source,
                                    event.type() + ": " + SecretMask.text(event.displayMessage())));
                }));
        allocation.taskStates().values().stream()
                .map(TaskState::startedAt)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .ifPresent(started -> add(started, state(allocation, "run", "running")));
        add(allocation.modifyTime(), state(allocation, allocation.desiredStatus(), allocation.clientStatus()));
    }

    private static AllocationChanged state(Allocation allocation, String desired, String status) {
        return new AllocationChanged(
                allocation.id(),
                allocation.jobId(),
                allocation.taskGroup(),
                allocation.nodeName(),
                desired,
                status,
                Optional.empty());
    }

    private void add(Node node, JsonNode json) {
        Instant time = Instant.ofEpochSecond(json.path("StatusUpdatedAt").asLong());
        // That time has whole seconds only.
        for (String text : json.path("Events").findValuesAsText("Timestamp")) {
            time = Collections.max(List.of(time, Instant.parse(text)));
        }
        add(
                time,
                new NodeRegistered(
                        node.name(),
                        node.status(),
                        node.schedulingEligibility().equals("eligible"),
                        node.drainStrategy() != null));
    }

    private void add(@Nullable Instant time, Observation change) {
        if (time != null) {
            changes.add(new TimedObservation<>(time, 0, change));
        }
    }

    /** The changes among what was gathered earlier, and those that were read, in the order of time; each once. */
    List<TimedObservation<?>> addedTo(List<TimedObservation<?>> earlier) {
        Set<TimedObservation<?>> all = new LinkedHashSet<>(earlier);
        all.addAll(changes);
        all.addAll(deployments.after(earlier, cluster.timeline().instant()));
        List<AllocationChanged> known = new Observations(List.copyOf(all)).values(AllocationChanged.class);
        known.forEach(state -> state.previous().ifPresent(id -> previous.putIfAbsent(state.allocation(), id)));
        all.addAll(forgottenLosses(known));
        Map<String, Observation> states = new HashMap<>();
        List<TimedObservation<?>> kept = new ArrayList<>();
        for (TimedObservation<?> seen : all.stream()
                .sorted(Comparator.comparing(TimedObservation::time))
                .toList()) {
            Observation change = withPrevious(seen.observation());
            if (change instanceof LogLine
                    || (change instanceof AllocationChanged allocation
                            && !change.equals(states.put(allocation.allocation(), change)))
                    || (change instanceof DeploymentChanged deployment
                            && !change.equals(states.put(deployment.deployment(), change)))
                    || (change instanceof NodeRegistered node && !change.equals(states.put(node.node(), change)))) {
                kept.add(new TimedObservation<>(seen.time(), seen.nanos(), change));
            }
        }
        return kept;
    }

    /** A lost allocation is complete once its client is back. Without the event, only its description tells, and its replacement when. */
    private List<TimedObservation<?>> forgottenLosses(List<AllocationChanged> known) {
        Map<String, Allocation> lost = new HashMap<>(allocations);
        lost.values().removeIf(allocation -> !allocation.desiredDescription().startsWith("alloc is lost"));
        known.stream()
                .filter(state -> state.clientStatus().equals("lost"))
                .forEach(state -> lost.remove(state.allocation()));
        List<TimedObservation<?>> losses = new ArrayList<>();
        lost.forEach((id, allocation) -> allocations.values().stream()
                .filter(next -> id.equals(previous.get(next.id())))
                .flatMap(next -> Stream.ofNullable(next.createTime()))
                .findFirst()
                .or(() -> Optional.ofNullable(allocation.modifyTime()).map(time -> time.minusNanos(1)))
                .ifPresent(time -> losses.add(new TimedObservation<>(time, 0, state(allocation, "stop", "lost")))));
        return losses;
    }

    private Observation withPrevious(Observation change) {
        if (change instanceof AllocationChanged state) {
            return new AllocationChanged(
                    state.allocation(),
                    state.job(),
                    state.group(),
                    state.node(),
                    state.desiredStatus(),
                    state.clientStatus(),
                    Optional.ofNullable(previous.get(state.allocation())));
        }
        return change;
    }
}
