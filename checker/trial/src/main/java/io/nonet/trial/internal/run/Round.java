package io.nonet.trial.internal.run;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.observe.Observation;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.JobCheck.Moment;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.disturb.DisturbanceAction;
import io.nonet.trial.internal.disturb.RoundContext;
import io.nonet.trial.internal.disturb.Setup;
import io.nonet.trial.internal.facts.DataLoss;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.facts.Tolerance;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.jobs.WorkLaunch;
import io.nonet.trial.internal.observe.CheckRuns;
import io.nonet.trial.internal.observe.ClusterWatch;
import io.nonet.trial.internal.observe.JobWatch;
import io.nonet.trial.internal.observe.LaunchWatch;
import io.nonet.trial.internal.observe.Leftovers;
import io.nonet.trial.internal.observe.TaskLogReader;
import io.nonet.trial.internal.round.CheckRecord;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.verdict.Recovery;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Runs one round of a trial: one disturbance, such as a drain, or several at once. It makes sure that the jobs work, disturbs them, waits
 * until they have recovered, and records what happened.
 */
final class Round {

    final List<Disturbance> disturbances;

    private final Setup setup;
    private final String label;
    private final DisturbanceAction action;
    private final Impact impact;
    private final Cluster cluster;
    private final Machines machines;
    private final AgentSystems systems;
    private final TrialJobs jobs;
    private final CheckRuns check;
    private final Random random;
    private final Map<Group, List<DiskRecord.Change>> diskChanges = new HashMap<>();
    private final Map<TrialJob, Duration> backAfter = new HashMap<>();
    private final Deque<Runnable> toUndo = new ArrayDeque<>();
    private final Queue<Runnable> repairs = new ArrayDeque<>();
    private Optional<String> unhealthy = Optional.empty();

    Round(Setup setup, List<Disturbance> disturbances, DisturbanceAction action, Random random) {
        this.setup = setup;
        this.disturbances = disturbances;
        this.label = label(disturbances);
        this.action = action;
        this.impact = action.impact();
        this.cluster = setup.cluster();
        this.machines = setup.cluster().machines();
        this.systems = setup.cluster().systems();
        this.jobs = setup.jobs();
        this.random = random;
        this.check = new CheckRuns(
                setup.check(), phase -> new Moment(cluster, label, phase, setup.addresses()), cluster.timeline());
        if (jobs.areBatchJobs()) {
            check.onlyBeforeAndAfter();
        }
    }

    static String label(List<Disturbance> disturbances) {
        return disturbances.stream().map(Disturbance::label).collect(Collectors.joining(","));
    }

    /** @throws InconclusiveException if requests or the user's check fail before the disturbance */
    void prepare() {
        setup.disturbed().clear();
        if ((impact.kind() == Kind.CRASH || impact.kind() == Kind.OUTAGE)
                && !impact.has(DisturbanceEffect.TAKES_CLIENT_AWAY)) {
            new Waits(cluster.timeline())
                    .hold(
                            "the grace of each check_restart is over",
                            CheckRestartGrace.left(jobs, cluster.timeline().instant()));
        }
        setup.clients().prepareFor(impact);
        Map<ServiceProbe, String> failing = setup.awaitRequests("requests succeed", CheckRuns.WARM_UP, now());
        if (!failing.isEmpty()) {
            throw new InconclusiveException(
                    "Requests fail before the disturbance. " + String.join("; ", failing.values()));
        }
        check.before().ifPresent(error -> {
            throw new InconclusiveException("Your check fails before the disturbance: " + error);
        });
        if (jobs.areBatchJobs()) {
            // The work would be over by the time of the next heartbeat.
            setup.heartbeats()
                    .await(
                            impact.has(DisturbanceEffect.TAKES_CLIENT_AWAY) && !impact.has(DisturbanceEffect.DRAINS)
                                    ? cluster.topology().nomadClients()
                                    : List.of());
            WorkLaunch.of(cluster, systems, jobs);
        }
    }

    /**
     * Disturbs the jobs, and returns what happened.
     *
     * @throws RuntimeException or an {@link AssertionError} if the cluster or Nonet failed
     */
    RoundRecord run() {
        setup.clients().forgetReadings();
        Map<Group, List<Disk>> disks = switchVersions(setup.disks().readAndTrace());
        if (impact.stopsInstances()) {
            setup.disks().watchStops();
        }
        List<Allocation> before = jobs.running();
        // Without power, the relay of droplets is off, too.
        LongSupplier relayFailures =
                impact.has(DisturbanceEffect.CUTS_ALL_POWER) ? () -> 0 : setup.clients()::relayFailures;
        RoundContext context = new RoundContext(setup, check, random, toUndo, repairs);
        try (check;
                ClusterWatch clusterWatch = new ClusterWatch(
                        cluster,
                        machines,
                        systems,
                        jobs.timers,
                        setup.disturbed()::containsKey,
                        setup.clients()::control,
                        relayFailures);
                JobWatch watch = new JobWatch(cluster, machines, jobs);
                LaunchWatch launches = new LaunchWatch(jobs)) {
            disturb(context, watch, disks);
            if (unhealthy.isEmpty() && !jobs.areBatchJobs() && !impact.has(DisturbanceEffect.BREAKS_RELEASE)) {
                context.recovery.watchForLoops(group -> TaskEvents.since(group, before, watch.allocations(group)));
            }
            jobs.all.forEach(job -> launches.of(job).ifPresent(seen -> context.notes.saw(job, seen)));
            Optional<CheckRecord> runs = endCheck();
            List<RoundRecord.Traffic> traffic = setup.clients().record(context.begin, context.notes.failing());
            Map<TrialJob, String> lacking = unhealthyJobs(watch, !context.notes.isHopeless());
            Map<TrialJob, List<String>> leftovers =
                    // After a change that has failed, the way back cannot wait for these.
                    context.notes.isHopeless() && Selection.OF_CHANGE.containsAll(disturbances)
                            ? Map.of()
                            : Leftovers.await(cluster, machines, jobs, watch);
            watch.lookAtHealth();
            return new RoundRecord(
                    label,
                    impact,
                    setup.limits(),
                    context.notes.evidence(),
                    clusterWatch.troubles(),
                    runs,
                    traffic,
                    watch.servicesDown.all(),
                    jobs.all.stream()
                            .map(job -> new JobRecord(
                                    job.id(),
                                    jobs.otherVersion(job)
                                            .filter(any -> impact.has(DisturbanceEffect.GOES_BACK))
                                            .orElse(job)
                                            .file,
                                    job.substitutes,
                                    jobs.missingServices(job.groups),
                                    List.of(),
                                    context.notes.observations(job),
                                    Optional.ofNullable(lacking.get(job)),
                                    backAfter.getOrDefault(job, Duration.ZERO),
                                    leftovers.getOrDefault(job, List.of()),
                                    groups(job, lacking.containsKey(job), before, context, watch),
                                    context.notes.badReleases(job),
                                    context.notes.phases(job)))
                            .toList(),
                    watch.timeZero(),
                    setup.service());
        }
    }

    /** If the round rolls out other files, these describe the jobs from now on. Returns the disks by the groups that count then. */
    private Map<Group, List<Disk>> switchVersions(Map<Group, List<Disk>> disks) {
        if (!impact.has(DisturbanceEffect.CHANGES_FILE)) {
            return disks;
        }
        jobs.switchVersions();
        Map<Group, List<Disk>> switched = new HashMap<>();
        disks.forEach((old, own) -> jobs.groups().stream()
                .filter(group -> group.id().equals(old.id()))
                .forEach(group -> switched.put(group, own)));
        return switched;
    }

    /** Repeats the disturbance until it has hit each group or task, unless a job fails before, or a repeat hits nothing new. */
    private void disturb(RoundContext context, JobWatch watch, Map<Group, List<Disk>> disksBefore) {
        Map<Group, List<Disk>> disks = disksBefore;
        Map<Group, List<String>> left = Map.of();
        Map<Group, List<String>> leftBefore;
        do {
            if (!left.isEmpty()) {
                // The next hit may heal what the last has broken, such as a replica that no longer copies.
                setup.clients().compareCopies();
                check.awaitPass(setup.limits().acceptableOutage());
                repair();
            }
            long start = now();
            action.run(context);
            // Nomad has finished a drain or an update by now. What else is no fault may only begin to show.
            long calmSince =
                    impact.stopsInstances() || context.faults.healedAt() > start ? context.faults.healedAt() : now();
            unhealthy = context.recovery.awaitBack(() -> Math.max(calmSince, watch.lastChange()));
            if (unhealthy.isPresent() || !context.notes.failing().isEmpty()) {
                context.faults.requireHealed();
            }
            check.awaitRun();
            // While an indirect fault lasts, healthy instances may look unhealthy: count from its end.
            boolean countsFromEnd = impact.kind() == Kind.INDIRECT || impact.kind() == Kind.OUTAGE;
            measureBackAfter(
                    watch, Math.max(start, countsFromEnd ? context.faults.healedAt() : context.faults.injectedAt()));
            disks = compareDisks(disks);
            leftBefore = left;
            left = context.victims.left();
        } while (!left.isEmpty()
                && !jobs.areBatchJobs()
                && !left.equals(leftBefore)
                && unhealthy.isEmpty()
                && !context.notes.hasWaitedInVain());
        String why = unhealthy.isEmpty() && !context.notes.hasWaitedInVain() ? "" : ", since a job had failed before";
        left.forEach((group, things) -> {
            // A batch job has one launch in a round, so one hit must do. Its result names the rest.
            if (!group.isBatch() || jobs.of(group).groups.stream().allMatch(context.victims::spared)) {
                context.notes.notShown(jobs.of(group), "it did not hit " + Phrases.some(things) + why);
            }
        });
        jobs.all.stream()
                .filter(job -> job.isBatch()
                        && job.groups.stream()
                                .allMatch(group -> watch.down
                                        .of(group)
                                        .filter(over -> over.first() < context.faults.injectedAt())
                                        .isPresent()))
                .filter(any -> impact.kind() == Kind.INDIRECT)
                .forEach(job -> context.notes.notShown(job, "its work was over before the fault"));
        cluster.timeline().snapshot().ofType(Observation.Fault.class).stream()
                .filter(fault -> fault.nanos() > context.begin
                        && fault.observation().endedEarly().orElse(false))
                .findFirst()
                .ifPresent(fault -> jobs.all.forEach(job -> context.notes.notShown(
                        job, "the fault " + fault.observation().id() + " ended before Nonet healed it")));
    }

    private List<GroupRecord> groups(
            TrialJob job, boolean isUnhealthy, List<Allocation> before, RoundContext context, JobWatch watch) {
        List<Allocation> after = job.running.running();
        List<Allocation> healthy = isUnhealthy ? job.running.healthy() : after;
        List<GroupRecord> groups = new ArrayList<>();
        for (Group group : job.groups) {
            List<Allocation> own = before.stream().filter(group::has).toList();
            List<Allocation> seen = watch.allocations(group);
            groups.add(new GroupRecord(
                    group,
                    job.onlyClientOf(group).map(NodeSpec::name),
                    context.victims.spared(group),
                    own,
                    seen,
                    after.stream().filter(group::has).toList(),
                    healthy.stream().anyMatch(group::has),
                    watch.down.of(group),
                    watch.copies(group),
                    TaskLogReader.ofFirstEnd(job.running, TaskEvents.since(group, own, seen)),
                    disks(group)));
        }
        return groups;
    }

    /**
     * The record after a look at how single instances stop, if they would be advised a second one. A crash does not show that they keep
     * state in their memory. Empty if it has stopped none.
     */
    Optional<RoundRecord> withStops(RoundRecord record) {
        boolean hasStopped = false;
        for (Group group : Recovery.advisedASecond(record)) {
            hasStopped |= setup.disks().causeStop(group);
        }
        return hasStopped ? Optional.of(record.withDisks(this::disks)) : Optional.empty();
    }

    private DiskRecord disks(Group group) {
        return setup.disks().record(group, diskChanges.getOrDefault(group, List.of()));
    }

    /** Does for the cluster what it has not done by itself. Call it only once a hit is measured. Safe to repeat. */
    void repair() {
        while (!repairs.isEmpty()) {
            repairs.remove().run();
        }
    }

    /** Whether the disturbance has changed values that {@link #undo} has not restored yet. */
    boolean hasChangedValues() {
        return !toUndo.isEmpty();
    }

    /** Gives values that the disturbance has changed their old content. Safe to repeat. */
    void undo() {
        while (!toUndo.isEmpty()) {
            toUndo.pop().run();
        }
    }

    /** Until a job's full count was healthy and its last request had failed. Of several repeats the longest counts. */
    private void measureBackAfter(JobWatch watch, long since) {
        List<Requests> requests = setup.requestsSince(since);
        for (TrialJob job : jobs.all) {
            long back = requests.stream()
                    .filter(some -> job.groups.stream().anyMatch(some.probe()::reaches))
                    .flatMap(some -> some.lastFailure().stream())
                    .reduce(watch.lastIncomplete(job), Math::max);
            backAfter.merge(
                    job,
                    Duration.ofNanos(Math.max(0, back - since)),
                    (one, other) -> Collections.max(List.of(one, other)));
        }
    }

    /** Returns the disks as they are now. */
    private Map<Group, List<Disk>> compareDisks(Map<Group, List<Disk>> before) {
        Map<Group, List<Disk>> after = setup.disks().read();
        after.forEach((group, disks) -> {
            if (disks.size() == group.count()) {
                diskChanges
                        .computeIfAbsent(group, any -> new ArrayList<>())
                        .add(new DiskRecord.Change(
                                before.getOrDefault(group, List.of()).stream()
                                        .map(disk -> setup.disks().withLastWrites(group, disk))
                                        .toList(),
                                disks));
            }
        });
        return after;
    }

    private Optional<CheckRecord> endCheck() {
        check.end();
        // Connections go to the instances in turn, and only one of them may lack its data.
        int times = jobs.groups().stream()
                .filter(group -> !DataLoss.of(disks(group)).data().isEmpty())
                .mapToInt(group -> 2 * group.count() - 1)
                .max()
                .orElse(1);
        boolean mayStillFail =
                impact.kind() != Kind.OUTAGE && Tolerance.checkMayFail(impact, setup.limits(), jobs.groups());
        return check.after(times, setup.limits().maxOutage().filter(any -> mayStillFail));
    }

    /** What each job that is not back lacks. One that fails again and again may be healthy just now. */
    private Map<TrialJob, String> unhealthyJobs(JobWatch watch, boolean withAnswers) {
        Map<TrialJob, String> found = new HashMap<>();
        unhealthy.ifPresent(words -> {
            jobs.all.forEach(job ->
                    job.shortcomings().ifPresent(own -> found.put(job, own + (withAnswers ? job.checkAnswers() : ""))));
            if (found.isEmpty()) {
                TrialJob last = Collections.max(jobs.all, Comparator.comparingLong(watch::lastIncomplete));
                found.put(last, "it does not stay healthy: " + words);
            }
        });
        return found;
    }

    private long now() {
        return cluster.timeline().nanos();
    }
}
