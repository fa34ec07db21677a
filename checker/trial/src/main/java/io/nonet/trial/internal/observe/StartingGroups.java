package io.nonet.trial.internal.observe;

import io.nonet.client.nomad.Allocation;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.start.StartCause;
import io.nonet.trial.internal.start.StartFacts;
import io.nonet.trial.internal.start.StartRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Follows the groups of jobs that start, and examines one instance of each that fails or takes long. Not thread-safe. */
public final class StartingGroups {
    /** Most instances are healthy before anybody has to ask why they are not. */
    private static final Duration BETWEEN_EXAMINATIONS = Duration.ofSeconds(5);

    /** A driver may copy the last lines of a task into its log after it has reported the end. */
    private static final Duration FOR_THE_LOG = Duration.ofSeconds(1);

    /** By then a start that shows no mistake is worth a word, too. */
    private static final Duration SLOW = Duration.ofSeconds(25);

    private final Timeline timeline;
    private final Map<String, TrialJob> jobs = new LinkedHashMap<>();
    private final Map<List<String>, Followed> groups = new LinkedHashMap<>();

    /** A group that is not healthy for a known cause. */
    public record Stuck(TrialJob job, StartFacts facts, boolean isHopeless, boolean isWorthTelling) {}

    private final class Followed {
        final TrialJob job;
        final long began = timeline.nanos();
        long due = began + BETWEEN_EXAMINATIONS.toNanos();
        long examined = began;
        long unchangedSince = began;
        Instant lastFailure = Instant.EPOCH;
        boolean isHealthy;
        Optional<StartFacts> facts = Optional.empty();

        Followed(TrialJob job) {
            this.job = job;
        }

        boolean isOnItsWay() {
            return !isHealthy && facts.map(StartFacts::isOnlyWaiting).orElse(true);
        }
    }

    public StartingGroups(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Adds a job that was submitted. A launch takes the place of its job. */
    public void follow(TrialJob job) {
        jobs.put(job.id(), job);
    }

    /**
     * Returns the groups that are stuck, those with the surest causes first.
     *
     * @param isLast whether the start has failed, so that each group is examined now
     */
    public List<Stuck> look(boolean isLast) {
        for (TrialJob job : jobs.values()) {
            List<AllocationHealth> health = job.running.health();
            for (Group group : job.groups) {
                List<AllocationHealth> own = health.stream()
                        .filter(one -> group.has(one.allocation()))
                        .toList();
                if (!own.isEmpty()) {
                    update(groups.computeIfAbsent(group.id(), id -> new Followed(job)), group, own, isLast);
                }
            }
        }
        List<Stuck> stuck = new ArrayList<>();
        for (Followed group : groups.values()) {
            // The other may as well be waiting for this one.
            boolean isMisfit =
                    group.facts.stream().anyMatch(facts -> facts.cause().certainty() == StartCause.Certainty.MISMATCH);
            if (!isMisfit && groups.values().stream().anyMatch(other -> !other.equals(group) && other.isOnItsWay())) {
                group.unchangedSince = group.examined;
            }
            if (!group.isHealthy) {
                group.facts.ifPresent(facts -> stuck.add(new Stuck(
                        group.job,
                        facts,
                        facts.blocker(groups.size() > 1)
                                .filter(blocker -> group.job.isEndedBy(
                                        blocker, Duration.ofNanos(group.examined - group.unchangedSince)))
                                .isPresent(),
                        !facts.isOnlyWaiting() || group.examined - group.began > SLOW.toNanos())));
            }
        }
        stuck.sort(Comparator.comparing(one -> one.facts().cause().certainty()));
        return stuck;
    }

    private void update(Followed followed, Group group, List<AllocationHealth> health, boolean isLast) {
        List<Allocation> instance = worstInstance(group, health, isLast);
        followed.isHealthy = instance.isEmpty();
        if (followed.isHealthy) {
            return;
        }
        for (TaskEvent failure : failures(group, instance)) {
            if (failure.time().isAfter(followed.lastFailure)) {
                followed.lastFailure = failure.time();
                followed.due = Math.min(
                        followed.examined + 2 * BETWEEN_EXAMINATIONS.toNanos(),
                        timeline.nanos() + FOR_THE_LOG.toNanos());
            }
        }
        if (isLast || timeline.nanos() >= followed.due) {
            examine(followed, StartReader.read(followed.job, group, instance));
        }
    }

    private void examine(Followed followed, StartRecord read) {
        Optional<StartFacts> before = followed.facts;
        followed.facts =
                StartFacts.of(before.map(earlier -> read.after(earlier.start())).orElse(read));
        followed.examined = timeline.nanos();
        followed.due = followed.examined + BETWEEN_EXAMINATIONS.toNanos();
        if (before.isEmpty()
                || followed.facts.isEmpty()
                || !followed.facts.get().continues(before.get())) {
            followed.unchangedSince = followed.examined;
        }
    }

    /**
     * The allocations of the unhealthy instance that has failed most often; none if all are healthy.
     *
     * @param looksBack whether an instance counts that looks healthy between its failures
     */
    private static List<Allocation> worstInstance(Group group, List<AllocationHealth> health, boolean looksBack) {
        Map<String, List<AllocationHealth>> instances = health.stream()
                .sorted(Comparator.comparingLong(one -> one.allocation().createIndex()))
                .collect(Collectors.groupingBy(
                        one -> group.isSystem()
                                ? Phrases.name(one.allocation())
                                : one.allocation().name(),
                        TreeMap::new,
                        Collectors.toList()));
        List<Allocation> worst = List.of();
        int mostFailures = -1;
        for (List<AllocationHealth> lives : instances.values()) {
            List<Allocation> allocations =
                    lives.stream().map(AllocationHealth::allocation).toList();
            int failures = failures(group, allocations).size();
            if (failures > mostFailures && (!isWell(group, lives.getLast()) || (looksBack && failures > 1))) {
                worst = allocations;
                mostFailures = failures;
            }
        }
        return worst;
    }

    private static boolean isWell(Group group, AllocationHealth health) {
        Allocation allocation = health.allocation();
        if (group.isBatch() && allocation.clientStatus().equals("complete")) {
            return true;
        }
        Allocation.DeploymentHealth verdict = allocation.deploymentStatus();
        return group.withTasks(health).isHealthy() && (verdict == null || !Boolean.FALSE.equals(verdict.healthy()));
    }

    private static List<TaskEvent> failures(Group group, List<Allocation> allocations) {
        return TaskEvents.since(group, List.of(), allocations).failedStarts();
    }
}
