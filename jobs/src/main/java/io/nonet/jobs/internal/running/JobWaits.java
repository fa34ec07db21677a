package io.nonet.jobs.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.jobs.internal.health.ClientView;
import io.nonet.jobs.internal.health.EarlyExitCheck;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.health.PoststartTasks;
import io.nonet.jobs.internal.health.StartBlocker.Limit;
import io.nonet.jobs.internal.health.Uptime;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.TaskEndedException;
import io.nonet.scenarios.workload.TrafficRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Defines the waits of a {@code RunningJob}: the condition of each, and its default time limit. */
public record JobWaits(SubmittedJob job, Limit limitBy) {

    /**
     * If a client's request for its allocations fails, it repeats it after {@code getAllocRetryIntv}, 30 s, and up to as much again at
     * random ({@code client/client.go} of Nomad 1.4.3).
     */
    public static final Bound HEALTHY =
            new Bound(2 * 30 + Polling.SOON.toSeconds(), "s", "2 × getAllocRetryIntv 30 s + 20 s for all else");

    /** Time limit for new allocations to get healthy. */
    public static final Duration GET_HEALTHY = Duration.ofSeconds(Math.round(HEALTHY.limit()));

    /** Nomad's default {@code progress_deadline}. */
    static final Duration LONG_LIMIT = Duration.ofMinutes(10);
    /** Nomad takes up to half a minute to miss a client, and as long again to reschedule. */
    private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(3);

    /** Creates waits with their usual limits. */
    JobWaits(SubmittedJob job) {
        this(job, Limit.USUAL);
    }

    /** Creates waits whose limit the caller has chosen. */
    static JobWaits limited(SubmittedJob job) {
        return new JobWaits(job, Limit.OF_CALLER);
    }

    Duration deploymentLimit() {
        return LONG_LIMIT.plus(new JobTimes(job.spec()).startLimit());
    }

    /** A rollout takes the instances one after the other. */
    Duration healthLimit() {
        int count = job.model().groups().stream().mapToInt(GroupBlock::count).sum();
        return RECOVERY_LIMIT
                .plus(Uptime.forWait(job.model(), job.cluster()).limit())
                .plus(new JobTimes(job.spec()).minHealthyTime().multipliedBy(count));
    }

    /** Promotes healthy canaries, as an operator would. */
    void deployed(Duration limit) {
        long version = JobVersion.current(job.cluster(), job.spec()).number();
        Function<JobState, Optional<String>> lack = lackOfHealth();
        step(
                newWait().withChecks().ofNewJob(),
                "version " + version + " of job " + job.id() + " is deployed",
                limit,
                state -> {
                    state.deployment().filter(JobVersion::awaitsPromotion).ifPresent(this::promote);
                    return lack.apply(state);
                });
    }

    void healthy(Set<String> without, Duration limit) {
        requireAllocations();
        Function<JobState, Optional<String>> lack = lackOfHealth();
        String what =
                "job " + job.id() + " is healthy" + (without.isEmpty() ? "" : " without " + String.join(", ", without));
        step(newWait().withChecks().without(without), what, limit, state -> {
            without.forEach(client -> requireRanOn(client, state.allocations()));
            if (state.deployment().filter(JobVersion::awaitsPromotion).isPresent()) {
                throw new TaskEndedException("Job " + job.id() + " cannot go on, since the canaries of version "
                        + state.version().number() + " wait for their promotion. Call promote() first.");
            }
            return lack.apply(state);
        });
    }

    private void requireRanOn(String client, List<Allocation> all) {
        if (all.stream().noneMatch(one -> one.nodeName().equals(client))) {
            throw new IllegalArgumentException(
                    "Job " + job.id() + " has never had an allocation on " + client
                            + ", so this wait would prove nothing. Pass what anyClient() has returned before the fault, or use awaitHealthy().");
        }
    }

    private Function<JobState, Optional<String>> lackOfHealth() {
        Function<JobState, Optional<String>> byAgents =
                staying(model -> Uptime.forWait(model, job.cluster()), JobState::lackOfHealth);
        return state -> {
            Optional<String> lack = byAgents.apply(state)
                    .or(() -> PoststartTasks.unfinished(
                            state.version().model(),
                            state.allocations(),
                            job.cluster().timeline().instant()))
                    .or(state::lackOnMachines);
            if (lack.isEmpty()) {
                watch(state);
            }
            return lack;
        };
    }

    private void watch(JobState state) {
        EarlyExitCheck.watch(
                job.cluster(),
                state.version(),
                state.live().stream().map(AllocationHealth::allocation).toList());
    }

    /** Adds to a condition that the allocations have stayed up. Each version has its own time. */
    public static Function<JobState, Optional<String>> staying(
            Function<JobModel, Uptime> measure, Function<JobState, Optional<String>> lack) {
        Map<Long, Uptime> byVersion = new HashMap<>();
        return state -> {
            JobVersion version = state.version();
            Optional<String> unproven = byVersion
                    .computeIfAbsent(version.index(), any -> measure.apply(version.model()))
                    .look(
                            state.all(),
                            AllocationHealth::allocation,
                            one -> one.isHealthy() && version.has(one.allocation()));
            return lack.apply(state).or(() -> unproven);
        };
    }

    void promoted(Duration limit) {
        step(newWait().withChecks(), "the canaries of job " + job.id() + " are promoted", limit, state -> {
            Optional<Deployment> withCanaries = state.deployment()
                    .filter(found -> found.groups().values().stream().anyMatch(group -> group.desiredCanaries() > 0));
            if (withCanaries.isEmpty()) {
                if (state.deployment().isPresent()
                        || state.allocations().stream().anyMatch(state.version()::has)) {
                    throw new IllegalStateException(
                            "Version " + state.version().number() + " of job " + job.id()
                                    + " has no canaries. Only an update that replaces tasks has them, if its group sets canary.");
                }
                return Optional.of("it has no canaries yet");
            }
            withCanaries.filter(JobVersion::awaitsPromotion).ifPresent(this::promote);
            boolean isPromoted = withCanaries.get().groups().values().stream()
                    .allMatch(group -> group.promoted() || group.desiredCanaries() == 0);
            if (isPromoted) {
                watch(state);
            }
            return isPromoted ? Optional.empty() : Optional.of("not all canaries are healthy");
        });
    }

    private void promote(Deployment deployment) {
        job.nomad().deployments().promote(deployment.id());
    }

    void rolledBack(Duration limit) {
        JobState restored = step(newWait().expectingFailure(), "job " + job.id() + " is rolled back", limit, state -> {
            if (state.version().rollback().isPresent()) {
                return Optional.empty();
            }
            String version = "version " + state.version().number() + " of job " + job.id();
            if (!state.revertsByItself()) {
                throw new TaskEndedException("Nomad will not roll back " + version + ", which lacks auto_revert");
            }
            if (state.deployment()
                    .filter(found -> found.status().equals("successful"))
                    .isPresent()) {
                throw new TaskEndedException(
                        "Nomad will not roll back " + version + ", whose deployment has succeeded");
            }
            return Optional.of("Nomad has not given up " + version);
        });
        JobVersion.choose(job.cluster(), restored.version().index());
    }

    void completed(Duration limit) {
        if (!job.model().isBatch()) {
            throw new IllegalStateException("Job " + job.id() + " never completes; use awaitHealthy");
        }
        requireAllocations();
        step(newWait(), "job " + job.id() + " has completed", limit, JobState::lackOfCompletion);
    }

    /** An allocation of the current version that runs, or with {@code orCompleted} one that has done its work. */
    Allocation anyAllocation(boolean orCompleted, Duration limit) {
        requireAllocations();
        Function<JobState, Optional<Allocation>> first = state -> {
            List<Allocation> running = state.allocations().stream()
                    .filter(one -> state.version().has(one) && one.isMeantToRunAndDoes())
                    .toList();
            ClientView view = new ClientView(
                    job.cluster(), job.cluster().machines(), state.version().model(), running);
            Predicate<Allocation> runs =
                    one -> running.contains(one) && view.whyNotRunning(one).isEmpty();
            return state.allocations().stream()
                    .filter(runs.or(one -> orCompleted && state.version().hasCompleted(one)))
                    .min(Comparator.comparing(Allocation::nodeName).thenComparing(Allocation::name));
        };
        AtomicReference<Optional<Allocation>> found = new AtomicReference<>(Optional.empty());
        newWait().until("job " + job.id() + " has a running allocation", limit, state -> {
            Optional<Allocation> now = first.apply(state);
            found.set(now);
            return now.isPresent()
                    ? Optional.empty()
                    : Optional.of("no allocation of version " + state.version().number() + " runs");
        });
        return requireNonNull(found.get()).orElseThrow();
    }

    /** Callers reach any version, and need no Nomad. So that is asked only if there is no instance. */
    void passing(String service, TrafficRequest request, Duration limit) {
        Supplier<Optional<String>> lack = () -> job.cluster().consul().health().passing(service).stream()
                        .noneMatch(request::mayGoTo)
                ? Optional.of("Consul lists no passing instance"
                        + (request.tags().isEmpty() ? "" : " with the tag " + String.join(" and ", request.tags())))
                : Optional.empty();
        if (Polling.await("Consul's answer on service " + service, limit)
                .until(lack::get, any -> true)
                .isPresent()) {
            newWait().withChecks().until("service " + service + " has a passing instance", limit, any -> lack.get());
        }
    }

    void requireAllocations() {
        if (job.model().isParent()) {
            throw new IllegalStateException("Job " + job.id() + " is periodic or parameterized, and has no allocations"
                    + " of its own; use the job that dispatch() returns");
        }
    }

    private JobWait newWait() {
        return new JobWait(job, limitBy, text -> Notes.incident(job.cluster().timeline(), text));
    }

    private JobState step(JobWait wait, String what, Duration limit, Function<JobState, Optional<String>> lack) {
        return new Story(job.cluster().timeline())
                .await("wait until " + what, limit, () -> wait.until(what, limit, lack));
    }
}
