package io.nonet.export.internal;

import io.nonet.cli.internal.command.SecretMask;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.NodesNamed;
import io.nonet.observe.internal.RecordedCommand;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what the node names and IDs in recorded commands refer to when the commands are replayed on a new cluster.
 *
 * <p>A name follows the role that its node had when it was first named: the leader, a follower, or the client that ran a job. Until a fault or
 * an operation has hit that node, another fault may give the name a new role.
 */
final class NameBindings {
    private static final Pattern ROLE_WORD = Pattern.compile("(leader|followers?):\\w+");

    /** Nomad prints the first 8 digits of an ID. */
    private static final Pattern LIKE_AN_ID = Pattern.compile("(?=.*\\d)(?=.*[a-f])[0-9a-f]{8}|[0-9a-f]{8}-\\.\\.\\.");

    private final Topology topology;
    private final Set<String> nodes;
    private final Consumer<String> warnings;
    private final Consumer<String> omissions;
    private final boolean followsRoles;

    private final Map<String, Lookup> bindings = new HashMap<>();
    private final Map<String, Lookup> ids = new HashMap<>();
    private final Set<String> used = new HashSet<>();
    private final Set<String> hit = new HashSet<>();
    private final List<Lookup.Variable> lookups = new ArrayList<>();

    /** Whose leader the names follow if nodes are servers of both systems. */
    private Agent followed;

    /** The leaders that the names follow. */
    private final Map<Agent, String> leaders = new HashMap<>();

    NameBindings(Topology topology, List<Call> calls, Consumer<String> warnings, Consumer<String> omissions) {
        this.topology = topology;
        this.nodes = topology.nodes().stream().map(NodeSpec::name).collect(Collectors.toSet());
        this.warnings = warnings;
        this.omissions = omissions;
        this.followsRoles = calls.stream().noneMatch(NameBindings::dividesByNames);
        this.followed = calls.stream()
                .filter(Call::changesCluster)
                .flatMap(call -> mentioned(call).stream())
                .findFirst()
                .orElse(topology.agents().get(0));
        if (!followsRoles) {
            warnings.accept(
                    "A partition divides the nodes by their names, so names stay as typed, and the leader may be on another side.");
        }
    }

    private static boolean dividesByNames(Call call) {
        return call.invokes("halves", "majority", "ring", "bridge")
                && call.texts().size() < 2;
    }

    private Optional<Agent> mentioned(Call call) {
        return topology.agents().stream()
                .filter(agent ->
                        call.words().stream().anyMatch(word -> word.matches("(.*[:=])?" + agent.label() + "(,.*)?")))
                .findFirst();
    }

    /** The lookups before a step. Call it for each step in turn, with the state at its start. */
    List<Lookup.Variable> before(int step, Call call, RecordedCommand recorded, ClusterState state) {
        lookups.clear();
        List<NodesNamed> words = recorded.observations().values(NodesNamed.class);
        List<String> typed = Piece.names(call.texts(), nodes);
        if (followsRoles) {
            followRoles(step, call, typed, words, state);
        }
        findIds(step, call, words, state);
        used.addAll(typed);
        if (call.changesCluster()) {
            hit.addAll(typed);
            words.stream()
                    .filter(named -> ROLE_WORD.matcher(named.word()).matches())
                    .forEach(named -> hit.addAll(named.nodes()));
        }
        return List.copyOf(lookups);
    }

    /** What the names of nodes and the IDs in a call stand for by now. It leaves out other IDs, of which there may be thousands. */
    Map<String, Lookup> of(Call call) {
        return Stream.of(nodes, Piece.names(call.words()), Piece.names(call.texts()))
                .flatMap(Collection::stream)
                .filter(bindings::containsKey)
                .distinct()
                .collect(Collectors.toUnmodifiableMap(word -> word, this::meaning));
    }

    /** Whether a name or an ID of the record is looked up by now. */
    boolean has(String word) {
        return bindings.containsKey(word);
    }

    private void followRoles(int step, Call call, List<String> typed, List<NodesNamed> words, ClusterState state) {
        List<String> targets = call.changesCluster() ? typed : List.of();
        boolean sharesServers =
                topology.nodes().stream().anyMatch(node -> node.is(Role.CONSUL_SERVER) && node.is(Role.NOMAD_SERVER));
        Agent before = followed;
        if (call.changesCluster()
                || words.stream().anyMatch(named -> named.word().startsWith("leader:"))) {
            followed = mentioned(call)
                    .or(() -> topology.agents().stream()
                            .filter(agent -> state.leader(agent)
                                    .filter(targets::contains)
                                    .isPresent())
                            .findFirst())
                    .orElse(followed);
        }
        if (sharesServers && followed != before) {
            leaders.remove(followed);
        }
        for (Agent agent : sharesServers ? List.of(followed) : topology.agents()) {
            Optional<String> leader = leader(agent, words).or(() -> state.leader(agent));
            List<String> servers = names(agent.servers());
            if (servers.size() > 1 && leader.isPresent()) {
                followLeader(step, agent, leader.get(), targets, words);
            } else if (servers.size() > 1
                    && !leaders.containsKey(agent)
                    && typed.stream().anyMatch(servers::contains)) {
                warnings.accept("The record does not know which " + agent.title()
                        + " server led when one was first named, so such names stay as typed.");
            }
        }
        targets.forEach(target -> followJob(step, target, targets, state));
    }

    private Optional<String> leader(Agent agent, List<NodesNamed> words) {
        for (NodesNamed named : words) {
            List<String> rest = new ArrayList<>(names(agent.servers()));
            rest.removeAll(named.nodes());
            if (named.word().equals("leader:" + agent.label())) {
                return Optional.of(named.nodes().get(0));
            } else if (named.word().equals("followers:" + agent.label()) && rest.size() == 1) {
                return Optional.of(rest.get(0));
            }
        }
        return Optional.empty();
    }

    private void followLeader(int step, Agent agent, String leader, List<String> targets, List<NodesNamed> words) {
        List<String> servers = names(agent.servers());
        if (leader.equals(leaders.get(agent)) || !servers.contains(leader)) {
            return;
        }
        boolean choosesByRole = targets.stream().anyMatch(target -> servers.contains(target) && !hit.contains(target))
                || words.stream()
                        .anyMatch(named -> ROLE_WORD.matcher(named.word()).matches());
        if (hit.contains(leader)) {
            if (targets.contains(leader)) {
                warnings.accept("Step " + step + " names " + leader + ", which had come to lead " + agent.title()
                        + ". It is the same node as in the steps before, which may not lead in the replay.");
            }
        } else if (choosesByRole || !used.contains(leader)) {
            if (choosesByRole) {
                servers.forEach(used::remove);
            }
            boolean isSecond = topology.hasConsul() && agent == Agent.NOMAD;
            anchor(leader, new Lookup.Leader(step, agent, isSecond ? "nomadLeader" : "leader"));
            others(step, agent.servers(), leader, isSecond ? "nomadFollower" : "follower");
            leaders.put(agent, leader);
        }
    }

    /** Only a job that runs on some of the clients tells them apart. */
    private void followJob(int step, String client, List<String> targets, ClusterState state) {
        List<String> clients = names(Role.NOMAD_CLIENT);
        for (AllocationChanged allocation : state.running()) {
            if (!allocation.node().equals(client)
                    || state.allocations(allocation.job(), ClusterState.RUNNING).stream()
                            .map(AllocationChanged::node)
                            .toList()
                            .containsAll(clients)) {
                continue;
            }
            if (hit.contains(client) && bindings.get(client) instanceof Lookup.Allocation) {
                return;
            }
            if (hit.contains(client)
                    || targets.size() > 1
                    || state.leader(followed).equals(Optional.of(client))
                    || !isStable(allocation)) {
                warnings.accept("Step " + step + " names " + client + ", which ran the job " + allocation.job()
                        + ". Nomad may place that elsewhere in the replay.");
            } else {
                clients.forEach(used::remove);
                anchor(client, allocation(step, allocation, state, false));
                others(step, Role.NOMAD_CLIENT, client, "otherClient");
            }
            return;
        }
    }

    /** The name of a periodic or dispatched job's child has a time in it. */
    static boolean isStable(AllocationChanged allocation) {
        return !allocation.job().contains("/");
    }

    private static Lookup.Allocation allocation(
            int step, AllocationChanged allocation, ClusterState state, boolean isId) {
        List<AllocationChanged> alike = state.allocations(allocation.job(), allocation.clientStatus());
        return new Lookup.Allocation(
                step, allocation.job(), allocation.clientStatus(), alike.size(), alike.indexOf(allocation), isId);
    }

    private void anchor(String name, Lookup.Variable lookup) {
        lookups.add(lookup);
        bindings.put(name, lookup);
    }

    /** Gives the names of a role that are still free the nodes that are left. */
    private void others(int step, Role role, String anchored, String noun) {
        List<Lookup> taken = new ArrayList<>();
        List<String> free = new ArrayList<>();
        for (String name : names(role)) {
            if (name.equals(anchored) || hit.contains(name) || used.contains(name)) {
                taken.add(meaning(name));
            } else {
                free.add(name);
            }
        }
        free.forEach(name -> anchor(name, new Lookup.Other(step, role, taken, free.indexOf(name), noun)));
    }

    private Lookup meaning(String name) {
        return bindings.getOrDefault(name, new Lookup.Same(name));
    }

    private List<String> names(Role role) {
        return topology.nodes(role).stream().map(NodeSpec::name).toList();
    }

    private void findIds(int step, Call call, List<NodesNamed> words, ClusterState state) {
        String program = String.join(" ", call.data().program());
        if (!program.matches("(?s).*(nomad|consul|/v1/|alloc).*")) {
            return;
        }
        if (program.contains("[secret:REPLAY_" + SecretMask.UUID)) {
            omissions.accept(
                    "Not looked up: step " + step + " has a UUID, which may be an ID of the recorded cluster.");
        }
        for (String word : Piece.names(call.data().program())) {
            String digits = word.replace("-...", "");
            if (!digits.matches("[0-9a-f]{4,8}") || bindings.containsKey(word)) {
                continue;
            }
            Optional<Lookup> id = findNodeId(step, word, words).or(() -> findAllocationId(step, digits, state));
            if (id.isPresent()) {
                warnings.accept("The ID " + word + " of step " + step + " is looked up on the new cluster.");
                bindings.put(word, word.equals(digits) ? new Lookup.Prefix(id.get(), digits.length()) : id.get());
            } else if (LIKE_AN_ID.matcher(word).matches()) {
                omissions.accept("Not looked up: " + word + " in step " + step
                        + " seems to be an ID, which the new cluster does not have.");
            }
        }
    }

    private Optional<Lookup> findNodeId(int step, String word, List<NodesNamed> words) {
        for (NodesNamed named : words) {
            if (named.word().equals(word)) {
                String node = named.nodes().get(0);
                used.add(node);
                Lookup.NodeId id = new Lookup.NodeId(step, meaning(node));
                if (!lookups.contains(id)) {
                    lookups.add(id);
                }
                return Optional.of(id);
            }
        }
        return Optional.empty();
    }

    private Optional<Lookup> findAllocationId(int step, String digits, ClusterState state) {
        for (AllocationChanged allocation : state.allocations(digits)) {
            if (isStable(allocation)) {
                return Optional.of(ids.computeIfAbsent(allocation.allocation(), any -> {
                    Lookup.Allocation id = allocation(step, allocation, state, true);
                    lookups.add(id);
                    return id;
                }));
            }
        }
        return Optional.empty();
    }
}
