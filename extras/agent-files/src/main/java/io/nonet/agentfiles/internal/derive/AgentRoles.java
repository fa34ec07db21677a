package io.nonet.agentfiles.internal.derive;

import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds which agents a set of texts would start. */
public final class AgentRoles {
    private AgentRoles() {}

    /**
     * Returns the roles of each agent that some texts make.
     *
     * @param remarks gets the values that they lack
     */
    public static Set<Set<AgentRole>> among(List<AgentText> texts, FolderMessages remarks) {
        List<AgentFile> files = AgentFiles.among("", texts, remarks);
        return Stream.of(Agent.values())
                .flatMap(agent -> ConfiguredAgent.among(agent, "", files, remarks).stream())
                .map(one -> Stream.of(AgentRole.values())
                        .filter(role ->
                                role.agent() == one.agent() && (role.isServer() ? one.isServer() : one.isClient()))
                        .collect(Collectors.toSet()))
                .collect(Collectors.toSet());
    }
}
