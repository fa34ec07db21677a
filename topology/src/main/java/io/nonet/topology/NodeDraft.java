package io.nonet.topology;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.names.internal.ComponentNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The nodes of a topology's builder, which may be stated by numbers for each role, by groups, or one by one. */
final class NodeDraft {
    private static final String NODE_NAMES = "node-names.";

    private static final int USUAL_COUNT = 3;

    private final Map<Role, String> prefixes = new EnumMap<>(Role.class);

    /** The nodes that have one role and no settings, for the roles whose number was stated. */
    private final Map<Role, List<String>> names = new EnumMap<>(Role.class);

    /** All other nodes. */
    private final List<NodeSpec> grouped = new ArrayList<>();

    NodeDraft() {
        for (Role role : Role.values()) {
            prefixes.put(role, defaultPrefix(role));
        }
    }

    NodeDraft(List<NodeSpec> nodes) {
        for (Role role : Role.values()) {
            List<String> nodeNames = nodes.stream()
                    .filter(node -> node.is(role) && isPlain(node))
                    .map(NodeSpec::name)
                    .toList();
            names.put(role, nodeNames);
            prefixes.put(
                    role,
                    nodeNames.isEmpty()
                            ? defaultPrefix(role)
                            : nodeNames.getFirst().replaceFirst("-[0-9]+$", ""));
        }
        nodes.stream().filter(node -> !isPlain(node)).forEach(grouped::add);
    }

    void layout(Layout layout) {
        clear();
        if (layout == Layout.NINE) {
            Stream.of(Role.values()).forEach(role -> count(role, USUAL_COUNT));
        } else {
            add(NodeGroup.named("node")
                    .count(layout == Layout.THREE ? USUAL_COUNT : 1)
                    .runs(Role.values())
                    .nodes());
        }
    }

    void clear() {
        names.clear();
        grouped.clear();
    }

    void add(List<NodeSpec> nodes) {
        grouped.addAll(nodes);
    }

    void count(Role role, int count) {
        names.put(role, numbered(role, count));
    }

    /** Takes a role from the nodes that were added, and drops those that have no other. */
    void remove(Role role) {
        grouped.removeIf(node -> node.roles().equals(List.of(role)));
        grouped.replaceAll(node -> new NodeSpec(
                node.name(),
                node.runs().stream().filter(runs -> !runs.equals(role.label())).toList(),
                role == Role.NOMAD_CLIENT ? ClientSettings.DEFAULT : node.client()));
    }

    void namePrefix(Role role, String prefix) {
        ValueRules.requireLabel(NODE_NAMES + role.label(), prefix, ValueRules.LONGEST_NAME);
        prefixes.put(role, prefix);
        names.computeIfPresent(role, (_, old) -> numbered(role, old.size()));
    }

    /** Servers come first, so that they elect their leaders while the other machines are created. */
    List<NodeSpec> build(boolean consul, boolean nomad, Optional<AgentBehaviour> like) {
        requireDistinctPrefixes();
        Stream<NodeSpec> plain =
                Stream.of(Role.values()).flatMap(role -> namesOf(role).stream().map(node -> new NodeSpec(node, role)));
        List<NodeSpec> stated = Stream.concat(plain, grouped.stream()).toList();
        return like.map(profiles -> profiles.adopt(stated)).orElse(stated).stream()
                .filter(node -> consul || node.runs(Agent.NOMAD))
                .filter(node -> nomad || node.is(Role.CONSUL_SERVER))
                .map(node -> nomad ? node : new NodeSpec(node.name(), Role.CONSUL_SERVER))
                .map(node -> new NodeSpec(
                        node.name(), consul ? NodeSpec.withConsul(node.runs()) : withoutConsul(node), node.client()))
                .sorted(Comparator.comparing((NodeSpec node) -> node.roles().get(0))
                        .thenComparing(node -> !isPlain(node)))
                .toList();
    }

    private static boolean isPlain(NodeSpec node) {
        return node.client().equals(ClientSettings.DEFAULT)
                && node.runs().stream()
                                .filter(name -> !name.equals(ComponentNames.CONSUL_CLIENT))
                                .count()
                        == 1;
    }

    private List<String> numbered(Role role, int count) {
        String prefix = requireNonNull(prefixes.get(role));
        return IntStream.range(0, count).mapToObj(i -> prefix + "-" + i).toList();
    }

    /** If two roles clash, the exception names the later one, unless that has its default prefix: then it names the other. */
    private void requireDistinctPrefixes() {
        for (Role role : List.of(Role.NOMAD_CLIENT, Role.NOMAD_SERVER, Role.CONSUL_SERVER)) {
            for (Role other : Role.values()) {
                boolean clash = role != other && !Collections.disjoint(namesOf(role), namesOf(other));
                String prefix = requireNonNull(prefixes.get(role));
                if (clash && !prefix.equals(defaultPrefix(role))) {
                    throw new TopologyException(
                            NODE_NAMES + role.label(),
                            "a prefix that differs from that of " + other.label(),
                            prefix + " for both");
                }
            }
        }
    }

    private List<String> namesOf(Role role) {
        return names.getOrDefault(role, numbered(role, grouped.isEmpty() ? USUAL_COUNT : 0));
    }

    private static String defaultPrefix(Role role) {
        return role == Role.CONSUL_SERVER ? "consul" : role.label();
    }

    private static List<String> withoutConsul(NodeSpec node) {
        return node.runs().stream()
                .filter(name -> !name.equals(Role.CONSUL_SERVER.label()) && !name.equals(ComponentNames.CONSUL_CLIENT))
                .toList();
    }
}
