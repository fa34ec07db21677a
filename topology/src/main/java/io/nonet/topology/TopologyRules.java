package io.nonet.topology;

import io.nonet.topology.names.internal.AllowList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Checks that the nodes, versions and networks of a topology fit together. Each check throws a {@link TopologyException} that names the broken rule. */
final class TopologyRules {

    /** Five, and two that replace some of them. */
    private static final int MOST_SERVERS = 7;

    /** The network of the containers in a Nomad client's own Docker engine, as the image's dockerd service sets it. */
    static final String ENGINE_BRIDGE = "172.31.255.0/24";

    private TopologyRules() {}

    static void requireServers(List<NodeSpec> nodes, boolean isRunning) {
        boolean hasConsul = nodes.stream().anyMatch(node -> node.runs(Agent.CONSUL));
        boolean hasNomad = nodes.stream().anyMatch(node -> node.runs(Agent.NOMAD));
        for (Role role : List.of(Role.NOMAD_SERVER, Role.CONSUL_SERVER, Role.NOMAD_CLIENT)) {
            int count = (int) nodes.stream().filter(node -> node.is(role)).count();
            if (role == Role.CONSUL_SERVER ? !hasConsul && hasNomad : !hasNomad) {
                continue;
            }
            if (isRunning && role != Role.NOMAD_CLIENT) {
                ValueRules.requireRange(role.label() + "s", count, 1, MOST_SERVERS);
            } else {
                requireCount(role, count);
            }
        }
        for (NodeSpec node : nodes) {
            if (hasConsul && !node.runs(Agent.CONSUL)) {
                throw new TopologyException(
                        "nodes", "a Consul agent on every node, or on none", "none on " + node.name());
            }
        }
    }

    static void requireCount(Role role, int count) {
        if (role == Role.NOMAD_CLIENT) {
            ValueRules.requireRange(role.label() + "s", count, 0, ValueRules.MOST_CLIENTS);
        } else if (!Set.of(1, 3, 5).contains(count)) {
            throw new TopologyException(role.label() + "s", "1, 3 or 5", String.valueOf(count))
                    .saying(whyNot(role == Role.CONSUL_SERVER ? Agent.CONSUL : Agent.NOMAD, count));
        }
    }

    private static String whyNot(Agent agent, int servers) {
        String remedy = " Give 1, 3 or 5 nodes the role " + agent.servers().label();
        if (servers < 1) {
            return agent == Agent.CONSUL
                    ? "there is no Consul server, so the nodes' Consul agents would have nobody to join." + remedy
                            + ", or write consul: false for Nomad without Consul."
                    : "there is no Nomad server, so no client could register and no job could run." + remedy
                            + ", or write nomad: false for Consul without Nomad.";
        }
        return servers > 5
                ? "Nonet launches at most 5 " + agent.title() + " servers, since more only slow Raft down." + remedy
                        + "."
                : "%d %s servers survive no more failures than %d, since a leader needs a majority.%s."
                        .formatted(servers, agent.title(), servers - 1, remedy);
    }

    static void requireRaftMultiplier(int multiplier) {
        ValueRules.requireRange("raft-multiplier", multiplier, 1, 10);
    }

    static void requireNoOverlapWithEngines(Subnet subnet, Set<Driver> drivers) {
        if (drivers.contains(Driver.DOCKER) && subnet.overlaps(ENGINE_BRIDGE)) {
            throw new TopologyException(
                    "subnet",
                    "a network apart from " + ENGINE_BRIDGE + ", which the Docker engines of the Nomad clients use",
                    subnet.toString());
        }
    }

    static void requireExistingNodes(List<NodeVersion> versions, List<NodeSpec> nodes) {
        for (NodeVersion version : versions) {
            if (!version.isOfRole() && nodes.stream().noneMatch(version::appliesTo)) {
                String agent = version.agent().label();
                throw new TopologyException(
                        "versions." + agent, "the role or the name of a node that runs " + agent, version.toString());
            }
        }
    }

    static void requireUniqueNames(List<NodeSpec> nodes) {
        var names = new HashSet<String>();
        for (NodeSpec node : nodes) {
            if (node.name().equals(Link.HOST)) {
                throw new TopologyException(
                        "nodes",
                        "no node named " + Link.HOST + ", which stands for the machine outside the cluster",
                        "one");
            }
            if (!names.add(node.name())) {
                throw new TopologyException("nodes", "a different name for each", "two named " + node.name())
                        .saying("two nodes would be named " + node.name() + ". Give their group another name.");
            }
        }
    }

    /**
     * The values in lower case, sorted and without repeats; only {@link AllowList#ALL} if that is among them.
     *
     * @throws TopologyException if one is no host, address or network. It does not repeat a URL, which may have a password
     */
    static List<String> allowList(List<String> values) {
        List<String> hosts =
                values.stream().map(TopologyRules::host).distinct().sorted().toList();
        return hosts.contains(AllowList.ALL) ? List.of(AllowList.ALL) : hosts;
    }

    private static String host(String value) {
        String host = value.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if (!AllowList.isHost(host)) {
            throw new TopologyException(
                    "allow",
                    "a host such as api.example.com, 192.0.2.7 or 192.0.2.0/24, without a scheme or a port; or all",
                    value.contains("@") || value.contains("://") ? "a URL" : "\"" + value + "\"");
        }
        return host;
    }
}
