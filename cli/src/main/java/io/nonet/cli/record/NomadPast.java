package io.nonet.cli.record;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.cli.command.SecretMask;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Event;
import io.nonet.client.nomad.EventFilter;
import io.nonet.client.nomad.EventStream;
import io.nonet.client.nomad.Node;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Parallel;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.TimedObservation;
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
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How allocations and clients have changed, as far as Nomad's servers remember: each has its last events, and the allocations that were
 * not collected. Thread-safe.
 */
final class NomadPast {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

    /** A server sends its old events at once, but does not mark the last. */
    private static final Duration QUIET = Duration.ofMillis(300);

    private final Cluster cluster;
    private final Queue<TimedObservation<?>> changes = new ConcurrentLinkedQueue<>();
    private volatile boolean hasAnswered;

    NomadPast(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Asks all servers, since one that is cut off knows less. */
    void read() {
        Parallel.forEach(cluster.topology().nomadServers(), server -> {
            try {
                NomadClient nomad = cluster.nomad(server)
                        .withCallTimeout(CALL_LIMIT)
                        .stale()
                        .inNamespace("*");
                nomad.allocations().list().forEach(this::add);
                hasAnswered = true;
                readEvents(nomad);
            } catch (ClientException | MachineException e) {
                // Another may answer.
            }
        });
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    private void readEvents(NomadClient nomad) {
        BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        EventFilter filter = EventFilter.all()
                .topic(EventFilter.Topic.ALLOCATION)
                .topic(EventFilter.Topic.NODE)
                .from(1)
                .silence(CALL_LIMIT);
        EventStream stream = nomad.events().open(filter, events::add);
        long start = cluster.timeline().nanos();
        try (stream) {
            while (cluster.timeline().since(start).compareTo(CALL_LIMIT) < 0) {
                Event event = events.poll(QUIET.toMillis(), TimeUnit.MILLISECONDS);
                if (event == null) {
                    return;
                }
                event.allocation().ifPresent(this::add);
                event.node().ifPresent(node -> add(node, event.payload().path("Node")));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void add(Allocation allocation) {
        add(allocation.createTime(), state(allocation, "run", "pending"));
        allocation.taskStates().forEach((task, state) -> state.events().forEach(event -> {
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
        Map<String, Observation> states = new HashMap<>();
        List<TimedObservation<?>> kept = new ArrayList<>();
        for (TimedObservation<?> seen : all.stream()
                .sorted(Comparator.comparing(TimedObservation::time))
                .toList()) {
            Observation change = seen.observation();
            if (change instanceof LogLine
                    || (change instanceof AllocationChanged allocation
                            && !change.equals(states.put(allocation.allocation(), change)))
                    || (change instanceof NodeRegistered node && !change.equals(states.put(node.node(), change)))) {
                kept.add(seen);
            }
        }
        return kept;
    }
}
