package io.nonet.trial.internal.jobs;

import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.health.Uptime;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobPreparation;
import io.nonet.jobs.internal.prepare.PlannedJob;
import io.nonet.jobs.internal.running.StartWatch;
import io.nonet.junit.Story;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.TaskEndedException;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Reach;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The user's jobs while a trial ({@code nonet try}) runs them on one cluster. It plans them, starts them in the order of their
 * dependencies, and waits for them.
 */
public final class TrialJobs {
    private static final Duration LONGEST_WORK = Duration.ofMinutes(10);
    private static final int MOST_RELAPSES = 3;

    /** The jobs in the order of their files, each in the version that runs or is being rolled out. */
    public final List<TrialJob> all;

    public final ClusterTimers timers;

    private final List<TrialJob> current;
    /** The other version of each; none if the jobs have only one. */
    private volatile List<TrialJob> others = List.of();

    private volatile Duration workTime = Duration.ZERO;

    private final Cluster cluster;
    private final AgentSystems systems;
    private final Story story;
    private final Waits waits;

    private TrialJobs(Cluster cluster, AgentSystems systems, ClusterTimers timers, List<TrialJob> all) {
        this.timers = timers;
        this.cluster = cluster;
        this.systems = systems;
        this.story = new Story(cluster.timeline());
        this.waits = new Waits(cluster.timeline());
        this.current = new CopyOnWriteArrayList<>(all);
        this.all = Collections.unmodifiableList(current);
    }

    /**
     * Gives the jobs what they need, and has Nomad plan them.
     *
     * @throws JobFileException if the clients cannot run a job, or two have the same id
     */
    public static TrialJobs plan(RunningCluster cluster, List<AdaptedJob> jobs) {
        Story story = new Story(cluster.timeline());
        ClusterTimers timers = ClusterTimers.of(cluster, cluster.systems());
        Map<String, TrialJob> byId = new LinkedHashMap<>();
        for (AdaptedJob job : JobFiles.configuringClientsOnce(jobs)) {
            JobFile file = job.file();
            PlannedJob planned = story.step(
                    "plan job file " + file.name(), () -> new JobPreparation(cluster).prepareWork(job, jobs));
            TrialJob other =
                    byId.put(planned.spec().id(), new TrialJob(cluster, cluster.systems(), timers, file, planned));
            if (other != null) {
                throw new JobFileException(
                        file.name() + ": job " + other.id() + " is also in " + other.file + "; give only one of them");
            }
        }
        return new TrialJobs(cluster, cluster.systems(), timers, List.copyOf(byId.values()));
    }

    /**
     * Plans the jobs on a cluster that keeps its data, and may run earlier versions of them.
     *
     * @param refused gets each job that the clients cannot run, which is then left out
     */
    public static TrialJobs planKeeping(
            RunningCluster cluster,
            List<AdaptedJob> jobs,
            KeptData data,
            BiConsumer<AdaptedJob, JobFileException> refused) {
        ClusterTimers timers = ClusterTimers.of(cluster, cluster.systems());
        List<TrialJob> planned = new ArrayList<>();
        for (AdaptedJob job : JobFiles.configuringClientsOnce(jobs)) {
            try {
                planned.add(new TrialJob(
                        cluster,
                        cluster.systems(),
                        timers,
                        job.file(),
                        new JobPreparation(cluster).prepare(job, jobs, data)));
            } catch (JobFileException e) {
                refused.accept(job, e);
            }
        }
        return new TrialJobs(cluster, cluster.systems(), timers, planned);
    }

    public List<Group> groups() {
        return all.stream().flatMap(job -> job.groups.stream()).toList();
    }

    /** The longest time that one of their tasks may take to stop. */
    public Duration killTimeout() {
        return groups().stream()
                .map(Group::killTimeout)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Whether a task that runs has been restarted as often as its file allows. */
    public boolean haveUsedUpAttempts() {
        return running().stream()
                .anyMatch(one -> groups().stream()
                        .filter(group -> group.has(one))
                        .flatMap(group -> group.block().tasks().stream())
                        .anyMatch(task -> Optional.ofNullable(one.taskStates().get(task.name()))
                                .filter(state -> state.restarts()
                                        >= Math.max(1, task.restart().attempts()))
                                .isPresent()));
    }

    /** Whether they are batch jobs, whose work each round launches anew. */
    public boolean areBatchJobs() {
        return all.stream().allMatch(TrialJob::isBatch);
    }

    /** How long the slowest batch job took without a disturbance; zero without one. */
    public Duration workTime() {
        return workTime;
    }

    /** From now on each job is another of the same id. */
    void replaceAll(UnaryOperator<TrialJob> change) {
        List.copyOf(current).forEach(job -> current.set(current.indexOf(job), change.apply(job)));
    }

    /** These jobs, which {@link #switchVersions} turns into the next ones, of the same ids in the same order. */
    public TrialJobs followedBy(TrialJobs next) {
        TrialJobs both = new TrialJobs(cluster, systems, timers, all);
        both.others = List.copyOf(next.all);
        return both;
    }

    /** From now on each job is judged by its other version. Submits nothing. */
    public void switchVersions() {
        List<TrialJob> before = List.copyOf(current);
        current.replaceAll(job -> otherVersion(job).orElse(job));
        others = before;
    }

    public Optional<TrialJob> otherVersion(TrialJob job) {
        return others.stream().filter(other -> other.id().equals(job.id())).findFirst();
    }

    /** Returns the groups of both versions, if the jobs have two. */
    public List<Group> groupsOfAllVersions() {
        return Stream.concat(all.stream(), others.stream())
                .flatMap(job -> job.groups.stream())
                .distinct()
                .toList();
    }

    /** Whether a group is missing in the other version of its job, and so has no instances before a rollout. */
    public boolean isAdded(Group group) {
        return otherVersion(of(group))
                .filter(other -> other.groups.stream().noneMatch(own -> own.id().equals(group.id())))
                .isPresent();
    }

    /** The health of all allocations. During a rollout, that by either version counts. */
    public List<AllocationHealth> health() {
        Map<String, AllocationHealth> byId = new LinkedHashMap<>();
        Stream.concat(all.stream(), others.stream())
                .flatMap(job -> job.health().stream())
                .forEach(one ->
                        byId.merge(one.allocation().id(), one, (first, next) -> first.isHealthy() ? first : next));
        return List.copyOf(byId.values());
    }

    public TrialJob of(Group group) {
        return all.stream()
                .filter(job -> job.groups.contains(group))
                .findFirst()
                .orElseThrow();
    }

    /** The number of instances of a service. */
    public int instances(String service) {
        return groups().stream()
                .filter(group -> group.provides(service))
                .mapToInt(group -> group.count())
                .sum();
    }

    /** The allocations of all jobs that run and should run. */
    public List<Allocation> running() {
        return all.stream().flatMap(job -> job.running.running().stream()).toList();
    }

    /** A sentence for each service that these groups look up, and that neither a job nor the cluster provides now. */
    public List<String> missingServices(List<Group> asking) {
        Set<String> inConsul = cluster.topology().hasConsul()
                ? cluster.consul().catalog().services().keySet()
                : Set.of();
        List<ServiceBlock> provided =
                groups().stream().flatMap(group -> group.services().stream()).toList();
        return asking.stream()
                .flatMap(group -> group.block().lookups().stream()
                        .filter(lookup -> provided.stream().noneMatch(service -> service.isFoundBy(lookup)))
                        .filter(lookup -> lookup.inNomad() || !inConsul.contains(lookup.service()))
                        .map(lookup -> "Job " + group.job() + " looks up the service " + lookup.service() + " in "
                                + lookup.provider() + ", which nobody provides. "
                                + (groups().stream().anyMatch(other -> other.provides(lookup.service()))
                                        ? "A job registers it with another provider."
                                        : "Add the file of the job that does.")))
                .distinct()
                .toList();
    }

    /**
     * The jobs in waves: each looks up only jobs of earlier waves, or of its own if they look each other up in a circle.
     *
     * @param looksUp whether the first job looks up the second
     */
    static <T> List<List<T>> waves(List<T> jobs, BiPredicate<T, T> looksUp) {
        List<List<T>> waves = new ArrayList<>();
        List<T> rest = new ArrayList<>(jobs);
        while (!rest.isEmpty()) {
            List<T> wave = rest.stream()
                    .filter(job -> Reach.from(job, rest, looksUp).stream()
                            .allMatch(
                                    needed -> Reach.from(needed, rest, looksUp).contains(job)))
                    .toList();
            waves.add(wave);
            rest.removeAll(wave);
        }
        return waves;
    }

    /** The jobs in the order in which they start. */
    public List<TrialJob> inOrder() {
        return waves(all, TrialJob::looksUp).stream().flatMap(List::stream).toList();
    }

    /** Some of these jobs. */
    public TrialJobs only(List<TrialJob> some) {
        return new TrialJobs(cluster, systems, timers, some);
    }

    /** Watches a start more closely than its waits do. An exception of its own ends the start. */
    public interface StartObserver {
        /** A job was submitted, or its work was launched. */
        default void submitted(TrialJob job) {}

        /** Is called again and again while a job lacks something. */
        default void look() {}

        /** Returns once Nomad knows of each task that has ended. */
        default void awaitReports() {}

        /** Whether a job is to be submitted now; else Nomad has it already. */
        default boolean isDue(TrialJob job) {
            return true;
        }

        /** Whether a job takes over from an earlier version that runs. */
        default boolean isUpdate(TrialJob job) {
            return false;
        }
    }

    /** A job that does not start, with what its wait has missed. */
    public record NotStarted(TrialJob job, String reason) {}

    /**
     * Starts the jobs, and waits until they have stayed up and are deployed, or are done if they are batch jobs.
     *
     * @param probes what Nonet's clients will ask
     * @return why a job does not start; empty if all did
     * @throws JobFileException if the cluster has no room for all jobs together
     */
    public Optional<NotStarted> start(Collection<ServiceProbe> probes, StartObserver observer) {
        Map<TrialJob, StartWatch> watches = new LinkedHashMap<>();
        for (List<TrialJob> wave : waves(all, TrialJob::looksUp)) {
            wave.stream().filter(observer::isDue).forEach(this::submit);
            wave.forEach(observer::submitted);
            for (TrialJob job : wave) {
                Optional<String> problem = job.isBatch()
                        ? awaitEnd(job, observer)
                        : observer.isUpdate(job)
                                ? awaitUpdate(job)
                                : awaitStart(job, watches.computeIfAbsent(job, this::watch), observer);
                if (problem.isPresent()) {
                    return Optional.of(new NotStarted(job, problem.get()));
                }
            }
        }
        return watches.isEmpty()
                ? Optional.empty()
                : new TrialJobs(cluster, systems, timers, List.copyOf(watches.keySet()))
                        .awaitDeployed(watches, probes, observer);
    }

    public void submit(TrialJob job) {
        story.step("run job " + job.id(), () -> RunningJob.run(cluster, job.spec()));
    }

    /** Waits as a test does after an update, and promotes the canaries that wait for an operator. Returns why it has failed. */
    private Optional<String> awaitUpdate(TrialJob job) {
        try {
            if (job.hasCanariesToPromote()) {
                job.running.promote();
                job.wasPromoted = true;
            }
            job.running.awaitHealthy();
            return Optional.empty();
        } catch (TaskEndedException | ConditionTimeoutException e) {
            return Optional.of(FailureWords.reason(e));
        }
    }

    private StartWatch watch(TrialJob job) {
        return new StartWatch(job.running, words -> story.step(words, () -> {}));
    }

    /** Waits until jobs that have looked healthy once have stayed up, and Nomad agrees. Returns why they have not. */
    private Optional<NotStarted> awaitDeployed(
            Map<TrialJob, StartWatch> watches, Collection<ServiceProbe> probes, StartObserver observer) {
        Optional<NotStarted> problem = awaitStable(watches, probes, observer);
        if (problem.isPresent()) {
            return problem;
        }
        all.stream().filter(job -> !job.deploymentMayHang()).forEach(this::awaitDeploymentEnd);
        // A task may have ended meanwhile, or before: a busy client reports that late.
        for (int relapses = 0; problem.isEmpty(); relapses++) {
            observer.awaitReports();
            Optional<NotStarted> relapse =
                    firstWith(job -> job.shortcomings().or(() -> job.unproven(job.running.health())));
            if (relapse.isEmpty()) {
                return firstWith(TrialJob::refusedInstance);
            }
            problem = relapses < MOST_RELAPSES ? awaitStable(watches, probes, observer) : relapse;
        }
        return problem;
    }

    private Optional<NotStarted> firstWith(Function<TrialJob, Optional<String>> lack) {
        return all.stream()
                .flatMap(job -> lack.apply(job).map(words -> new NotStarted(job, words)).stream())
                .findFirst();
    }

    private Optional<NotStarted> awaitStable(
            Map<TrialJob, StartWatch> watches, Collection<ServiceProbe> probes, StartObserver observer) {
        long now = cluster.timeline().nanos();
        AtomicReference<TrialJob> unhealthy = new AtomicReference<>(all.get(0));
        Optional<String> problem;
        try {
            problem = awaitHealthy("all jobs are healthy and stay so", Waits.RECOVERY, probes, () -> now, job -> {
                        unhealthy.set(job);
                        requireNonNull(watches.get(job)).look();
                        observer.look();
                    })
                    .map("it does not stay healthy: "::concat);
        } catch (TaskEndedException e) {
            problem = Optional.of(FailureWords.reason(e));
        }
        return problem.map(words -> new NotStarted(requireNonNull(unhealthy.get()), words));
    }

    /** Launches or dispatches a batch job if it needs that. Returns why it has not completed. */
    private Optional<String> awaitEnd(TrialJob job, StartObserver observer) {
        RunningJob work = story.step("start the work of job " + job.id(), () -> job.running.work(job.dispatch));
        observer.submitted(new TrialJob(job, work));
        long began = cluster.timeline().nanos();
        AtomicReference<String> lastReport = new AtomicReference<>("");
        StartWatch watch = new StartWatch(work, words -> story.step(words, () -> lastReport.set(". " + words)));
        try {
            return waits.until("job " + job.id() + " is done", LONGEST_WORK, () -> {
                // Before the look, which then explains a failure.
                boolean isOver = work.isOver();
                watch.look();
                observer.look();
                long complete = work.allocations().stream()
                        .filter(one -> one.clientStatus().equals("complete") && !JobVersion.wasOutOfTime(one))
                        .count();
                workTime = Collections.max(List.of(workTime, cluster.timeline().since(began)));
                Optional<String> missing = Optional.of(
                                complete + " of " + job.count() + " allocations have completed" + lastReport.get())
                        .filter(any -> complete < job.count());
                if (isOver
                        && missing.isPresent()
                        && work.allocations().stream()
                                .anyMatch(one -> one.clientStatus().equals("failed"))) {
                    throw new GivenUp(missing.get());
                }
                if (work.allocations().stream().anyMatch(JobVersion::wasOutOfTime)) {
                    throw new GivenUp("Nomad has killed an allocation at its max_run_duration");
                }
                return missing;
            });
        } catch (TaskEndedException | GivenUp e) {
            return Optional.of(FailureWords.reason(e));
        }
    }

    private Optional<String> awaitStart(TrialJob job, StartWatch watch, StartObserver observer) {
        Duration limit = Collections.max(List.of(Waits.RECOVERY, job.startLimit));
        StartBlockerWatch blockerWatch = new StartBlockerWatch(
                job, any -> true, limit.plusSeconds(job.count()).plus(Polling.SOON));
        try {
            // A task that ends at once may count as healthy for a moment.
            Duration stableFor = all.size() == 1 ? Duration.ZERO : Duration.ofSeconds(1);
            return waits.until("job " + job.id() + " is healthy", limit.plusSeconds(job.count()), stableFor, () -> {
                        watch.look();
                        observer.look();
                        job.unplaced().forEach((group, reason) -> {
                            throw new JobFileException(
                                    job.file + ": Nomad cannot place " + group + " beside the other jobs: " + reason);
                        });
                        List<AllocationHealth> health = job.health();
                        blockerWatch.whyHopeless(health).ifPresent(words -> {
                            throw new GivenUp(words);
                        });
                        return job.shortcomings(health, any -> true, Map.of());
                    })
                    .map(missing -> missing + blockerWatch.lastAnswers());
        } catch (TaskEndedException | GivenUp e) {
            return Optional.of(FailureWords.reason(e) + blockerWatch.lastAnswers());
        }
    }

    /**
     * Waits until all jobs are healthy, and stay so for their {@link Uptime} and until their checks would have noticed a failure.
     *
     * @param probes what Nonet's clients ask
     * @return what is still missing at the limit, or once Nomad has given a job up
     */
    public Optional<String> awaitHealthy(String what, Duration limit, Collection<ServiceProbe> probes) {
        long now = cluster.timeline().nanos();
        return awaitHealthy(what, limit, probes, () -> now);
    }

    /** Waits for the health of jobs that somebody has watched, so that the time since the last change counts. */
    public Optional<String> awaitHealthy(
            String what, Duration limit, Collection<ServiceProbe> probes, LongSupplier lastChange) {
        return awaitHealthy(what, limit, probes, lastChange, job -> {});
    }

    /** @param whileUnhealthy gets a job each time that it lacks something */
    private Optional<String> awaitHealthy(
            String what,
            Duration limit,
            Collection<ServiceProbe> probes,
            LongSupplier lastChange,
            Consumer<TrialJob> whileUnhealthy) {
        Duration stableFor = all.stream()
                .map(job -> job.stableTime(probes))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Duration extended = limit.plus(workTime)
                .plusSeconds(all.stream().mapToInt(TrialJob::count).sum());
        List<String> unproven = new ArrayList<>();
        Waits.Condition healthy = () -> {
            unproven.clear();
            List<String> missing = new ArrayList<>();
            for (TrialJob job : all) {
                List<AllocationHealth> health = job.running.health();
                job.unproven(health).ifPresent(unproven::add);
                job.shortcomings(health, any -> true, Map.of()).ifPresent(lack -> {
                    missing.add(lack);
                    whileUnhealthy.accept(job);
                });
            }
            if (missing.isEmpty()) {
                return Optional.empty();
            }
            if (all.stream().anyMatch(TrialJob::isGivenUp)) {
                throw new GivenUp(String.join("; ", missing));
            }
            return Optional.of(String.join("; ", missing));
        };
        Waits.Proof stayedUp = new Waits.Proof(
                Collections.max(all.stream().map(job -> job.uptime.limit()).toList()),
                () -> unproven.stream().findFirst());
        try {
            return waits.until(what, extended, stableFor, lastChange, healthy, stayedUp);
        } catch (GivenUp e) {
            return Optional.of(FailureWords.reason(e));
        }
    }

    /**
     * Waits until the deployment of a job that has stayed up has ended. Until then Nomad does not replace the unknown tasks of an unreachable client
     * ({@code updateByReschedulable} in {@code scheduler/reconcile_util.go} of Nomad 1.6.3), and the job would be blamed for it. Only warns
     * if the deployment goes on, since one with {@code health_check = "manual"} waits for an operator.
     */
    private void awaitDeploymentEnd(TrialJob job) {

        waits.until(
                        "the deployment of job " + job.id() + " has ended",
                        Polling.SOON,
                        Waits.that(() -> job.running
                                .deployment()
                                .filter(deployment -> deployment.status().equals("running"))
                                .isEmpty()))
                .ifPresent(
                        missing -> Notes.notCovered(
                                cluster.timeline(),
                                "Job " + job.id()
                                        + ": its deployment has not ended. Nomad may not replace the tasks of an unreachable client during it."));
    }

    /** Removes the jobs from Nomad, which would count their failed allocations for new jobs of the same names. */
    public void remove() {
        remove(
                cluster,
                systems,
                all.stream().<RunningJob>map(job -> job.running).toList());
    }

    /** Removes any jobs that were submitted. */
    public static void remove(Cluster cluster, AgentSystems systems, List<RunningJob> jobs) {
        jobs.forEach(job -> job.nomad().jobs().stop(job.id(), true));
        Duration toStop =
                systems.nomad().timers(cluster.topology().nomadClients()).maxKillTimeout();
        new Waits(cluster.timeline())
                .forCluster("nothing is left of the jobs", Waits.RECOVERY.plus(toStop), Waits.that(() -> {
                    cluster.nomad().collectGarbage();
                    List<Allocation> left = jobs.stream()
                            .flatMap(job -> job.allocations().stream())
                            .toList();
                    new Workarounds(cluster.topology(), cluster.nomad()).stopSkippedGroups(left);
                    return left.isEmpty();
                }));
    }

    /** Ends a wait that is hopeless. */
    private static final class GivenUp extends RuntimeException {
        private static final long serialVersionUID = 1L;

        GivenUp(String missing) {
            super(missing);
        }
    }
}
