package io.nonet.trial.internal.rollout;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.ConsulComponent;
import io.nonet.topology.internal.TokenNames;
import io.nonet.topology.profiles.internal.WithheldSettings;
import io.nonet.topology.settings.internal.AgentSetting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The Consul ACL tokens that replace those in the user's configuration while agents run it verbatim. Equal tokens get the same substitute,
 * which has the rights that HashiCorp recommends for all its uses.
 */
final class StandInTokens {
    private static final String OF_MANAGEMENT = ".*(management|master).*";

    private final Topology topology;
    private final Map<String, String> namesBySecret = new HashMap<>();
    private final Map<String, Set<String>> rules = new TreeMap<>();
    private final Set<String> keys = new TreeSet<>();
    private final Set<Agent> withAcls = EnumSet.noneOf(Agent.class);

    /** @param agents today's and the next ones, each by its {@link WithheldSettings#nameOf name} */
    StandInTokens(Topology topology, List<Map<String, VerbatimAgent>> agents) {
        this.topology = topology;
        agents.stream()
                .flatMap(some -> some.values().stream())
                .flatMap(StandInTokens::tokens)
                .filter(token -> token.key().matches(OF_MANAGEMENT))
                .forEach(token -> namesBySecret.put(token.text(), TokenNames.operator(Agent.CONSUL)));
        for (Map<String, VerbatimAgent> some : agents) {
            for (NodeSpec node : topology.nodes()) {
                for (Agent agent : Agent.values()) {
                    VerbatimAgent own = some.get(WithheldSettings.nameOf(agent, node));
                    if (own != null) {
                        if (own.hasAcls()) {
                            withAcls.add(agent);
                        }
                        tokens(own).forEach(token -> add(token, own, node));
                    } else if (agent == Agent.NOMAD && node.runs(agent)) {
                        rules.put(TokenNames.of(agent, node), new LinkedHashSet<>(ofNomad(node)));
                    }
                }
            }
        }
    }

    private static Stream<AgentSetting> tokens(VerbatimAgent agent) {
        return agent.stated()
                .values()
                .filter(setting -> setting.key().matches(VerbatimAgent.TOKEN) && agent.follows(setting.key()))
                .filter(token -> !token.text().isEmpty());
    }

    private void add(AgentSetting token, VerbatimAgent agent, NodeSpec node) {
        String name = namesBySecret.computeIfAbsent(token.text(), any -> "stand-in-" + (namesBySecret.size() + 1));
        if (!name.equals(TokenNames.operator(Agent.CONSUL))) {
            keys.add(token.key());
            rules.computeIfAbsent(name, any -> new LinkedHashSet<>()).addAll(rights(token.key(), agent, node));
        }
    }

    private List<String> rights(String key, VerbatimAgent agent, NodeSpec node) {
        if (agent.agent() == Agent.NOMAD) {
            return ofNomad(node);
        }
        List<String> rights = new ArrayList<>(List.of(ConsulComponent.rule("service_prefix", "", "read")));
        boolean isOfAgent = key.contains("agent");
        if (!isOfAgent) {
            rights.addAll(List.of(
                    ConsulComponent.rule("node_prefix", "", "read"), ConsulComponent.rule("query_prefix", "", "read")));
        }
        // An agent without a token of its own takes the default one.
        if (isOfAgent || (!key.endsWith("dns") && !agent.stated().has("acl.tokens.agent", "acl_agent_token"))) {
            rights.add(ConsulComponent.rule("node", agent.name(node), "write"));
        }
        return rights;
    }

    private List<String> ofNomad(NodeSpec node) {
        List<String> usual =
                Components.collect(
                        topology,
                        node,
                        component -> component
                                .consulTokens(topology, node)
                                .getOrDefault(TokenNames.of(Agent.NOMAD, node), List.of())
                                .stream());
        return Stream.concat(usual.stream(), Stream.of(ConsulComponent.rule("agent_prefix", "", "read")))
                .toList();
    }

    /** The name of the stand-in for one of the user's tokens. */
    String nameOf(String secret) {
        return namesBySecret.getOrDefault(secret, "unused");
    }

    /** The rules of each, by its name. */
    Map<String, String> policies() {
        Map<String, String> joined = new TreeMap<>();
        rules.forEach((name, lines) -> joined.put(name, String.join("\n", lines) + "\n"));
        return joined;
    }

    /** Whether some agent of a system has ACLs, before the change or after it. */
    boolean isEverAsked(Agent agent) {
        return withAcls.contains(agent);
    }

    /** The settings that have got one. */
    Collection<String> keys() {
        return keys;
    }
}
