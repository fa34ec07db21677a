package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyParts;
import io.nonet.topology.internal.AgentProfiles.Profile;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ways in which the agents' files let a job into a Consul that denies by default. The agents of a test cluster always have Nonet's own
 * tokens, so a job gets in there even if the user's files ({@code --like}) have none of these. A running cluster stores the names.
 */
public enum ConsulAccess {
    NOMADS_TOKEN(Agent.NOMAD, Role.NOMAD_CLIENT, "consul.token"),
    TOKEN_FOR_TEMPLATES(Agent.NOMAD, Role.NOMAD_CLIENT, "client.template.use_client_consul_token"),
    SERVICE_IDENTITY(Agent.NOMAD, Role.NOMAD_SERVER, "consul.service_identity"),
    TASK_IDENTITY(Agent.NOMAD, Role.NOMAD_SERVER, "consul.task_identity"),
    DEFAULT_TOKEN(Agent.CONSUL, Role.NOMAD_CLIENT, "acl.tokens.default acl_token"),
    DNS_TOKEN(Agent.CONSUL, Role.NOMAD_CLIENT, "acl.tokens.dns");

    private final Agent agent;
    private final Role role;
    /** Separated by spaces. */
    private final String keys;

    ConsulAccess(Agent agent, Role role, String keys) {
        this.agent = agent;
        this.role = role;
        this.keys = keys;
    }

    /** Returns those that the user's files lack. Empty unless the cluster is like theirs, and their Consul denies by default. */
    public static Set<ConsulAccess> lackingIn(Topology topology) {
        return TopologyParts.of(topology)
                .like()
                .filter(like ->
                        topology.acl() && topology.consulServers().stream().anyMatch(server -> denies(like, server)))
                .map(AgentProfiles::lackingAccess)
                .orElse(Set.of());
    }

    private static boolean denies(AgentProfiles like, NodeSpec server) {
        return like.settings(Agent.CONSUL, server).texts("acl.default_policy").contains("deny");
    }

    /** Returns those that some kind of agent lacks in the files that were read. */
    static Set<ConsulAccess> lackingIn(List<Profile> profiles, WithheldSettings withheld) {
        return Stream.of(values())
                .filter(access -> profiles.stream()
                        .filter(access::concerns)
                        .map(profile -> withheld.stated()
                                .getOrDefault(
                                        WithheldSettings.nameOf(
                                                profile.agent(), profile.nodes().getFirst()),
                                        List.of()))
                        .anyMatch(stated -> stated.stream().noneMatch(access::isGivenBy)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private boolean concerns(Profile profile) {
        return profile.agent() == agent && profile.nodes().stream().anyMatch(node -> node.is(role));
    }

    private boolean isGivenBy(AgentSetting setting) {
        return Stream.of(keys.split(" ")).anyMatch(setting::isWithin)
                && (setting.form() == AgentSetting.Form.BLOCK || !setting.text().matches("false|"));
    }
}
