package io.nonet.topology.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists every {@link Component} that a node can run, and adds up what those of a node or cluster need. */
public final class Components {
    /** The order is that of a node's links, whose listen ports running clusters depend on. So add new components at the end. */
    private static final List<Component> ALL = List.of(
            new Links(),
            new ConsulServer(),
            new ConsulClientAgent(),
            new NomadServer(),
            new NomadClientAgent(),
            new DockerEngine(),
            new Resolver(),
            new PlainApi(),
            new Egress(),
            new Connect(),
            new VaultServer(),
            new VaultAccess(),
            new ClientDisk());

    private Components() {}

    public static List<Component> of(Topology topology, NodeSpec node) {
        return ALL.stream()
                .filter(component -> component.runsOn(topology, node))
                .toList();
    }

    /** What the components of a node need, without duplicates. */
    public static <T> List<T> collect(Topology topology, NodeSpec node, Function<Component, Stream<T>> need) {
        return of(topology, node).stream().flatMap(need).distinct().toList();
    }

    /** The folders under {@code /etc/service} of the services that a node runs. */
    public static List<String> services(Topology topology, NodeSpec node) {
        return collect(topology, node, component -> Stream.of(component.service()));
    }

    /** The ports of a node's HTTPS APIs. */
    public static List<Port> apis(Topology topology, NodeSpec node) {
        return collect(topology, node, component -> component.api().stream());
    }

    /** The capabilities that a node's container needs, beyond the usual ones. */
    public static List<String> capabilities(Topology topology, NodeSpec node) {
        return collect(topology, node, component -> component.capabilities(node).stream());
    }

    /** The rules of all Consul tokens that components need, by the token's name; empty without ACLs or without Consul. */
    public static Map<String, String> consulTokens(Topology topology) {
        if (!topology.acl() || !topology.hasConsul()) {
            return Map.of();
        }
        Map<String, Set<String>> rules = new TreeMap<>();
        for (NodeSpec node : topology.nodes()) {
            for (Component component : of(topology, node)) {
                component
                        .consulTokens(topology, node)
                        .forEach((token, more) -> rules.computeIfAbsent(token, name -> new LinkedHashSet<>())
                                .addAll(more));
            }
        }
        Map<String, String> joined = new TreeMap<>();
        rules.forEach((token, lines) -> joined.put(token, String.join("\n", lines) + "\n"));
        return Collections.unmodifiableMap(joined);
    }

    /** The names of all tokens of a cluster that have a secret. There are none without ACLs and Vault. */
    public static List<String> tokenNames(Topology topology) {
        List<String> names = new ArrayList<>();
        if (topology.acl()) {
            topology.agents().forEach(agent -> names.add(TokenNames.operator(agent)));
        }
        names.addAll(consulTokens(topology).keySet());
        names.remove(TokenNames.ANONYMOUS);
        if (topology.vault()) {
            names.addAll(List.of(TokenNames.VAULT_OPERATOR, TokenNames.NOMAD_IN_VAULT));
        }
        return List.copyOf(names);
    }
}
