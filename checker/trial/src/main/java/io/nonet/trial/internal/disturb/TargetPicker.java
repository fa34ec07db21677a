package io.nonet.trial.internal.disturb;

import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.ClusterClients;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.traffic.Leader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Picks the task groups, tasks and clients that a disturbance hits, and remembers which it has not hit yet. */
public final class TargetPicker {
    public final Random random;

    private final Setup setup;
    private final Cluster cluster;
    private final ClusterClients clusterClients;
    private final TrialJobs jobs;
    private final Set<Group> aimedAt = new LinkedHashSet<>();
    private final Set<Group> hit = new HashSet<>();
    private final Map<Group, Deque<String>> tasksLeft = new LinkedHashMap<>();

    /** The members of each replicated database that were not hit yet. */
    private final Map<Group, Set<Member>> membersLeft = new LinkedHashMap<>();

    /** The ids of the allocations that were hit as members. */
    private final Set<String> membersHit = new HashSet<>();

    /** The kinds of members, in the order in which they are hit. */
    private enum Member {
        LEADER,
        FOLLOWER
    }

    TargetPicker(Setup setup, Random random) {
        this.setup = setup;
        this.cluster = setup.cluster();
        this.clusterClients = setup.cluster().clients();
        this.jobs = setup.jobs();
        this.random = random;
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

    /**
     * The next group for a disturbance that hits one at a time. Unless the user has named a service, it aims only at the groups for which it
     * runs by default, if there are any.
     */
    Optional<Group> next(
            BiFunction<Group, Members, Optional<SelectionReason>> selectionReason, Predicate<Group> which) {
        Predicate<Group> callsForIt = group -> selectionReason
                .apply(group, new Members(jobs.groups()))
                .filter(SelectionReason::isDefault)
                .isPresent();
        boolean narrows = setup.service().isEmpty() && jobs.groups().stream().anyMatch(callsForIt);
        return aimAt(narrows ? callsForIt : which).stream().findFirst();
    }

    /** One of a group's running instances. */
    Allocation pickInstance(Group group) {
        List<Allocation> running = jobs.running().stream()
                .filter(group::has)
                .sorted(Comparator.comparing(Phrases::name))
                .toList();
        if (running.isEmpty()) {
            throw new InconclusiveException("no instance of " + group + " runs that could be disturbed");
        }
        hits(group);
        return running.get(random.nextInt(running.size()));
    }

    /** The groups that the disturbance aims at, and has not hit yet. */
    private List<Group> missed() {
        return aimedAt.stream()
                .filter(group -> !hit.contains(group) || hasMembersLeft(group))
                .toList();
    }

    void hits(Group group) {
        hit.add(group);
    }

    /** Whether a group is a replicated store, of which not both the leader and another member were hit. */
    boolean hasMembersLeft(Group group) {
        return !membersLeft.getOrDefault(group, Set.of()).isEmpty();
    }

    /** Whether an instance of a replicated store is what is to be hit next: first the leader, then another. */
    boolean isNext(Group group, Leader leader, Allocation instance) {
        Member role = member(leader, instance);
        // The leader that was hit is usually a follower by now. Of two members it is then the only one.
        boolean isRepeat = role == Member.FOLLOWER && membersHit.contains(instance.id()) && group.count() > 2;
        return membersLeft.computeIfAbsent(group, any -> EnumSet.allOf(Member.class)).stream()
                        .findFirst()
                        .equals(Optional.of(role))
                && !isRepeat;
    }

    /** Call it for a group of which {@link #isNext} was asked. */
    void hits(Group group, Leader leader, Allocation instance) {
        requireNonNull(membersLeft.get(group)).remove(member(leader, instance));
        membersHit.add(instance.id());
    }

    private static Member member(Leader leader, Allocation instance) {
        return leader.allocation().equals(instance.id()) ? Member.LEADER : Member.FOLLOWER;
    }

    /** Whether the disturbance hits single groups, and not this one. */
    public boolean spared(Group group) {
        return !aimedAt.isEmpty() && !hit.contains(group);
    }

    /**
     * Picks the client that runs most of the groups that were not hit yet, the leaders of their stores, and most of their instances. Among equals it takes one with the
     * fewest single instances of groups that it does not aim at, whose outage would hide what it wants to see; among those, one at random.
     */
    NodeSpec pickClient(Predicate<Group> which) {
        List<Group> groups = aimAt(which);
        List<Allocation> running = jobs.running();
        Map<String, List<Allocation>> byClient = running.stream()
                .filter(allocation -> groups.stream().anyMatch(group -> group.has(allocation)))
                .collect(Collectors.groupingBy(Allocation::nodeName, TreeMap::new, Collectors.toList()));
        Map<Group, Leader> leaders = new LinkedHashMap<>();
        groups.forEach(group -> setup.clients()
                .leaderIn(group)
                .filter(leader -> running.stream()
                        .anyMatch(one -> group.has(one) && one.id().equals(leader.allocation())))
                .ifPresent(leader -> leaders.put(group, leader)));
        // A leader that is not known, or whose client may have to stay, is not aimed at.
        leaders.entrySet()
                .removeIf(own ->
                        running.stream().anyMatch(one -> own.getKey().has(one) && runsNeededVault(one.nodeName())));
        groups.stream().filter(group -> !leaders.containsKey(group)).forEach(membersLeft::remove);
        List<Allocation> next = new ArrayList<>();
        leaders.forEach((group, leader) -> running.stream()
                .filter(one -> group.has(one) && isNext(group, leader, one))
                .forEach(next::add));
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
                        .thenComparingLong(
                                own -> own.stream().filter(next::contains).count())
                        .thenComparingInt(List::size)
                        .thenComparingLong(own -> -bystanders(own.get(0).nodeName(), running)))
                .orElseThrow(() -> new InconclusiveException("no client runs an instance that could be disturbed"));
        String client = there.get(0).nodeName();
        jobs.groups().stream()
                .filter(which)
                .filter(group -> running.stream()
                        .anyMatch(one -> group.has(one) && one.nodeName().equals(client)))
                .forEach(this::hits);
        leaders.forEach((group, leader) -> there.stream().filter(group::has).forEach(one -> hits(group, leader, one)));
        return disturbs(cluster.topology().node(client));
    }

    /** The number of groups that it does not aim at, and whose only instance runs on a client. */
    private long bystanders(String client, List<Allocation> running) {
        return jobs.groups().stream()
                .filter(group -> group.count() == 1 && !aimedAt.contains(group))
                .filter(group -> running.stream()
                        .anyMatch(one -> group.has(one) && one.nodeName().equals(client)))
                .count();
    }

    /** Whether a node has the cluster's only Vault server, and a job needs that. */
    boolean runsNeededVault(String node) {
        return cluster.topology().vaultNode().map(NodeSpec::name).equals(Optional.of(node))
                && jobs.groups().stream().anyMatch(Group::usesVault);
    }

    /** From now on, trouble with this node is the disturbance's doing. Call it before each hit. Returns the node. */
    NodeSpec disturbs(NodeSpec node) {
        setup.disturbed().put(node.name(), cluster.timeline().nanos());
        if (node.is(Role.NOMAD_CLIENT)) {
            clusterClients.askServersOtherThan(node);
        }
        return node;
    }

    /** Aims at each lasting task of the groups. Returns the names of those that were not hit yet; remove each that you hit. */
    Map<Group, Deque<String>> aimAtTasks() {
        aimAt(any -> true).forEach(group -> tasksLeft.putIfAbsent(group, new ArrayDeque<>(group.lastingTasks())));
        return Collections.unmodifiableMap(tasksLeft);
    }

    /** What the disturbance aims at and has not hit yet, in words, for each group that has such a thing. */
    public Map<Group, List<String>> left() {
        Map<Group, List<String>> left = new LinkedHashMap<>();
        missed().forEach(group ->
                left.put(group, List.of(hit.contains(group) ? "another member of " + group : group.toString())));
        tasksLeft.forEach((group, tasks) -> {
            if (!tasks.isEmpty()) {
                left.putIfAbsent(
                        group,
                        tasks.stream()
                                .sorted()
                                .map(task -> "task " + task + " of " + group)
                                .toList());
            }
        });
        return left;
    }
}
