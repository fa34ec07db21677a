package io.nonet.jobs.internal.health;

import static java.util.Objects.requireNonNullElse;

import io.nonet.chaos.internal.LiveTasks;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.model.EventType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the times at which two allocations of the same name have run at once. It goes by the events of their tasks, which each client
 * stamps when they happen, also while it is cut off. The machines tell what a client cannot report: a process that still runs, and a power cut.
 */
public final class Overlaps {
    private Overlaps() {}

    /**
     * One life of an allocation's main task.
     *
     * @param isEndSeen false if it has ended at an unknown time before {@code end}
     */
    public record Life(Allocation allocation, Instant start, Instant end, boolean isEndSeen) {}

    public record Overlap(Life earlier, Life later) {
        public Duration length() {
            return Duration.between(later.start(), Collections.min(List.of(earlier.end(), later.end())));
        }

        /** If not, the earlier one may have ended in time. */
        public boolean isCertain() {
            return earlier.isEndSeen();
        }
    }

    /** Oldest first. A canary does not overlap with the earlier version that it is meant to run beside. */
    public static List<Overlap> of(Cluster cluster, JobVersion version, List<Allocation> allocations, ClientView view) {
        Instant now = cluster.timeline().instant();
        Set<String> canaries = version.history().deployments().stream()
                .flatMap(deployment -> deployment.groups().values().stream())
                .flatMap(group -> group.placedCanaries().stream())
                .collect(Collectors.toSet());
        List<Life> lives = allocations.stream()
                .flatMap(allocation -> {
                    List<Instant> cuts = LiveTasks.powerCutsOf(cluster, allocation.id());
                    return allocation.taskStates().entrySet().stream()
                            .filter(task -> version.isMain(allocation, task.getKey()))
                            .flatMap(task ->
                                    lives(allocation, task.getValue(), cuts, view.runs(allocation), now).stream());
                })
                .toList();
        // One that has started on a client that cannot report it.
        Stream<Life> unreported = allocations.stream()
                .filter(one -> view.runs(one)
                        && lives.stream().noneMatch(life -> life.allocation().equals(one))
                        && !view.canReport(one))
                .map(one -> new Life(one, requireNonNullElse(one.createTime(), now), now, true));
        return among(Stream.concat(lives.stream(), unreported).toList(), version::instanceOf, canaries);
    }

    /** What may still turn into an overlap, or explain one away; in words. */
    public static Optional<String> openQuestion(
            List<Evaluation> evaluations, List<Allocation> allocations, ClientView view) {
        if (evaluations.stream()
                .anyMatch(one -> one.status().equals("pending")
                        && one.triggeredBy().matches("job-register|job-scaling|node-update|node-drain|alloc-stop"))) {
            return Optional.of("Nomad's scheduler has not run yet");
        }
        return allocations.stream()
                .flatMap(one ->
                        openQuestion(one, view)
                                .map(words -> one.name() + " on " + one.nodeName() + " " + words)
                                .stream())
                .findFirst();
    }

    private static Optional<String> openQuestion(Allocation allocation, ClientView view) {
        boolean isWanted = allocation.desiredStatus().equals("run")
                && allocation.clientStatus().matches("pending|running");
        if (isWanted && !view.canReport(allocation) && !view.isOff(allocation)) {
            return Optional.of("is on a client that Nomad has not missed yet");
        }
        if (isWanted
                && !allocation.isRunning()
                && allocation.taskStates().values().stream().allMatch(task -> task.restarts() == 0)
                && !view.isOff(allocation)) {
            return Optional.of("has not started yet");
        }
        return view.awaitsReport(allocation)
                ? Optional.of("has a client that has not reported its end yet")
                : Optional.empty();
    }

    static List<Overlap> among(List<Life> lives, Function<Allocation, String> instanceOf, Set<String> canaries) {
        List<Life> inOrder =
                lives.stream().sorted(Comparator.comparing(Life::start)).toList();
        List<Overlap> overlaps = new ArrayList<>();
        for (int i = 0; i < inOrder.size(); i++) {
            for (Life later : inOrder.subList(i + 1, inOrder.size())) {
                Life earlier = inOrder.get(i);
                Allocation one = earlier.allocation();
                Allocation other = later.allocation();
                if (later.start().isBefore(earlier.end())
                        && !one.id().equals(other.id())
                        && instanceOf.apply(one).equals(instanceOf.apply(other))
                        && !isCanaryOf(one, other, canaries)
                        && !isCanaryOf(other, one, canaries)) {
                    overlaps.add(new Overlap(earlier, later));
                }
            }
        }
        return overlaps;
    }

    private static boolean isCanaryOf(Allocation canary, Allocation other, Set<String> canaries) {
        return canaries.contains(canary.id()) && !Objects.equals(canary.jobVersion(), other.jobVersion());
    }

    /**
     * @param cuts the power cuts that have ended a process of the allocation, oldest first
     * @param runs whether it has a process now
     */
    static List<Life> lives(Allocation allocation, TaskState task, List<Instant> cuts, boolean runs, Instant now) {
        List<Life> lives = new ArrayList<>();
        // Nomad keeps only the last ten events. The task may have run at any time before them.
        boolean isComplete = task.events().isEmpty()
                || task.events().getFirst().type().equals("Received")
                || task.startedAt() == null;
        Instant start = isComplete ? null : allocation.createTime();
        for (TaskState.Event event : task.events()) {
            Instant time = event.time();
            boolean isStart = EventType.STARTED.matches(event);
            if (time != null
                    && start != null
                    && (isStart || EventType.EXIT.matches(event) || EventType.KILLED.matches(event))) {
                lives.add(
                        new Life(allocation, start, firstCut(cuts, start, time).orElse(time), true));
                start = null;
            }
            start = isStart ? time : start;
        }
        if (start != null) {
            Optional<Instant> end = firstCut(cuts, start, now)
                    .or(() -> Optional.ofNullable(task.finishedAt())
                            .filter(_ -> task.state().equals("dead")));
            lives.add(new Life(allocation, start, end.orElse(now), end.isPresent() || runs));
            // After a boot, a client starts its tasks again before it hears from the servers.
            if (runs && end.isPresent() && !task.state().equals("dead")) {
                lives.add(new Life(allocation, now.minusMillis(1), now, true));
            }
        }
        return lives;
    }

    private static Optional<Instant> firstCut(List<Instant> cuts, Instant start, Instant end) {
        return cuts.stream()
                .filter(cut -> cut.isAfter(start) && cut.isBefore(end))
                .findFirst();
    }
}
