package io.nonet.topology;

import static java.util.Objects.requireNonNull;

import io.nonet.support.internal.NearestWord;
import io.nonet.topology.names.internal.ComponentNames;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * One node of a topology, such as {@code consul-0}, which runs a Consul server.
 *
 * @param name a DNS label; also the host name and the node name in Consul and Nomad
 * @param runs the {@linkplain Role#label() labels} of its roles, and {@code consul-client} for a Consul agent that is no server
 * @param client what it offers tasks; {@link ClientSettings#DEFAULT} unless it is a Nomad client
 */
public record NodeSpec(String name, List<String> runs, ClientSettings client) {
    /** All names that {@code runs} accepts, in the order in which a node lists them. */
    public static final List<String> COMPONENTS = List.of(
            Role.CONSUL_SERVER.label(),
            ComponentNames.CONSUL_CLIENT,
            Role.NOMAD_SERVER.label(),
            Role.NOMAD_CLIENT.label());

    /** @throws TopologyException if the name is not a DNS label, or a node cannot run this */
    public NodeSpec {
        ValueRules.requireLabel("node name", requireNonNull(name, "name"), ValueRules.LONGEST_LABEL);
        requireRunnable(runs);
        runs = COMPONENTS.stream().filter(runs::contains).toList();
        if (!client.equals(ClientSettings.DEFAULT) && !runs.contains(Role.NOMAD_CLIENT.label())) {
            throw new TopologyException("runs", "nomad-client", String.join(", ", runs))
                    .saying("these nodes have settings for tasks, but only a Nomad client runs tasks."
                            + " Add nomad-client to runs, or remove the settings.");
        }
    }

    /** A node of one role, in a cluster with Consul. */
    public NodeSpec(String name, Role role) {
        this(name, withConsul(List.of(requireNonNull(role, "role").label())), ClientSettings.DEFAULT);
    }

    /** Returns the names of these components, with a Consul agent in client mode added if they have none. */
    static List<String> withConsul(List<String> runs) {
        return runs.contains(Role.CONSUL_SERVER.label())
                ? runs
                : Stream.concat(Stream.of(ComponentNames.CONSUL_CLIENT), runs.stream())
                        .toList();
    }

    static void requireRunnable(List<String> runs) {
        for (String component : runs) {
            if (!COMPONENTS.contains(component)) {
                String meant = NearestWord.to(component, COMPONENTS)
                        .map(word -> "; did you mean " + word + "?")
                        .orElse("");
                throw new TopologyException("runs", "one of " + String.join(", ", COMPONENTS), component + meant);
            }
        }
        if (Stream.of(Role.values()).noneMatch(role -> runs.contains(role.label()))) {
            throw new TopologyException("runs", "a role", "none")
                    .saying("these nodes would be neither servers nor run tasks."
                            + " List consul-server, nomad-server, nomad-client, or several of them.");
        }
        if (runs.contains(Role.CONSUL_SERVER.label()) && runs.contains(ComponentNames.CONSUL_CLIENT)) {
            throw new TopologyException("runs", "one Consul agent", "two")
                    .saying(
                            "a node has one Consul agent, and a server does all that a client does. Remove consul-client.");
        }
    }

    /** Whether it has this role, alone or among others. */
    public boolean is(Role role) {
        return runs.contains(role.label());
    }

    /** Whether it runs this agent, in either mode. */
    public boolean runs(Agent agent) {
        return is(agent.servers())
                || (agent == Agent.CONSUL ? runs.contains(ComponentNames.CONSUL_CLIENT) : is(Role.NOMAD_CLIENT));
    }

    /** Returns its roles, in the order of {@link Role}; at least one. */
    public List<Role> roles() {
        return Stream.of(Role.values()).filter(this::is).toList();
    }

    /** Returns its role, or the last in the order of {@link Role} if it has several. So it is {@link Role#NOMAD_CLIENT} for every node that runs tasks. */
    public Role role() {
        return Collections.max(roles());
    }

    /** Its roles in a word, such as {@code nomad-client}, {@code servers} for both servers, or {@code servers+client}. */
    public String rolesLabel() {
        List<Role> roles = roles();
        if (roles.size() == 1) {
            return role().label();
        }
        String servers = is(Role.CONSUL_SERVER) && is(Role.NOMAD_SERVER)
                ? "servers"
                : roles.get(0).label();
        return servers + (is(Role.NOMAD_CLIENT) ? "+client" : "");
    }
}
