package io.nonet.topology.profiles.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.settings.internal.AgentSetting;
import java.util.List;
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

    boolean isGivenBy(AgentSetting setting) {
        return Stream.of(keys.split(" ")).anyMatch(setting::isWithin)
                && (setting.form() == AgentSetting.Form.BLOCK || !setting.text().matches("false|"));
    }

    boolean concerns(Agent other, List<NodeSpec> nodes) {
        return other == agent && nodes.stream().anyMatch(node -> node.is(role));
    }
}
