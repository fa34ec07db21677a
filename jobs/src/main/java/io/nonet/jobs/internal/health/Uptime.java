package io.nonet.jobs.internal.health;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Strategy;
import io.nonet.observe.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the allocations of a job that look healthy have also stayed up for long enough to count as healthy. Thread-safe.
 *
 * <p>As in a Nomad deployment, tasks must run and checks must pass for {@code min_healthy_time} without a break. That also holds where Nomad
 * has no deployment. Since that time may be shorter than the life of a crashing task, tasks must also run for {@link #SHORTEST_RUN}, and
 * outlive their earlier crashes. In a test, {@link EarlyExitCheck} takes the place of that shortest run, and Nomad's own verdict counts.
 */
public final class Uptime {
    /** Nomad's default {@code min_healthy_time}, and 2 s for a client to report a crash at its end. */
    static final Duration SHORTEST_RUN = Strategy.MIN_HEALTHY_TIME.plusSeconds(2);
    /** A task that crashes less often is not waited for. */
    private static final Duration LONGEST_LOOP = Duration.ofSeconds(30);

    private final JobModel job;
    private final Timeline timeline;
    private final Duration shortestRun;
    /** How long to watch checks that Nomad had accepted before the first look. */
    private final Duration recheck;
    /** Whether a crash after the wait still fails the test. */
    private final boolean isWatched;

    private final Map<Run, Long> runningSince = new HashMap<>();
    private final Map<String, Long> passingSince = new HashMap<>();
    /** The allocations that have looked healthy, or that Nomad had accepted before the first look. */
    private final Set<String> wereHealthy = new HashSet<>();
    /** Those of them that have not since, so that Nomad's verdict is out of date. */
    private final Set<String> relapsed = new HashSet<>();

    private boolean hasLooked;

    /** A task has ended by itself, after it had run for {@code life}. */
    record Crash(Duration life, Instant time, Event exit) {}

    /** One life of a task. A restart between two looks makes another. */
    private record Run(
            String allocation,
            String task,
            int restarts,
            @Nullable Instant startedAt) {}

    private Uptime(JobModel job, Timeline timeline, Duration shortestRun, Duration recheck, boolean isWatched) {
        this.job = job;
        this.timeline = timeline;
        this.shortestRun = shortestRun;
        this.recheck = recheck;
        this.isWatched = isWatched;
    }

    /** Returns the rule for a job that starts or recovers. Checks have no history, so it watches them even after a deployment. */
    public static Uptime forRecovery(JobModel job, Timeline timeline) {
        return new Uptime(job, timeline, SHORTEST_RUN, Strategy.MIN_HEALTHY_TIME, false);
    }

    /** Creates a tracker for a wait of the library. */
    public static Uptime forWait(JobModel job, Cluster cluster) {
        return new Uptime(job, cluster.timeline(), SHORTEST_RUN, Strategy.MIN_HEALTHY_TIME, canWatch(cluster));
    }

    /** Takes Nomad's word for the checks of an allocation that it has marked as healthy, unless a task has restarted. */
    public static Uptime forAssertion(JobModel job, Cluster cluster) {
        return new Uptime(job, cluster.timeline(), SHORTEST_RUN, Duration.ZERO, canWatch(cluster));
    }

    /** Creates a tracker for a test of the cluster and not of the job, so that a short {@code min_healthy_time} is enough. */
    public static Uptime forScenario(JobModel job, Timeline timeline) {
        return new Uptime(job, timeline, Duration.ZERO, Duration.ZERO, false);
    }

    /** The longest time that a healthy allocation may need to prove itself. */
    public Duration limit() {
        return job.groups().stream().map(GroupBlock::minHealthyTime).reduce(LONGEST_LOOP, Uptime::longer);
    }

    /**
     * Notes the current state of all allocations of the job.
     *
     * @return what one that looks healthy has yet to prove; empty if all of those have stayed up, and for a batch job
     */
    public synchronized <T> Optional<String> look(
            List<T> states, Function<T, Allocation> allocationOf, Predicate<T> looksHealthy) {
        List<Allocation> all = states.stream().map(allocationOf).toList();
        List<Allocation> healthy =
                states.stream().filter(looksHealthy).map(allocationOf).toList();
        passingSince.keySet().retainAll(healthy.stream().map(Allocation::id).toList());
        List<String> unproven = new ArrayList<>();
        for (GroupBlock group : job.isBatch() ? List.<GroupBlock>of() : job.groups()) {
            for (Allocation allocation : all) {
                if (!allocation.taskGroup().equals(group.name())) {
                    continue;
                }
                // The time of a task also counts while its checks do not pass yet.
                List<String> lacks = lookAtTasks(group, allocation, all);
                if (healthy.contains(allocation)) {
                    lookAtChecks(group, allocation).ifPresent(lacks::add);
                }
                if (!takesNomadsWord(allocation, healthy.contains(allocation), all) && healthy.contains(allocation)) {
                    unproven.addAll(lacks);
                }
            }
        }
        hasLooked = true;
        return unproven.stream().findFirst();
    }

    private boolean takesNomadsWord(Allocation allocation, boolean looksHealthy, List<Allocation> all) {
        if (looksHealthy || (!hasLooked && wasAccepted(allocation))) {
            wereHealthy.add(allocation.id());
        }
        if (!looksHealthy && wasAccepted(allocation) && wereHealthy.contains(allocation.id())) {
            relapsed.add(allocation.id());
        }
        return isWatched
                && wasAccepted(allocation)
                && !relapsed.contains(allocation.id())
                && allocation.taskStates().keySet().stream()
                        .allMatch(task -> shortLives(allocation, task, all).isEmpty());
    }

    private List<String> lookAtTasks(GroupBlock group, Allocation allocation, List<Allocation> all) {
        Map<String, TaskState> lasting = new TreeMap<>(allocation.taskStates());
        group.tasks().stream().filter(task -> !task.lasts()).forEach(task -> lasting.remove(task.name()));
        List<String> lacks = new ArrayList<>();
        lasting.forEach((task, state) -> {
            String subject = "task " + task + " of " + allocation.name() + " on " + allocation.nodeName();
            if (!state.state().equals("running")) {
                lacks.add(subject + " does not run" + lastExit(state));
                return;
            }
            Run run = new Run(allocation.id(), task, state.restarts(), state.startedAt());
            Duration up = timeline.since(runningSince.computeIfAbsent(run, this::startOf));
            Duration needed = longer(group.minHealthyTime(), toRuleOutCrashes(allocation, task, state, all));
            if (up.compareTo(needed) < 0) {
                lacks.add(subject + " has run for " + shortOf(up, needed) + lastExit(state));
            }
        });
        return lacks;
    }

    /** The client's clock may differ from ours, so it counts only for the time before the first look. */
    private long startOf(Run run) {
        Instant start = run.startedAt();
        Duration age = hasLooked || start == null ? Duration.ZERO : Duration.between(start, timeline.instant());
        return timeline.nanos() - longer(age, Duration.ZERO).toNanos();
    }

    /** How long a task of this instance ran before each of its crashes that may be a loop. */
    private static List<Duration> shortLives(Allocation allocation, String task, List<Allocation> all) {
        List<Duration> crashes = new ArrayList<>();
        for (Allocation other : all) {
            TaskState own = other.taskStates().get(task);
            if (own != null
                    && other.name().equals(allocation.name())
                    && Objects.equals(other.jobVersion(), allocation.jobVersion())) {
                crashes(own).forEach(crash -> crashes.add(crash.life()));
            }
        }
        crashes.removeIf(life -> life.compareTo(LONGEST_LOOP) >= 0);
        return crashes;
    }

    private Duration toRuleOutCrashes(Allocation allocation, String task, TaskState state, List<Allocation> all) {
        List<Duration> crashes = shortLives(allocation, task, all);
        if (crashes.size() > 1) {
            return longer(
                    shortestRun,
                    Collections.min(List.of(Collections.max(crashes).multipliedBy(2), LONGEST_LOOP)));
        }
        // A template may restart a healthy task every few seconds, as it does when leases are short.
        boolean followsTemplate = crashes.isEmpty()
                && state.events().stream()
                                .filter(EventType.TEMPLATE_RESTART::matches)
                                .count()
                        > 1;
        return followsTemplate || (isWatched && crashes.isEmpty()) ? Duration.ZERO : shortestRun;
    }

    static List<Crash> crashes(TaskState state) {
        List<Crash> crashes = new ArrayList<>();
        Instant start = null;
        for (Event event : state.events()) {
            Instant time = event.time();
            boolean wasKilled = EventType.EXIT_BY_SIGKILL.matches(event) && !EventType.OUT_OF_MEMORY.matches(event);
            if (EventType.STARTED.matches(event)) {
                start = time;
            } else if (wasKilled || EventType.TOLD_TO_END.matches(event)) {
                start = null;
            } else if (EventType.EXIT.matches(event) && start != null && time != null) {
                crashes.add(new Crash(Duration.between(start, time), time, event));
                start = null;
            }
        }
        return crashes;
    }

    private Optional<String> lookAtChecks(GroupBlock group, Allocation allocation) {
        if (group.lastingServices().stream()
                .allMatch(service -> service.checks().isEmpty())) {
            return Optional.empty();
        }
        Duration needed = group.minHealthyTime();
        Duration known =
                !hasLooked && wasAccepted(allocation) ? longer(needed.minus(recheck), Duration.ZERO) : Duration.ZERO;
        Duration passing =
                timeline.since(passingSince.computeIfAbsent(allocation.id(), id -> timeline.nanos() - known.toNanos()));
        return passing.compareTo(needed) >= 0
                ? Optional.empty()
                : Optional.of("the checks of " + allocation.name() + " on " + allocation.nodeName()
                        + " have passed for " + shortOf(passing, needed));
    }

    private static boolean wasAccepted(Allocation allocation) {
        Allocation.DeploymentHealth verdict = allocation.deploymentStatus();
        return verdict != null
                && Boolean.TRUE.equals(verdict.healthy())
                && allocation.taskStates().values().stream().allMatch(task -> task.restarts() == 0);
    }

    private static String shortOf(Duration time, Duration needed) {
        return time.toSeconds() + " s of the required " + Math.max(1, needed.toSeconds()) + " s";
    }

    private static String lastExit(TaskState state) {
        return EventType.EXIT
                .lastIn(state)
                .map(exit -> " (it last ended with " + exit.displayMessage() + ")")
                .orElse("");
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** Whether watching a job has any effect: only a test of the JUnit extension can still be failed after a wait. */
    static boolean canWatch(Cluster cluster) {
        return LateChecks.of(cluster.name()).isPresent();
    }
}
