package io.nonet.scenarios.trial;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.MachineFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Parallel;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a disturbance works with: it picks its victims here, injects its faults, and leaves what it has found. */
final class Stage {
    /** Long enough for a task that asks an agent every few seconds to notice that it is gone. */
    private static final Duration SHORTEST_FAULT = Duration.ofSeconds(3);

    /** For templates to be rendered again and programs to reload, after all instances are healthy. */
    private static final Duration TO_SUCCEED_AGAIN = Duration.ofSeconds(30);

    /** When the disturbance began, on the timeline. */
    final long begin;

    final Cluster cluster;
    final Story story;
    final Waits waits;
    final Jobs jobs;
    final Limits limits;
    final Random random;

    /** The tasks of each group that are still to be killed. */
    final Map<Group, Deque<String>> tasksToKill = new LinkedHashMap<>();

    /** What must be undone after the verdict, the last change first. */
    final Deque<Runnable> toUndo;

    private final Setup setup;
    private final CheckRuns check;
    private final Set<Group> aimedAt = new LinkedHashSet<>();
    private final Set<Group> hit = new HashSet<>();
    private final Map<Job, List<Finding>> findings = new HashMap<>();
    private final List<String> evidence = new ArrayList<>();
    private final Map<Probe, String> failing = new HashMap<>();
    private long injectedAt;
    private long provedAt;
    private long heldUntil;
    private long healedAt;

    Stage(Setup setup, CheckRuns check, Random random, Deque<Runnable> toUndo) {
        this.toUndo = toUndo;
        this.cluster = setup.cluster();
        this.story = new Story(cluster.timeline());
        this.waits = new Waits(cluster.timeline());
        this.begin = cluster.timeline().nanos();
        this.jobs = setup.jobs();
        this.limits = setup.limits();
        this.random = random;
        this.setup = setup;
        this.check = check;
    }

    /** Aims at these of the groups, or only at those with the user's service if there are any. Returns those that were not hit yet. */
    List<Group> aimAt(Predicate<Group> which) {
        List<Group> all = jobs.groups().stream().filter(which).toList();
        List<Group> chosen = all.stream()
                .filter(group -> setup.service().filter(group::provides).isPresent())
                .toList();
        aimedAt.addAll(chosen.isEmpty() ? all : chosen);
        return missed();
    }

    /** The groups that the disturbance aims at, and has not hit yet. */
    private List<Group> missed() {
        return aimedAt.stream().filter(group -> !hit.contains(group)).toList();
    }

    /** Whether the disturbance has hit all that it aims at. */
    boolean isComplete() {
        return missed().isEmpty() && tasksToKill.values().stream().allMatch(Deque::isEmpty);
    }

    void hits(Group group) {
        hit.add(group);
    }

    /** Whether the disturbance hits single groups, and not this one. */
    boolean spared(Group group) {
        return !aimedAt.isEmpty() && !hit.contains(group);
    }

    /** Picks the client that runs most of the groups that were not hit yet, and most of their instances; at random among equals. */
    NodeSpec pickClient(Predicate<Group> which) {
        List<Group> groups = aimAt(which);
        List<Allocation> running = jobs.running();
        Map<String, List<Allocation>> byClient = running.stream()
                .filter(allocation -> groups.stream().anyMatch(group -> group.has(allocation)))
                .collect(Collectors.groupingBy(Allocation::nodeName, TreeMap::new, Collectors.toList()));
        List<String> clients = new ArrayList<>(byClient.keySet());
        Collections.shuffle(clients, random);
        if (clients.size() > 1) {
            clients.removeIf(this::runsNeededVault);
        }
        List<Allocation> there = clients.stream()
                .map(byClient::get)
                .max(Comparator.comparingLong((List<Allocation> own) -> groups.stream()
                                .filter(group -> own.stream().anyMatch(group::has))
                                .count())
                        .thenComparingInt(List::size))
                .orElseThrow(() -> new InconclusiveException("no client runs an instance that could be disturbed"));
        String client = there.get(0).nodeName();
        jobs.groups().stream()
                .filter(which)
                .filter(group -> running.stream()
                        .anyMatch(one -> group.has(one) && one.nodeName().equals(client)))
                .forEach(this::hits);
        return disturbs(cluster.topology().node(client));
    }

    /** Whether a node has the cluster's only Vault server, and a job needs that. */
    boolean runsNeededVault(String node) {
        return cluster.topology().vaultNode().map(NodeSpec::name).equals(Optional.of(node))
                && jobs.groups().stream().anyMatch(Group::usesVault);
    }

    /** From now on, trouble with this node is the disturbance's doing. Returns the node. */
    NodeSpec disturbs(NodeSpec node) {
        setup.disturbed().add(node.name());
        if (node.is(Role.NOMAD_CLIENT)) {
            cluster.askServersOtherThan(node);
        }
        return node;
    }

    /** A fault that cuts a client's power, without taking Nonet's own clients with it. */
    Fault powerCut(NodeSpec client) {
        return new MachineFault(leave(client).name());
    }

    /** Lets Nonet's own clients do without a node. Returns it. */
    NodeSpec leave(NodeSpec node) {
        setup.clients().leave(node);
        return node;
    }

    /** Call it after all nodes were off. */
    void restartRelay() {
        setup.clients().restartRelay();
    }

    /** Those to break. */
    List<Dependency> dependencies() {
        return setup.chosenDependencies();
    }

    /** The groups that may feel it if a dependency breaks, its caller first. */
    List<Group> callersOf(Dependency dependency) {
        return dependency.withTheirCallers(setup.dependencies());
    }

    boolean hasCheck() {
        return check.exists();
    }

    List<Requests> requestsSince(long nanos) {
        return setup.requestsSince(nanos);
    }

    void notShown(Job job, String why) {
        found(job, Findings.note(Findings.NOT_SHOWN, "Not shown for job " + job.id() + ": " + why + "."));
    }

    /** Records what shows that the disturbance took effect. From now on the user's check runs. */
    void tookEffect(String proof) {
        evidence.add(proof);
        check.begin();
    }

    /** What shows that the disturbance took effect. */
    String evidence() {
        return String.join("; ", evidence);
    }

    /** When a fault was last injected, on the timeline; 0 if none was. */
    long injectedAt() {
        return injectedAt;
    }

    /** The same for its proof. */
    long provedAt() {
        return provedAt;
    }

    /** Why the user's check failed under the last fault, for each run that did. */
    List<String> checkErrors() {
        return check.between(provedAt, heldUntil).stream()
                .flatMap(run -> run.error().stream())
                .toList();
    }

    /** When the healing of the last fault began. */
    long heldUntil() {
        return heldUntil;
    }

    /** The same for its healing. */
    long healedAt() {
        return healedAt;
    }

    void found(Job job, Finding finding) {
        findings.computeIfAbsent(job, any -> new ArrayList<>()).add(finding);
    }

    List<Finding> findings(Job job) {
        return findings.getOrDefault(job, List.of()).stream().distinct().toList();
    }

    boolean hasFailure() {
        return !failing.isEmpty() || findings.values().stream().anyMatch(Findings::anyFailure);
    }

    /** Injects a fault that affects tasks, runs an action once it takes effect, holds it, heals it, and waits for the cluster. */
    void withFault(Fault fault, Runnable meanwhile) {
        during(fault, meanwhile);
        awaitCluster();
    }

    /** The same without the wait, for a cluster that is still disturbed in another way. */
    Injection during(Fault fault, Runnable meanwhile) {
        return inject(fault, proof -> {
            tookEffect(proof);
            meanwhile.run();
            hold();
        });
    }

    /**
     * The same for a fault of the cluster's own agents. The user's check runs only after the cluster has coped with it and before it is
     * healed, since a check may need the cluster.
     */
    void withClusterFault(Fault fault, Runnable untilCoped) {
        inject(fault, proof -> {
            untilCoped.run();
            tookEffect(proof);
            waits.hold("the jobs have run with the fault for " + SHORTEST_FAULT.toSeconds() + " s", SHORTEST_FAULT);
            hold();
            check.end();
        });
        awaitCluster();
    }

    /** Injects faults in their order, and heals them together, since their targets need each other to start. The action holds them. */
    void withFaults(List<Fault> faults, String what, Runnable meanwhile) {
        List<Injection> injections = new ArrayList<>();
        try {
            injectedAt = cluster.timeline().nanos();
            story.step(
                    "inject the faults",
                    () -> faults.forEach(
                            fault -> injections.add(Chaos.on(cluster).inject(fault))));
            story.step("prove the faults", () -> Parallel.forEach(injections, Injection::awaitEffect));
            provedAt = cluster.timeline().nanos();
            tookEffect(what);
            meanwhile.run();
            heldUntil = cluster.timeline().nanos();
        } finally {
            story.step("heal the faults", () -> injections.forEach(Injection::heal));
        }
        healedAt = cluster.timeline().nanos();
        story.step("prove that they are healed", () -> injections.forEach(Injection::awaitHealed));
        awaitCluster();
    }

    private Injection inject(Fault fault, Consumer<String> meanwhile) {
        String what = fault.kind() + " on " + String.join(", ", fault.targets());
        try (Injection injection =
                story.step("inject " + what, () -> Chaos.on(cluster).inject(fault))) {
            injectedAt = injection.orderedAt();
            String proof = story.step("prove the fault", injection::awaitEffect);
            provedAt = cluster.timeline().nanos();
            meanwhile.accept(what + ": " + proof);
            heldUntil = cluster.timeline().nanos();
            story.step("heal the fault", injection::heal);
            healedAt = cluster.timeline().nanos();
            story.step("prove that it is healed", injection::awaitHealed);
            return injection;
        }
    }

    /** Waits until the jobs are healthy and requests succeed. Returns why the jobs are not healthy; empty if they are. */
    Optional<String> awaitBack() {
        Optional<String> unhealthy =
                jobs.awaitHealthy("the jobs are healthy again and stay so", limits.extend(Waits.RECOVERY));
        awaitRequests("requests succeed again", unhealthy.isEmpty());
        return unhealthy;
    }

    private void awaitCluster() {
        story.await("wait until the cluster is ready", Polling.READY_AGAIN, () -> cluster.readiness()
                .recover(Polling.READY_AGAIN));
        evaluateSkippedJobs();
    }

    /** Call it when a client has gone down, returned or become eligible. */
    void evaluateSkippedJobs() {
        new Workarounds(cluster.topology(), cluster.nomad()).evaluateSkippedJobs();
    }

    /** Keeps the cluster as it is for as long as the user wants, and until the user's check has run. */
    void hold() {
        waits.hold("the fault was held for " + limits.hold().toSeconds() + " s more", limits.hold());
        check.awaitRun();
    }

    /**
     * Waits until the instances of a client are healthy on others, as far as Nomad finds room for them.
     *
     * @param excused the groups of a job that Nomad does not move
     */
    void awaitElsewhere(Away away, Function<Job, Map<Group, String>> excused) {
        // A system job runs once on each client.
        List<Job> moving = jobs.all.stream().filter(job -> !job.isSystem()).toList();
        Predicate<Allocation> elsewhere = allocation -> !away.has(allocation.nodeName());
        Function<Job, Optional<String>> missing = job -> job.shortcomings(elsewhere, excused.apply(job));
        Duration limit = jobs.groups().stream()
                .map(group -> group.stopsAfterDisconnect().plusSeconds(group.count))
                .reduce(limits.extend(Waits.RECOVERY), Duration::plus);
        boolean late = waits.until("the jobs run without " + away.name(), limit, () -> moving.stream()
                        .flatMap(job -> missing.apply(job).stream())
                        .findFirst()
                        // Others may need that group, and so cannot get healthy before the client is back.
                        .filter(any -> moving.stream().noneMatch(job -> isAnyDown(job, excused.apply(job), elsewhere))))
                .isPresent();
        for (Job job : moving) {
            Map<Group, String> unplaced = job.unplaced();
            for (Group group : excused.apply(job).keySet()) {
                long placed = placed(job, group, elsewhere);
                if (placed < group.count) {
                    found(job, notMoved(group, placed, away, Optional.ofNullable(unplaced.get(group))));
                }
            }
            missing.apply(job)
                    .filter(any -> late)
                    .ifPresent(words -> found(
                            job,
                            Findings.failure(
                                    "not-replaced",
                                    "after " + limit.toSeconds() + " s without " + away.name() + ", " + words)));
        }
    }

    /**
     * Waits until requests succeed while a client is still away: its return may hide that they would not. Does nothing if a group cannot
     * run without it.
     */
    void awaitRequestsWithout(Away away) {
        Predicate<Allocation> elsewhere = allocation -> !away.has(allocation.nodeName());
        if (!hasFailure() && jobs.all.stream().noneMatch(job -> isAnyDown(job, job.notReplaced(), elsewhere))) {
            awaitRequests("requests succeed without " + away.name(), true);
        }
    }

    /**
     * Waits until requests succeed again, and remembers those that do not.
     *
     * @param hopeful whether that is worth a wait
     */
    void awaitRequests(String what, boolean hopeful) {
        Duration limit = hopeful && failing.isEmpty() ? limits.extend(TO_SUCCEED_AGAIN) : Duration.ZERO;
        setup.awaitRequests(what, limit, begin).forEach(failing::putIfAbsent);
    }

    /** The probes whose requests did not succeed again, each with how they failed. */
    Map<Probe, String> failing() {
        return Collections.unmodifiableMap(failing);
    }

    private static boolean isAnyDown(Job job, Map<Group, String> groups, Predicate<Allocation> elsewhere) {
        return groups.keySet().stream().anyMatch(group -> placed(job, group, elsewhere) == 0);
    }

    private static long placed(Job job, Group group, Predicate<Allocation> where) {
        return job.running.allocations().stream()
                .filter(one -> group.has(one) && Job.isPlaced(one) && where.test(one))
                .count();
    }

    /** @param noRoom why Nomad cannot place the group; empty if the group asks not to be replaced */
    private static Finding notMoved(Group group, long placed, Away away, Optional<String> noRoom) {
        String meanwhile = (placed == 0 ? "It is down" : "It runs " + placed + " of " + group.count + " instances")
                + " for as long as " + away.name() + " is away.";
        return noRoom.map(reason -> Findings.note(
                        "no-spare-client", "There is no spare client for " + group + " (" + reason + "). " + meanwhile))
                .orElseGet(
                        () -> Findings.note(
                                "waits-for-client",
                                "Nomad does not replace an unreachable instance of " + group + ", as its file asks. "
                                        + meanwhile
                                        + " If it may run elsewhere meanwhile, remove replace = false or prevent_reschedule_on_lost."));
    }
}
