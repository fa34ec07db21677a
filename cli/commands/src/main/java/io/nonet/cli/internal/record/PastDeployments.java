package io.nonet.cli.internal.record;

import io.nonet.cli.internal.command.SecretMask;
import io.nonet.client.nomad.Deployment;
import io.nonet.observe.Observation.DeploymentChanged;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The states of deployments, with times. A deployment has only Raft indexes, so each state gets the time of the last evaluation or
 * allocation that was written before it. Thread-safe.
 */
final class PastDeployments {
    private static final Set<String> ENDED = Set.of("successful", "failed", "cancelled");

    private final NavigableMap<Long, Instant> times = new TreeMap<>();

    /** By deployment and index. */
    private final Map<String, NavigableMap<Long, DeploymentChanged>> states = new TreeMap<>();

    /** Notes that this index was not written before that time. */
    synchronized void addTime(long index, @Nullable Instant time) {
        if (time != null && index > 0) {
            times.merge(index, time, BinaryOperator.maxBy(Instant::compareTo));
        }
    }

    synchronized void add(Deployment deployment) {
        NavigableMap<Long, DeploymentChanged> known = states.computeIfAbsent(deployment.id(), id -> new TreeMap<>());
        known.putIfAbsent(deployment.createIndex(), state(deployment, "running", "Deployment is running"));
        known.put(
                Math.max(deployment.createIndex(), deployment.modifyIndex()),
                state(deployment, deployment.status(), SecretMask.text(deployment.statusDescription())));
    }

    private static DeploymentChanged state(Deployment deployment, String status, String description) {
        return new DeploymentChanged(deployment.id(), deployment.jobId(), deployment.jobVersion(), status, description);
    }

    /**
     * The states that follow those which were gathered earlier. Those keep their times, since Nomad may have forgotten what dated them.
     *
     * @param now the time of a state that nothing dates
     */
    synchronized List<TimedObservation<?>> after(List<TimedObservation<?>> earlier, Instant now) {
        Map<String, TimedObservation<DeploymentChanged>> lastOf = new HashMap<>();
        new Observations(earlier)
                .ofType(DeploymentChanged.class)
                .forEach(seen -> lastOf.put(seen.observation().deployment(), seen));
        // An object can be written again and keep its old time.
        Instant latest = Instant.MIN;
        for (Map.Entry<Long, Instant> time : times.entrySet()) {
            latest = time.getValue().isAfter(latest) ? time.getValue() : latest;
            time.setValue(latest);
        }
        List<TimedObservation<?>> added = new ArrayList<>();
        states.forEach((id, known) -> {
            TimedObservation<DeploymentChanged> last = lastOf.get(id);
            if (last != null && ENDED.contains(last.observation().status())) {
                return;
            }
            known.forEach((index, state) -> {
                Instant time = timeOf(index, now);
                if (last == null || time.isAfter(last.time())) {
                    added.add(new TimedObservation<>(time, 0, state));
                } else if (index.equals(known.lastKey())) {
                    added.add(new TimedObservation<>(last.time().plusNanos(1), 0, state));
                }
            });
        });
        return added;
    }

    private Instant timeOf(long index, Instant now) {
        Map.Entry<Long, Instant> before = times.floorEntry(index);
        if (before != null) {
            return before.getValue();
        }
        return times.isEmpty() ? now : times.firstEntry().getValue();
    }
}
