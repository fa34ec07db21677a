package io.nonet.reports.model;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.DeploymentChanged;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.MembersChanged;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.State;
import io.nonet.reports.model.Lane.Bar;
import io.nonet.reports.model.Lane.LaneBuilder;
import io.nonet.reports.model.Lane.LaneGroup;
import io.nonet.reports.model.Lane.Tone;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Collects the rows ({@link Lane}) of a report's timeline that show the cluster: leaders and members, nodes and agents, deployments, and
 * allocations. No state is shown for a time in which its machine did not run, or in which nobody could tell it.
 */
final class ClusterLanes {
    private static final int SHORT_ID = 8;
    /** The bars of a node or an agent that started, and did nothing else. */
    private static final List<Tone> STARTED = List.of(Tone.UNKNOWN, Tone.STARTING, Tone.UP);

    /** An election that is shorter only delays what Nomad's clients report. */
    private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final String UNKNOWN = "unknown";

    private final Map<String, LaneBuilder> leadersAndMembers = new TreeMap<>();
    /** By node for machines, by {@code node/agent} for agents. */
    private final Map<String, NodeLane> nodes = new LinkedHashMap<>();
    /** What Nomad's servers report about each node. */
    private final Map<String, LaneBuilder> nodesInNomad = new LinkedHashMap<>();

    private final LimitedLanes deployments = new LimitedLanes("Deployments");
    private final LimitedLanes allocations = new LimitedLanes("Allocations");
    private final Map<String, String> nodesOfAllocations = new HashMap<>();

    private final Map<ClusterSystem, Set<String>> servers = new EnumMap<>(ClusterSystem.class);
    private List<Absence> absences = List.of();

    /** When Nomad has last told of a change of a client, a deployment or an allocation. */
    private long lastNewsNanos;

    private boolean isNomadSilent;

    /** Takes the servers and the absences of machines. */
    void add(AgentHistory agents) {
        absences = agents.absences();
        Stream.of(ClusterSystem.values()).forEach(system -> servers.put(system, agents.servers(system)));
    }

    /** No server answered at the end, so nothing is known after the last change that one has told. */
    void nomadGaveNoAnswer() {
        isNomadSilent = true;
    }

    void add(long nanos, Observation seen) {
        if (seen instanceof NodeRegistered || seen instanceof DeploymentChanged || seen instanceof AllocationChanged) {
            lastNewsNanos = Math.max(lastNewsNanos, nanos);
        }
        if (seen instanceof RunStarted started) {
            for (RunStarted.Node node : started.nodes()) {
                nodeLane(node.name());
                if (started.versions().containsKey("consul")
                        || !started.versions().containsKey("nomad")) {
                    nodeLane(node.name() + "/consul");
                }
                if (node.role().matches("nomad.*|servers.*|.*\\+client")) {
                    nodeLane(node.name() + "/nomad");
                }
            }
        } else if (seen instanceof LeaderChanged change) {
            add(nanos, change);
        } else if (seen instanceof MembersChanged change) {
            add(nanos, change);
        } else if (seen instanceof NodeState state) {
            add(nanos, state);
        } else if (seen instanceof Fault fault) {
            add(nanos, fault);
        } else if (seen instanceof NodeRegistered node) {
            nodesInNomad
                    .computeIfAbsent(node.node(), name -> new LaneBuilder(name + " in Nomad"))
                    .change(nanos, tone(node), Words.status(node), node.node() + " is " + Words.status(node));
        } else if (seen instanceof DeploymentChanged change) {
            add(nanos, change);
        } else if (seen instanceof AllocationChanged change) {
            add(nanos, change);
        }
    }

    /** A lane for each system's leader and members; one more for each server that sees them differently. */
    LaneGroup leadersAndMembers(long endNanos) {
        Map<String, List<Bar>> covers = new HashMap<>();
        List<Bar> allOff = Covers.common(nodes.keySet().stream()
                .filter(key -> !key.contains("/"))
                .map(machine -> halts(machine, endNanos))
                .toList());
        for (ClusterSystem system : ClusterSystem.values()) {
            List<Bar> untold = withoutServers(system, endNanos);
            covers.put(
                    name(system, "members"),
                    Stream.concat(untold.stream(), named("all ", allOff)).toList());
            covers.put(name(system, "leader"), Covers.common(List.of(unseenServers(system), untold)));
        }
        List<Lane> lanes = LaneBuilder.build(leadersAndMembers.values(), endNanos).stream()
                .map(lane -> Covers.over(lane, covers.getOrDefault(lane.name(), List.of()), (_, _) -> true))
                .toList();
        return new LaneGroup("Leaders and members", lanes, 0);
    }

    LaneGroup deployments(long endNanos) {
        List<Bar> untold = untoldByNomad(endNanos);
        return deployments.build(endNanos, (_, lane) -> Covers.over(lane, untold, ClusterLanes::isOlder));
    }

    /** Nomad lists an allocation as running for some time after its machine has gone. */
    LaneGroup allocations(long endNanos) {
        List<Bar> untold = untoldByNomad(endNanos);
        return allocations.build(endNanos, (id, lane) -> {
            String node = nodesOfAllocations.getOrDefault(id, "");
            Lane told =
                    Covers.over(Covers.over(lane, untold, ClusterLanes::isOlder), doubts(node), ClusterLanes::isOlder);
            return Covers.over(told, named("machine ", halts(node, endNanos)).toList(), (_, _) -> true);
        });
    }

    /** A state that began later was seen after all. */
    private static boolean isOlder(Bar cover, Bar bar) {
        return bar.fromNanos() <= cover.fromNanos();
    }

    /** The lane of a machine or an agent, with the absences of the machine. A fault's effect is known even while nobody looks. */
    private Lane nodeLane(String key, long endNanos) {
        String node = key.split("/", -1)[0];
        Lane own = Optional.ofNullable(nodes.get(key))
                .map(lane -> lane.lane.build(endNanos))
                .orElse(new Lane(key, List.of(), false));
        List<Bar> halts = absences.stream()
                .filter(absence ->
                        absence.node().equals(node) && absence.cause().isCertain())
                .map(ClusterLanes::bar)
                .toList();
        return Covers.over(
                Covers.over(own, doubts(node), (_, bar) -> !isHalt(bar)),
                halts,
                (cover, bar) -> cover.tone() == Tone.DOWN || !isHalt(bar));
    }

    /** The times in which a machine or an agent did not run. */
    private List<Bar> halts(String key, long endNanos) {
        return nodeLane(key, endNanos).bars().stream()
                .filter(ClusterLanes::isHalt)
                .toList();
    }

    private static boolean isHalt(Bar bar) {
        return bar.tone() == Tone.DOWN || bar.tone() == Tone.FROZEN;
    }

    /** The times in which it is not known whether a machine ran. */
    private List<Bar> doubts(String node) {
        return absences.stream()
                .filter(absence ->
                        absence.node().equals(node) && !absence.cause().isCertain())
                .map(ClusterLanes::bar)
                .toList();
    }

    private List<Bar> unseenServers(ClusterSystem system) {
        return servers.getOrDefault(system, Set.of()).stream()
                .flatMap(server -> doubts(server).stream())
                .min(Comparator.comparingLong(Bar::fromNanos))
                .stream()
                .toList();
    }

    /** The times in which each server of a system did not run, or was not seen. */
    private List<Bar> withoutServers(ClusterSystem system, long endNanos) {
        List<List<Bar>> silent = servers.getOrDefault(system, Set.of()).stream()
                .map(server -> nodeLane(server + "/" + Words.of(system), endNanos).bars().stream()
                        .filter(bar -> isHalt(bar)
                                || doubts(server).stream().anyMatch(doubt -> doubt.fromNanos() <= bar.fromNanos()))
                        .map(bar -> unknown(
                                bar.fromNanos(), bar.toNanos(), "no server of " + Words.title(system) + " tells"))
                        .toList())
                .toList();
        return Covers.common(silent);
    }

    /** The times of which Nomad does not tell what its clients, deployments and allocations did. */
    private List<Bar> untoldByNomad(long endNanos) {
        List<Bar> untold = new ArrayList<>();
        Optional.ofNullable(leadersAndMembers.get(name(ClusterSystem.NOMAD, "leader"))).stream()
                .flatMap(lane -> lane.build(endNanos).bars().stream())
                .filter(bar -> bar.tone() == Tone.DOWN && bar.toNanos() - bar.fromNanos() > ELECTION_NANOS)
                .forEach(bar -> untold.add(unknown(bar.fromNanos(), bar.toNanos(), "Nomad had no leader")));
        untold.addAll(withoutServers(ClusterSystem.NOMAD, endNanos));
        if (isNomadSilent && untold.stream().noneMatch(bar -> bar.toNanos() >= endNanos)) {
            untold.add(unknown(lastNewsNanos, Absence.END, "no Nomad server answered at the end"));
        }
        return untold;
    }

    private static Bar unknown(long fromNanos, long toNanos, String why) {
        return new Bar(fromNanos, toNanos, Tone.UNKNOWN, UNKNOWN, UNKNOWN + ": " + why);
    }

    private static Bar bar(Absence absence) {
        long from = absence.fromNanos();
        long to = absence.toNanos();
        return switch (absence.cause()) {
            case STOPPED -> new Bar(from, to, Tone.DOWN, "down by nonet stop", "down by nonet stop");
            case OFF -> new Bar(from, to, Tone.DOWN, "off", "off, with no fault or nonet stop as its cause");
            case PAUSED -> new Bar(from, to, Tone.FROZEN, "paused", "paused, as when a host sleeps");
            case FOUND_DOWN ->
                unknown(from, to, "the machine was down at the end, and its logs do not tell since when");
            case UNSEEN -> unknown(from, to, "the record lacks the logs of this time");
        };
    }

    /** The same bars, with a word before their labels. */
    private static Stream<Bar> named(String word, List<Bar> bars) {
        return bars.stream()
                .map(bar ->
                        new Bar(bar.fromNanos(), bar.toNanos(), bar.tone(), word + bar.label(), word + bar.label()));
    }

    /** Returns the lanes of each node's machine, its agents, and its status in Nomad, in the order of the topology. */
    LaneGroup nodes(long endNanos) {
        Map<String, List<Lane>> byNode = new LinkedHashMap<>();
        nodes.keySet()
                .forEach(key -> byNode.computeIfAbsent(key.split("/", -1)[0], _ -> new ArrayList<>())
                        .add(nodeLane(key, endNanos)));
        List<Bar> untold = untoldByNomad(endNanos);
        nodesInNomad.forEach((node, lane) -> byNode.getOrDefault(node, new ArrayList<>())
                .add(Covers.over(lane.build(endNanos), untold, ClusterLanes::isOlder)));
        List<Lane> lanes = byNode.values().stream()
                .flatMap(List::stream)
                .map(lane -> new Lane(lane.name(), lane.bars(), onlyStarted(lane)))
                .toList();
        return new LaneGroup("Nodes and agents", lanes, 0);
    }

    private static boolean onlyStarted(Lane lane) {
        List<Tone> tones = lane.bars().stream().map(Bar::tone).toList();
        // A launch records that of machines only, so an agent that is starting was restarted.
        boolean isRestarted = tones.contains(Tone.STARTING) && lane.name().contains("/");
        boolean stuck = tones.contains(Tone.STARTING) && !tones.contains(Tone.UP);
        return !stuck
                && !isRestarted
                && STARTED.stream().filter(tones::contains).toList().equals(tones);
    }

    private NodeLane nodeLane(String key) {
        return nodes.computeIfAbsent(key, NodeLane::new);
    }

    private void add(long nanos, LeaderChanged change) {
        String term = change.term().map(number -> ", term " + number).orElse("");
        Tone tone = change.leader().isPresent() ? Tone.LEADER : Tone.DOWN;
        String label = change.leader().orElse("none") + term;
        String detail = change.leader().map(leader -> leader + " leads").orElse("no leader") + term;
        lane(change.system(), "leader", change.seenBy()).change(nanos, tone, label, detail);
        if (change.seenBy().isEmpty()) {
            markLeader(nanos, change.system(), change.leader(), "leader" + term);
        }
    }

    /** From this time on, the record does not tell who leads. */
    void leaderIsUnknown(long nanos, ClusterSystem system) {
        lane(system, "leader", Optional.empty())
                .change(nanos, Tone.UNKNOWN, UNKNOWN, "the record does not tell who leads");
        markLeader(nanos, system, Optional.empty(), "");
    }

    private void markLeader(long nanos, ClusterSystem system, Optional<String> node, String words) {
        String agent = "/" + Words.of(system);
        Optional<String> leader = node.map(name -> name + agent);
        leader.ifPresent(this::nodeLane);
        nodes.forEach((key, lane) -> {
            if (key.endsWith(agent)) {
                lane.leads(nanos, leader.equals(Optional.of(key)) ? words : "");
            }
        });
    }

    private void add(long nanos, MembersChanged change) {
        Map<String, Long> counts =
                change.members().values().stream().collect(groupingBy(status -> status, TreeMap::new, counting()));
        String words = counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(joining(", "));
        Map<String, String> notAlive = new LinkedHashMap<>(change.members());
        notAlive.values().removeIf("alive"::equals);
        Tone tone = notAlive.isEmpty() ? Tone.UP : Tone.DOWN;
        String detail = notAlive.isEmpty() ? words : words + ": " + notAlive;
        lane(change.system(), "members", change.seenBy()).change(nanos, tone, words, detail);
    }

    private LaneBuilder lane(ClusterSystem system, String what, Optional<String> seenBy) {
        return leadersAndMembers.computeIfAbsent(name(system, what) + Words.seenBy(seenBy), LaneBuilder::new);
    }

    private static String name(ClusterSystem system, String what) {
        return Words.title(system) + " " + what;
    }

    private void add(long nanos, NodeState state) {
        Tone tone = Tone.valueOf(state.state().name());
        nodeLane(Words.source(state)).change(nanos, tone, Words.of(tone));
        NodeLane machine = nodes.get(state.node());
        // If an agent answers, its machine is up; that is not recorded.
        if (state.service().isPresent()
                && state.state() == State.UP
                && machine != null
                && (machine.state == Tone.STARTING || (machine.state == Tone.DOWN && machine.faults.isEmpty()))) {
            machine.change(nanos, Tone.UP, "up");
        }
    }

    /**
     * Shows the effect of a fault on a process or a machine: frozen or down from its injection to its heal, then starting until the
     * heal is proved. A fault of a machine is one of its agents, too. A restarted process is starting until the fault is proved,
     * which means that a new process answers.
     */
    private void add(long nanos, Fault fault) {
        boolean restart = fault.kind().equals(FaultReport.RESTART);
        Optional<Tone> effect = switch (fault.kind()) {
            case "pause" -> Optional.of(Tone.FROZEN);
            case "kill", "stop", FaultReport.POWER_CUT -> Optional.of(Tone.DOWN);
            case FaultReport.RESTART -> Optional.of(Tone.STARTING);
            default -> Optional.empty();
        };
        if (effect.isEmpty()) {
            return;
        }
        if (fault.stage() == FaultStage.INJECTED) {
            String words = (restart ? "restarted" : Words.of(effect.get())) + " by " + fault.id();
            lanesOf(fault).forEach(lane -> {
                lane.change(nanos, effect.get(), words);
                if (!restart) {
                    lane.faults.put(fault.id(), Map.entry(effect.get(), words));
                }
            });
        } else if (fault.stage() == FaultStage.HEAL_PROVED || (restart && fault.stage() == FaultStage.PROVED)) {
            lanesOf(fault).forEach(lane -> lane.healed(nanos, fault.id(), Tone.UP, "up"));
        } else if (fault.stage() == FaultStage.HEALED && !restart) {
            lanesOf(fault).forEach(lane -> lane.healed(nanos, fault.id(), Tone.STARTING, "healed"));
        }
    }

    /** The lanes of a fault's nodes or agents; those of a node's agents, too. */
    private List<NodeLane> lanesOf(Fault fault) {
        fault.targets().forEach(this::nodeLane);
        return nodes.values().stream()
                .filter(lane -> fault.targets().stream()
                        .anyMatch(target -> lane.name.equals(target) || lane.name.startsWith(target + "/")))
                .toList();
    }

    private static Tone tone(NodeRegistered node) {
        if (node.draining() || !node.eligible()) {
            return Tone.DRAINED;
        }
        return switch (node.status()) {
            case "ready" -> Tone.UP;
            case "initializing" -> Tone.STARTING;
            case "disconnected" -> Tone.FROZEN;
            default -> Tone.DOWN;
        };
    }

    private void add(long nanos, DeploymentChanged change) {
        LaneBuilder lane = deployments.lane(change.deployment(), change.job() + " version " + change.jobVersion());
        String detail = change.job() + " version " + change.jobVersion() + ": " + change.status()
                + (change.description().isEmpty() ? "" : ", " + change.description());
        switch (change.status()) {
            case "successful", AllocationChanged.REMOVED -> lane.endAs(nanos, Tone.DONE, change.status(), detail);
            case "failed", "cancelled" -> lane.endAs(nanos, Tone.FAILED, change.status(), detail);
            case "paused", "blocked" -> lane.change(nanos, Tone.DRAINED, change.status(), detail);
            default -> lane.change(nanos, Tone.STARTING, change.status(), detail);
        }
    }

    private void add(long nanos, AllocationChanged change) {
        String id = change.allocation();
        String name = id.length() <= SHORT_ID ? id : id.substring(0, SHORT_ID);
        LaneBuilder lane = allocations.lane(id, change.group() + " " + name + " on " + change.node());
        nodesOfAllocations.put(id, change.node());
        boolean toStop =
                !change.desiredStatus().equals("run") && !change.clientStatus().equals(AllocationChanged.REMOVED);
        String label = change.clientStatus() + (toStop ? ", should " + change.desiredStatus() : "");
        String detail = id + " of " + change.job() + "/" + change.group() + " on " + change.node() + ": " + label
                + change.previous().map(old -> ", replaces " + old).orElse("");
        switch (change.clientStatus()) {
            case "running" -> lane.change(nanos, toStop ? Tone.DRAINED : Tone.UP, label, detail);
            case "pending" -> lane.change(nanos, Tone.STARTING, label, detail);
            case "unknown" -> lane.change(nanos, Tone.FROZEN, label, detail);
            case "complete", AllocationChanged.REMOVED -> lane.endAs(nanos, Tone.DONE, label, detail);
            case "lost" -> lane.endAs(nanos, Tone.DOWN, label, detail);
            default -> lane.endAs(nanos, Tone.FAILED, label, detail);
        }
    }

    /** The lane of a machine or an agent: its state, and whether it is the leader. */
    private static final class NodeLane {
        private final String name;
        private final LaneBuilder lane;
        /** The state that each active fault has caused, by its id. */
        private final Map<String, Map.Entry<Tone, String>> faults = new LinkedHashMap<>();

        private Tone state = Tone.UNKNOWN;
        private String words = "no state was recorded";
        private String leadership = "";
        private String shown = "";

        NodeLane(String name) {
            this.name = name;
            this.lane = new LaneBuilder(name);
            show(0);
        }

        void change(long nanos, Tone newState, String newWords) {
            state = newState;
            words = newWords;
            show(nanos);
        }

        /** It gets the new state only if no other fault holds it. */
        void healed(long nanos, String fault, Tone newState, String newWords) {
            faults.remove(fault);
            Map.Entry<Tone, String> next = faults.values().stream().findFirst().orElse(Map.entry(newState, newWords));
            change(nanos, next.getKey(), next.getValue());
        }

        /** @param newLeadership such as {@code leader, term 3}; empty if it is not the leader */
        void leads(long nanos, String newLeadership) {
            leadership = newLeadership;
            show(nanos);
        }

        private void show(long nanos) {
            boolean well = state == Tone.UP || state == Tone.UNKNOWN;
            Tone tone = well && !leadership.isEmpty() ? Tone.LEADER : state;
            String label = tone == Tone.UNKNOWN ? Words.of(tone) : well ? leadership : words;
            String detail = name + ": " + (leadership.isEmpty() ? words : leadership + (well ? "" : ", " + words));
            if (!shown.equals(tone + detail)) {
                lane.change(nanos, tone, label, detail);
                shown = tone + detail;
            }
        }
    }

    /** A group of lanes with a maximum size; counts the lanes beyond it. */
    static final class LimitedLanes {
        private static final int MAX_LANES = 80;

        private final String name;
        private final Map<String, LaneBuilder> lanes = new LinkedHashMap<>();
        private final Set<String> leftOut = new HashSet<>();

        private LimitedLanes(String name) {
            this.name = name;
        }

        /** The lane with this key, which may be new. If there is no room for it, nobody will see it. */
        private LaneBuilder lane(String key, String laneName) {
            if (lanes.size() == MAX_LANES && !lanes.containsKey(key)) {
                leftOut.add(key);
                return new LaneBuilder(laneName);
            }
            return lanes.computeIfAbsent(key, unknown -> new LaneBuilder(laneName));
        }

        /** @param covered gets each lane with its key */
        LaneGroup build(long endNanos, BiFunction<String, Lane, Lane> covered) {
            List<Lane> built = new ArrayList<>();
            lanes.forEach((key, lane) -> built.add(covered.apply(key, lane.build(endNanos))));
            return new LaneGroup(name, built, leftOut.size());
        }
    }
}
