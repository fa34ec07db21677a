package io.nonet.trial.internal.jobs;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.Nodes;
import io.nonet.client.nomad.PlacementFailure;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.health.StartBlocker;
import io.nonet.jobs.internal.health.Uptime;
import io.nonet.jobs.internal.mistakes.LostBehaviour;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.jobs.internal.prepare.PlannedJob;
import io.nonet.jobs.internal.running.ClusterJob;
import io.nonet.jobs.internal.running.JobTimes;
import io.nonet.jobs.internal.running.SubmittedJob;
import io.nonet.observe.internal.Repair;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.trial.internal.round.ClientTimes;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One of the user's jobs while a trial ({@code nonet try}) runs it on one cluster. Its methods ask Nomad and Consul, and throw a
 * {@link ClientException} if these do not answer.
 */
public final class TrialJob {
    /** The time allowed for a client that is back to report what it has done meanwhile. */
    private static final Duration TO_HEAR_OF_ALL_RUNS = Duration.ofSeconds(3);

    /** The name of its file. */
    public final String file;

    public final SubmittedJob running;
    public final JobModel model;
    public final List<Group> groups;
    public final Substitutes substitutes;
    public final Duration startLimit;
    final JobNeeds.Dispatch dispatch;

    /** The job that was submitted. It differs from {@link #running} for a launch of a periodic or parameterized job. */
    final RunningJob submitted;

    final Uptime uptime;

    /** Whether Nonet has promoted the canaries of its start. */
    public volatile boolean wasPromoted;

    TrialJob(Cluster cluster, AgentSystems systems, ClusterTimers timers, JobFile file, PlannedJob planned) {
        this.file = file.name();
        this.substitutes = planned.substitutes();
        this.dispatch = file.needs().dispatch();
        this.running = new ClusterJob(cluster, planned.spec(), planned.model());
        this.submitted = running;
        this.model = planned.model();
        this.uptime = Uptime.forRecovery(model, cluster.timeline());
        this.startLimit = new JobTimes(planned.spec()).startLimit();
        this.groups = model.groups().stream()
                .map(group -> Group.of(
                        model,
                        group,
                        planned.counts().getOrDefault(group.name(), 0),
                        Placement.scheduler(cluster.topology())))
                .filter(group -> group.count() > 0)
                .map(group -> group.on(times(cluster, systems, timers, group)))
                .map(group -> cluster.topology().namesVersion(Agent.NOMAD)
                        ? group
                        : group.onAssumedVersion(LostBehaviour.of(file.hcl(), model, group.block())))
                .toList();
    }

    /** One launch of a batch job. */
    TrialJob(TrialJob job, RunningJob launch) {
        this.file = job.file;
        this.substitutes = job.substitutes;
        this.dispatch = job.dispatch;
        this.running = SubmittedJob.of(launch);
        this.submitted = job.submitted;
        this.model = job.model;
        this.uptime = job.uptime;
        this.startLimit = job.startLimit;
        this.groups = job.groups.stream().map(group -> group.in(launch.id())).toList();
    }

    private static ClientTimes times(Cluster cluster, AgentSystems systems, ClusterTimers timers, Group group) {
        List<NodeSpec> own = ClientProperties.allowing(cluster.topology(), group.block());
        AgentTimers clients = own.isEmpty() || own.equals(cluster.topology().nomadClients())
                ? timers.clients()
                : systems.nomad().timers(own);
        return new ClientTimes(clients.maxKillTimeout(), timers.servers().heartbeatInterval());
    }

    /** Returns the ID in its file. */
    public String id() {
        return submitted.id();
    }

    /** When Nomad would launch it next; empty unless it is periodic. */
    public Optional<Instant> nextLaunch() {
        return model.periodic().flatMap(any -> submitted.nomad().jobs().nextLaunch(submitted.spec()));
    }

    public JobSpec spec() {
        return running.spec();
    }

    public int count() {
        return groups.stream().mapToInt(group -> group.count()).sum();
    }

    public boolean isSystem() {
        return model.isSystem();
    }

    public boolean isBatch() {
        return model.isBatch();
    }

    /** The only client that a group's constraints and host volumes allow, in a cluster of several. */
    public Optional<NodeSpec> onlyClientOf(Group group) {
        Topology topology = running.cluster().topology();
        List<NodeSpec> allowed = ClientProperties.allowing(topology, group.block());
        if (!group.block().hostVolumes().isEmpty()) {
            allowed =
                    allowed.stream().filter(client -> hasVolumes(client, group)).toList();
        }
        return allowed.size() == 1 && topology.nomadClients().size() > 1 && !isSystem()
                ? Optional.of(allowed.get(0))
                : Optional.empty();
    }

    /** Whether it has all volumes of one instance. Nomad also knows those that were added to the running cluster. */
    private boolean hasVolumes(NodeSpec client, Group group) {
        Nodes nodes = running.nomad().nodes();
        Set<String> offered = nodes.current(client.name())
                .map(node -> nodes.hostVolumes(node.id()).keySet())
                .orElse(Set.of());
        return group.block().volumes().stream()
                .allMatch(volume -> group.block().namesOf(volume).stream().anyMatch(offered::contains));
    }

    /**
     * How long it must stay healthy: until its checks would have noticed a failure. Clients that ask the same notice it at once, so with them
     * a check that runs seldom costs no time.
     */
    Duration stableTime(Collection<ServiceProbe> probes) {
        if (isBatch()) {
            return TO_HEAR_OF_ALL_RUNS;
        }
        Duration byChecks = new JobTimes(spec()).look();
        boolean isAsked = groups.stream()
                .allMatch(group -> !group.services().isEmpty()
                        && group.services().stream()
                                .allMatch(service -> service.checks().isEmpty()
                                        || probes.stream().anyMatch(probe -> probe.coversChecksOf(service))));
        return isAsked ? Collections.min(List.of(byChecks, Requests.LATELY)) : byChecks;
    }

    /** Whether the version that was just submitted gets canaries that Nomad does not promote. Waits until it is scheduled. */
    boolean hasCanariesToPromote() {
        if (model.groups().stream()
                .allMatch(group -> !group.update().settings().contains("canary")
                        || group.update().settings().contains("auto_promote"))) {
            return false;
        }
        Polling.await("the evaluation of job " + id(), Polling.SOON)
                .until(() -> running.nomad().jobs().history(id()).evaluations().stream()
                        .noneMatch(one -> one.status().equals("pending")));
        return running.deployment()
                .filter(deployment -> deployment.status().equals("running")
                        && deployment.statusDescription().contains("requires manual promotion"))
                .isPresent();
    }

    public boolean deploymentMayHang() {
        return isSystem()
                && VersionFacts.SYSTEM_DEPLOYMENTS_HANG.holdsIn(
                        running.cluster().topology());
    }

    public boolean looksUp(TrialJob other) {
        return groups.stream().anyMatch(group -> other.groups.stream().anyMatch(group::looksUp));
    }

    /** The health of its allocations now. Each look counts towards their {@link Uptime}. */
    List<AllocationHealth> health() {
        List<AllocationHealth> health = running.health();
        uptime.look(health, AllocationHealth::allocation, AllocationHealth::isHealthy);
        return health;
    }

    /** Whether a wait for its start is of no use after a blocker has lasted for so long. */
    public boolean isEndedBy(StartBlocker blocker, Duration lasted) {
        return blocker.endsWait(lasted, startLimit.isZero() ? StartBlocker.Limit.USUAL : StartBlocker.Limit.OF_FILE);
    }

    /** What its instances that look healthy have yet to prove; empty if they have stayed up. */
    Optional<String> unproven(List<AllocationHealth> health) {
        return uptime.look(health, AllocationHealth::allocation, AllocationHealth::isHealthy);
    }

    /** Words if Nomad's deployment has refused an instance that runs, such as one that got healthy too late. */
    Optional<String> refusedInstance() {
        for (Allocation allocation : running.running()) {
            Allocation.DeploymentHealth verdict = allocation.deploymentStatus();
            if (verdict != null && Boolean.FALSE.equals(verdict.healthy())) {
                return Optional.of(
                        "Nomad has marked " + Phrases.name(allocation)
                                + " as unhealthy for good, since it was not healthy for its min_healthy_time before its healthy_deadline");
            }
        }
        return Optional.empty();
    }

    /** Why not all instances are healthy; empty if they are, and no others run. A batch job must be over instead. */
    public Optional<String> shortcomings() {
        return shortcomings(allocation -> true, Map.of());
    }

    /**
     * Works like the overload above, but for some of the allocations.
     *
     * @param excused the groups that need only the instances that Nomad has placed
     */
    public Optional<String> shortcomings(Predicate<Allocation> counts, Map<Group, String> excused) {
        return shortcomings(health(), counts, excused);
    }

    /** Works like the overload above, but for health that was read before. */
    Optional<String> shortcomings(
            List<AllocationHealth> all, Predicate<Allocation> counts, Map<Group, String> excused) {
        if (isBatch()) {
            return Optional.of("its work is not over").filter(any -> !running.isOver());
        }
        List<String> found = new ArrayList<>();
        for (Group group : groups) {
            List<AllocationHealth> own = all.stream()
                    .filter(health -> group.has(health.allocation()) && counts.test(health.allocation()))
                    .map(group::withTasks)
                    .toList();
            long healthy = own.stream().filter(AllocationHealth::isHealthy).count();
            long placed =
                    own.stream().filter(health -> isPlaced(health.allocation())).count();
            long wanted = excused.containsKey(group) ? placed : group.count();
            if (healthy != wanted || placed != wanted) {
                found.add(group + " has " + healthy + " of " + group.count() + " healthy instances" + why(group, own));
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", found));
    }

    /** What the failing checks of its newest allocation with any got, in lines that each begin with a line break. */
    public String checkAnswers() {
        return running.running().stream()
                .sorted(Comparator.comparingLong(Allocation::createIndex).reversed())
                .map(allocation -> CheckAnswers.lines(CheckAnswers.of(running, allocation)))
                .filter(lines -> !lines.isEmpty())
                .findFirst()
                .orElse("");
    }

    private String why(Group group, List<AllocationHealth> own) {
        String unplaced = unplaced().get(group);
        if (unplaced != null) {
            return ": Nomad cannot place more (" + unplaced + ")";
        }
        return own.stream()
                .filter(health -> !health.isHealthy()
                        && health.allocation().desiredStatus().equals("run"))
                .max(Comparator.comparingLong(health -> health.allocation().createIndex()))
                .map(health -> ": " + Phrases.name(health.allocation()) + " is not, since "
                        + String.join(", ", health.shortcomings())
                                .replaceFirst("^(?=pending|failed|complete)", "it is "))
                .orElse("");
    }

    /** The groups of which Nomad cannot place an allocation now, each with the reason. */
    public Map<Group, String> unplaced() {
        Map<String, PlacementFailure> failed =
                JobVersion.unplaced(running.nomad().jobs().history(running.id()).evaluations());
        Map<Group, String> reasons = new LinkedHashMap<>();
        for (Group group : groups) {
            PlacementFailure failure = failed.get(group.name());
            if (failure != null) {
                reasons.put(group, Placement.error(spec(), failure));
            }
        }
        return reasons;
    }

    /** The groups that do without an instance while its client is out of reach: by their own wish, or for lack of room. */
    public Map<Group, String> notReplaced() {
        Map<Group, String> reasons = unplaced();
        groups.stream()
                .filter(Group::waitsForItsClient)
                .forEach(group -> reasons.put(group, "it waits for its client"));
        return reasons;
    }

    /** Whether an allocation has failed that Nomad will never replace, as after a failed deployment, or without attempts to reschedule. */
    boolean isGivenUp() {
        // Its allocations and Nomad's plans are read one after the other, so only a second look rules out a change
        // between them.
        return !isSystem()
                && !isBatch()
                && IntStream.range(0, 2).allMatch(look -> groups.stream().anyMatch(abandonedIn(running.allocations())));
    }

    private Predicate<Group> abandonedIn(List<Allocation> all) {
        return group ->
                all.stream().filter(group::has).filter(TrialJob::isPlaced).count() < group.count()
                        && all.stream()
                                .filter(group::has)
                                .anyMatch(one -> hasFailed(one)
                                        && one.desiredStatus().equals("run")
                                        && one.nextAllocation().isEmpty())
                        && (group.block().reschedule().isOff() || !hasPlans());
    }

    /** Has Nomad stop an instance and start another. For a system job that takes a second evaluation, once the instance has ended. */
    public void replace(Group group, Allocation instance) {
        var allocations = running.nomad().allocations();
        allocations.stop(instance.id());
        if (model.isSystem()) {
            new Waits(running.cluster().timeline())
                    .forCluster(
                            Phrases.name(instance) + " has ended",
                            group.shutdownDelay().plus(group.killTimeout()).plus(Waits.RECOVERY),
                            Waits.that(() ->
                                    allocations.read(instance.id()).stream().allMatch(Allocation::isEnded)));
            Repair.perform(
                    running.cluster().timeline(),
                    "have Nomad replace the instance of job " + id() + " that Nonet has stopped",
                    () -> running.nomad().jobs().evaluate(running.id()));
        }
    }

    private boolean hasPlans() {
        var history = running.nomad().jobs().history(running.id());
        return history.evaluations().stream()
                        .anyMatch(one -> Set.of("pending", "blocked").contains(one.status()))
                || history.deployments().stream()
                        .anyMatch(one ->
                                !Set.of("successful", "failed", "cancelled").contains(one.status()));
    }

    /** Whether the last three allocations of an instance have failed, and the default delay now makes Nomad wait for two minutes. */
    public boolean keepsFailing() {
        List<Group> withDefaultDelay = groups.stream()
                .filter(group -> group.block().reschedule().delay().isEmpty())
                .toList();
        return running.allocations().stream()
                .filter(one -> withDefaultDelay.stream().anyMatch(group -> group.has(one)))
                .sorted(Comparator.comparingLong(Allocation::createIndex).reversed())
                .collect(Collectors.groupingBy(Allocation::name))
                .values()
                .stream()
                .anyMatch(lives -> lives.stream().takeWhile(TrialJob::hasFailed).count() >= 3);
    }

    private static boolean hasFailed(Allocation allocation) {
        return allocation.clientStatus().equals("failed");
    }

    /** Whether an allocation should run, and does or is about to. */
    public static boolean isPlaced(Allocation allocation) {
        return allocation.desiredStatus().equals("run")
                && (allocation.isRunning() || allocation.clientStatus().equals("pending"));
    }
}
