package io.nonet.trial.internal.jobs;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.health.StartBlocker;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.start.CheckAnswer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Watches the checks and events of new allocations for a {@link StartBlocker}, a reason why they may never become healthy. Not thread-safe. */
public final class StartBlockerWatch {
    /** As many lives as Nomad gives a task by default. */
    private static final int MOST_KILLS = 3;

    /** Most allocations are healthy before anybody has to ask why they are not. */
    private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(2);

    private final TrialJob job;
    private final Predicate<Allocation> isNew;
    private final Duration limit;
    private final Timeline timeline;
    private final Map<String, Watched> watched = new HashMap<>();

    /** What an allocation has done since it was last healthy. */
    private final class Watched {
        final long since = timeline.nanos();
        final Set<Event> kills = new HashSet<>();
        int ownKills;
        long asked = since;
        List<CheckAnswer> answers = List.of();
        Optional<Integer> error = Optional.empty();
        long errorSince = since;
    }

    /** @param limit how long each may take */
    public StartBlockerWatch(TrialJob job, Predicate<Allocation> isNew, Duration limit) {
        this.job = job;
        this.isNew = isNew;
        this.limit = limit;
        this.timeline = job.running.cluster().timeline();
    }

    /** Looks at the job once more. Returns why one of its new allocations will not get healthy; empty while all may. */
    public Optional<String> whyHopeless(List<AllocationHealth> health) {
        List<Allocation> unhealthy = health.stream()
                .filter(one -> !one.isHealthy() && isNew.test(one.allocation()) && TrialJob.isPlaced(one.allocation()))
                .map(AllocationHealth::allocation)
                .toList();
        health.stream()
                .filter(AllocationHealth::isHealthy)
                .forEach(one -> watched.remove(one.allocation().id()));
        for (Allocation allocation : unhealthy) {
            Watched own = watched.computeIfAbsent(allocation.id(), any -> new Watched());
            update(own, allocation, mayWaitForAnother(allocation, unhealthy));
            Optional<String> reason = reason(own, allocation);
            if (reason.isPresent()) {
                return Optional.of(Phrases.name(allocation) + " " + reason.get());
            }
        }
        return Optional.empty();
    }

    /**
     * What the failing checks of the allocation got that has been unhealthy longest, also if it has ended since. Each has a line, which
     * begins with a line break.
     */
    public String lastAnswers() {
        return watched.values().stream()
                .filter(own -> !own.answers.isEmpty())
                .min(Comparator.comparingLong(own -> own.since))
                .map(own -> CheckAnswers.lines(own.answers))
                .orElse("");
    }

    /** Whether another group still starts without a sign of failure. This one may need it. */
    private boolean mayWaitForAnother(Allocation allocation, List<Allocation> unhealthy) {
        return unhealthy.stream()
                .filter(other -> !other.taskGroup().equals(allocation.taskGroup()))
                .map(other -> watched.get(other.id()))
                .anyMatch(other -> other == null || (other.kills.isEmpty() && other.error.isEmpty()));
    }

    private void update(Watched own, Allocation allocation, boolean mayWait) {
        // A check of the group restarts all its tasks at once.
        boolean wasKilled = false;
        for (TaskState task : allocation.taskStates().values()) {
            wasKilled |= own.kills.addAll(task.events().stream()
                    .filter(EventType.CHECK_RESTART::matches)
                    .toList());
        }
        own.ownKills += wasKilled && !mayWait ? 1 : 0;
        if (timeline.since(own.asked).compareTo(BETWEEN_QUESTIONS) >= 0) {
            own.asked = timeline.nanos();
            List<CheckAnswer> answers = CheckAnswers.of(job.running, allocation);
            Optional<Integer> error =
                    answers.stream().flatMap(one -> one.error().stream()).findFirst();
            if (mayWait || !error.equals(own.error)) {
                own.errorSince = own.asked;
            }
            own.error = error;
            // While its task is down, a check only finds that.
            if (!answers.isEmpty() && !isRestarting(allocation)) {
                own.answers = answers;
            }
        }
    }

    private static boolean isRestarting(Allocation allocation) {
        return allocation.taskStates().values().stream()
                .anyMatch(task -> task.state().equals("pending"));
    }

    /** @param reason follows the allocation's name */
    private record Found(StartBlocker blocker, Duration lasted, String reason) {}

    private Optional<String> reason(Watched own, Allocation allocation) {
        Duration time = timeline.since(own.since);
        return blockers(own, allocation, time).stream()
                .filter(found -> job.isEndedBy(found.blocker(), found.lasted()))
                .map(Found::reason)
                .findFirst()
                .or(() -> Optional.of("is not healthy after " + Phrases.time(time))
                        .filter(any -> time.compareTo(limit) > 0));
    }

    private List<Found> blockers(Watched own, Allocation allocation, Duration time) {
        List<Found> found = new ArrayList<>();
        Allocation.DeploymentHealth verdict = allocation.deploymentStatus();
        // One with a failed task is about to end, and Nomad may replace it.
        if (verdict != null
                && Boolean.FALSE.equals(verdict.healthy())
                && allocation.taskStates().values().stream().noneMatch(TaskState::failed)) {
            found.add(new Found(
                    StartBlocker.FINAL,
                    time,
                    "is not healthy after " + Phrases.time(time)
                            + ", and Nomad has marked it as unhealthy for good (healthy_deadline)"));
        }
        if (own.ownKills >= MOST_KILLS) {
            found.add(new Found(
                    StartBlocker.REPEATED_FAILURE,
                    time,
                    "was restarted " + MOST_KILLS + " times by its check_restart, and never got healthy"));
        }
        new TreeMap<>(allocation.taskStates())
                .forEach((task, state) -> EventType.restartDelay(state)
                        .filter(delay -> delay.compareTo(limit) > 0)
                        .ifPresent(delay -> found.add(new Found(
                                StartBlocker.FINAL,
                                time,
                                "waits for task " + task + ", which Nomad restarts only in " + Phrases.time(delay)))));
        Duration withError = timeline.since(own.errorSince);
        own.error.ifPresent(error -> found.add(new Found(
                StartBlocker.SAME_ERROR,
                withError,
                "has answered its check with " + error + " for "
                        + Phrases.time(withError.truncatedTo(ChronoUnit.MINUTES))
                        + ". If that is a part of its start, give it a healthy_deadline, and Nonet waits as long")));
        return found;
    }
}
