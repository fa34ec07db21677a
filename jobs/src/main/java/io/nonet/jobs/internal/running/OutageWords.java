package io.nonet.jobs.internal.running;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobHistory;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Answered;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells of an outage: whose it was, how long it took, what had changed just before, and how the requests failed.
 *
 * @param job the one whose service it is, if that is known
 */
record OutageWords(String service, Optional<SubmittedJob> job, Timeline timeline) {
    private static final Duration BEFORE = Duration.ofSeconds(30);

    /** A fault is recorded only once it is in place on all nodes, and a client reports a task's end a moment later. */
    private static final Duration LATE = Duration.ofSeconds(3);

    private static final int MOST_CHANGES = 6;
    private static final int MOST_KINDS = 5;

    private record Change(long nanos, String words) {}

    /** @param lasts whether its end was not seen */
    String of(Outage outage, boolean lasts, List<Answered> requests) {
        List<Answered> failed = requests.stream().filter(Answered::isFailure).toList();
        int others = Outage.in(requests).size() - 1;
        List<String> lines = new ArrayList<>();
        lines.add("%s had an outage of %s%s%s. %d of %d requests%s failed."
                .formatted(
                        job.map(known -> "Job " + known.id()).orElse("Service " + service),
                        lasts ? "at least " : "",
                        seconds(outage.length().toNanos()),
                        others == 0 ? "" : ", and " + others + " more",
                        failed.size(),
                        requests.size(),
                        job.isPresent() ? " to its service " + service : ""));
        List<Change> changes = changesBefore(outage);
        lines.add(changes.isEmpty() ? "Nonet saw no change just before it." : "What changed just before it:");
        changes.forEach(change -> lines.add("  - " + seconds(Math.abs(outage.begin() - change.nanos()))
                + (change.nanos() <= outage.begin() ? " before: " : " into it: ") + change.words()));
        lines.add("How the requests failed:");
        Collection<List<Answered>> kinds = failed.stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(one.target(), one.error()), LinkedHashMap::new, Collectors.toList()))
                .values();
        kinds.stream()
                .sorted(Comparator.comparingInt(kind -> -kind.size()))
                .limit(MOST_KINDS)
                .forEach(kind -> lines.add("  - " + kind.size() + " like the one " + kind.getFirst()));
        if (kinds.size() > MOST_KINDS) {
            lines.add("  - and in " + (kinds.size() - MOST_KINDS) + " more ways");
        }
        return timeline.redaction().apply(String.join("\n", lines));
    }

    /** The nearest ones, oldest first. */
    private List<Change> changesBefore(Outage outage) {
        long until = Math.min(outage.end(), outage.begin() + LATE.toNanos());
        return Stream.concat(byTheTest(), job.stream().flatMap(this::ofTheJob))
                .filter(change -> change.nanos() >= outage.begin() - BEFORE.toNanos()
                        && change.nanos() <= Math.max(until, outage.begin() + Outage.BREAK))
                .sorted(Comparator.comparingLong(change -> Math.abs(change.nanos() - outage.begin())))
                .limit(MOST_CHANGES)
                .sorted(Comparator.comparingLong(Change::nanos))
                .toList();
    }

    private Stream<Change> byTheTest() {
        return timeline.snapshot().all().stream()
                .flatMap(seen -> deed(seen.observation()).map(words -> new Change(seen.nanos(), words)).stream());
    }

    private static Optional<String> deed(Observation seen) {
        return switch (seen) {
            case Observation.Fault fault
            when fault.stage() == FaultStage.INJECTED ->
                Optional.of(
                        "fault " + fault.id() + fault.detail().map(": "::concat).orElse(""));
            case Observation.Fault fault
            when fault.stage() == FaultStage.HEALED -> Optional.of("fault " + fault.id() + " was healed");
            case Observation.Step step
            when step.stage() == Observation.StepStage.STARTED
                    && step.kind().equals(Optional.of(Observation.StepKind.ACTION)) -> Optional.of(step.description());
            default -> Optional.empty();
        };
    }

    private Stream<Change> ofTheJob(SubmittedJob running) {
        try {
            JobHistory history = running.nomad()
                    .withCallTimeout(ChangesUnderWay.CALL_LIMIT)
                    .stale()
                    .jobs()
                    .history(running.id());
            Stream<Change> versions = history.versions().stream()
                    .filter(version -> version.version() > 0)
                    .flatMap(version -> at(
                            version.submitTime(),
                            version.stop()
                                    ? "the job was stopped"
                                    : "Nomad got version " + version.version() + " of the job"));
            return Stream.concat(versions, history.allocations().stream().flatMap(this::ofAllocation));
        } catch (ClientException e) {
            // The requests have failed all the same.
            return Stream.empty();
        }
    }

    private Stream<Change> ofAllocation(Allocation allocation) {
        return allocation.taskStates().entrySet().stream()
                .flatMap(task -> task.getValue().events().stream().flatMap(event -> {
                    String subject =
                            "task " + task.getKey() + " of " + allocation.name() + " on " + allocation.nodeName();
                    if (EventType.STARTED.matches(event)) {
                        return at(event.time(), subject + " started, in version " + allocation.jobVersion());
                    }
                    return EventType.EXIT.matches(event)
                            ? at(event.time(), subject + " stopped: " + event.displayMessage())
                            : Stream.empty();
                }));
    }

    private Stream<Change> at(@Nullable Instant time, String words) {
        return Stream.ofNullable(time)
                .map(known -> new Change(
                        timeline.nanos()
                                - Duration.between(known, timeline.instant()).toNanos(),
                        words));
    }

    private static String seconds(long nanos) {
        return nanos < 100_000_000 ? nanos / 1_000_000 + " ms" : String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
