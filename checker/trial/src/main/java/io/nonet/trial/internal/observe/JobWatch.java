package io.nonet.trial.internal.observe;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Watches the jobs while a disturbance, such as a drain, runs. It reads their health from Nomad and Consul, and counts their running copies
 * by the processes on the clients.
 */
public final class JobWatch implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(300);
    /** A look at the processes costs a command on each client. */
    private static final Duration BETWEEN_COUNTS = Duration.ofMillis(700);

    /** Groups with fewer healthy instances than their count. */
    private final Spans<Group> incomplete = new Spans<>();
    /** Groups without a healthy instance. */
    public final Spans<Group> down = new Spans<>();
    /** Services of which no group has a healthy instance. */
    public final Spans<String> servicesDown = new Spans<>();

    private static final Duration TO_SEE_AN_EVENT = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final Machines machines;
    private final TrialJobs jobs;
    private final Spans<Group> tooMany = new Spans<>();
    /** The most copies of each group that ran at once, as the names of their clients. */
    private final Map<Group, List<String>> mostCopies = new ConcurrentHashMap<>();
    /** The allocations that have run since the watch began, by their ids. */
    private final Map<String, Allocation> known = new ConcurrentHashMap<>();

    /** The allocations that have ended, and were then seen without a process. */
    private final Set<String> gone = new HashSet<>();

    private final Set<String> endedBefore;
    private final RepeatedWork health;
    private final RepeatedWork copies;

    private volatile Optional<Instant> timeZero = Optional.empty();

    private Set<List<?>> lastStates = Set.of();
    private volatile long lastChange;

    public JobWatch(Cluster cluster, Machines machines, TrialJobs jobs) {
        this.cluster = cluster;
        this.machines = machines;
        this.jobs = jobs;
        this.endedBefore = jobs.all.stream()
                .filter(job -> !job.isBatch())
                .flatMap(job -> job.running.allocations().stream())
                .filter(Allocation::isEnded)
                .map(Allocation::id)
                .collect(Collectors.toSet());
        lookAtHealth();
        this.health = RepeatedWork.start(PAUSE, List.of(this::lookAtHealth));
        this.copies = RepeatedWork.start(BETWEEN_COUNTS, List.of(this::countCopies));
    }

    /** Looks now. The watch does so by itself, but may not yet have seen what has just ended a wait, such as the end of a batch job. */
    public synchronized void lookAtHealth() {
        List<AllocationHealth> all;
        try {
            all = jobs.health();
        } catch (ClientException e) {
            // The spans stay as they are, but nobody knows that the jobs did.
            lastChange = cluster.timeline().nanos();
            return;
        }
        long now = cluster.timeline().nanos();
        Set<List<?>> states = all.stream()
                .map(one -> List.of(one.allocation().id(), one.allocation().taskStates(), one.isHealthy()))
                .collect(Collectors.toSet());
        if (!states.equals(lastStates)) {
            lastStates = states;
            lastChange = now;
        }
        all.stream()
                .map(AllocationHealth::allocation)
                .filter(allocation -> !endedBefore.contains(allocation.id()))
                .forEach(allocation -> known.merge(allocation.id(), allocation, EventHistory::merge));
        all.stream()
                .flatMap(one -> one.allocation().taskStates().values().stream())
                .flatMap(task -> task.events().stream())
                .flatMap(event -> Stream.ofNullable(event.time()))
                .max(Comparator.naturalOrder())
                .map(newest -> newest.minusNanos(now))
                .filter(zero -> timeZero.map(zero::isAfter).orElse(true))
                .ifPresent(zero -> timeZero = Optional.of(zero));
        Function<Group, Stream<AllocationHealth>> healthy =
                group -> all.stream().filter(one -> one.isHealthy() && group.has(one.allocation()));
        ToLongFunction<Group> whole = group -> healthy.apply(group)
                .map(group::withTasks)
                .filter(AllocationHealth::isHealthy)
                .count();
        incomplete.update(groups(group -> whole.applyAsLong(group) < group.count()), now);
        // A service goes by its checks, whatever the tasks beside it do.
        Set<Group> without = groups(group -> !jobs.isAdded(group)
                && (group.services().isEmpty()
                        ? whole.applyAsLong(group) == 0
                        : healthy.apply(group).findAny().isEmpty()));
        down.update(without, now);
        servicesDown.update(
                without.stream()
                        .flatMap(group -> group.services().stream().map(ServiceBlock::name))
                        .filter(name -> without.containsAll(groups(group -> group.provides(name))))
                        .collect(Collectors.toSet()),
                now);
    }

    private Set<Group> groups(Predicate<Group> which) {
        return jobs.groups().stream().filter(which).collect(Collectors.toSet());
    }

    private void countCopies() {
        List<Allocation> possible = known.values().stream()
                .filter(one -> !gone.contains(one.id()))
                .filter(one -> !one.clientStatus().equals("pending"))
                .filter(one ->
                        TrialJob.isPlaced(one) || machines.of(one.nodeName()).isUp())
                .toList();
        Set<String> alive = new HashSet<>();
        if (!groups(group -> possible.stream().filter(group::has).count() > group.count())
                .isEmpty()) {
            Parallel.map(cluster.topology().nomadClients(), this::aliveIfUp).forEach(alive::addAll);
            // A lost one may still be started by its client.
            possible.stream()
                    .filter(one -> one.isEnded() && !one.clientStatus().equals("lost") && !alive.contains(one.id()))
                    .forEach(one -> gone.add(one.id()));
        }
        Set<Group> found = new HashSet<>();
        for (Group group : jobs.groups()) {
            List<String> clients = allocations(group).stream()
                    .filter(allocation -> alive.contains(allocation.id()))
                    .map(Allocation::nodeName)
                    .sorted()
                    .toList();
            if (clients.size() > group.count()) {
                found.add(group);
                mostCopies.merge(group, clients, (old, now) -> now.size() > old.size() ? now : old);
            }
        }
        tooMany.update(found, cluster.timeline().nanos());
    }

    private Set<String> aliveIfUp(NodeSpec client) {
        try {
            return AllocationsScript.allocationsAlive(machines.of(client));
        } catch (MachineException e) {
            // Nothing runs on a machine that is off.
            return Set.of();
        }
    }

    /** When a task or the health of an instance last changed, on the timeline. */
    public long lastChange() {
        return lastChange;
    }

    /** When a job last lacked a healthy instance, on the timeline; 0 if it never did. */
    public long lastIncomplete(TrialJob job) {
        return job.groups.stream()
                .flatMap(group -> incomplete.of(group).stream())
                .mapToLong(Span::last)
                .max()
                .orElse(0);
    }

    /** The allocations of a group that have run since the watch began, as they were last seen, but with all their events. */
    public List<Allocation> allocations(Group group) {
        return known.values().stream()
                .filter(group::has)
                .sorted(Comparator.comparingLong(Allocation::createIndex))
                .toList();
    }

    /**
     * When the timeline began, by the clients' clock. An event that was seen at once tells it to a fraction of a second, which is too
     * rough to order a signal and a request. So this computer's clock counts if it agrees, as it does with containers.
     */
    public Optional<Instant> timeZero() {
        Instant own = cluster.timeline().instant().minusNanos(cluster.timeline().nanos());
        return timeZero.map(seen -> Duration.between(seen, own).abs().compareTo(TO_SEE_AN_EVENT) < 0 ? own : seen);
    }

    /** Present if more copies of a group ran than its count. */
    public Optional<GroupRecord.Copies> copies(Group group) {
        return tooMany.of(group)
                .map(span -> new GroupRecord.Copies(mostCopies.getOrDefault(group, List.of()), span.longest()));
    }

    /** Ends the watch. Results stay available. */
    @Override
    public void close() {
        try (health) {
            copies.close();
        }
    }
}
