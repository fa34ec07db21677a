package io.nonet.trial.internal.rollout;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.AgentSecurity;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.internal.NodeRendering;
import io.nonet.topology.profiles.internal.WithheldSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renders the configuration files of all nodes, for a launch or for one side of a change of the agents. During such a change, Consul or Nomad
 * may run the user's files verbatim, and then has only the ACLs, encryption and ports that these set. Otherwise it has the files with which
 * Nonet launches it.
 */
public final class VerbatimFiles implements AgentSecurity {
    private final Topology topology;
    private final Map<String, VerbatimAgent> agents;
    private final StandInTokens tokens;
    private final List<String> newKeys;

    /**
     * Creates the files for these nodes and versions.
     *
     * @param agents by their {@link WithheldSettings#nameOf names}
     * @param newKeys the gossip keys that no agent has today
     */
    VerbatimFiles(Topology topology, Map<String, VerbatimAgent> agents, StandInTokens tokens, List<String> newKeys) {
        this.topology = topology;
        this.agents = agents;
        this.tokens = tokens;
        this.newKeys = newKeys;
    }

    /** Returns the files with which Nonet launches a cluster. */
    public static VerbatimFiles asLaunched(Topology topology) {
        return new VerbatimFiles(topology, Map.of(), new StandInTokens(topology, List.of()), List.of());
    }

    public Topology topology() {
        return topology;
    }

    /** Whether the agents of a system have the user's text. */
    @Override
    public boolean areUsers(Agent agent) {
        return all(agent).findAny().isPresent();
    }

    private Stream<VerbatimAgent> all(Agent agent) {
        return topology.nodes(agent).stream().flatMap(node -> of(agent, node).stream());
    }

    Optional<VerbatimAgent> of(Agent agent, NodeSpec node) {
        return Optional.ofNullable(agents.get(WithheldSettings.nameOf(agent, node)));
    }

    /** Returns all files of a node, by path. */
    public Map<String, NodeFiles.Text> render(NodeSpec node, Addresses addresses, NodeFiles.Secrets secrets) {
        NodeFiles files = NodeRendering.ofComponents(topology, node, addresses, secrets);
        for (Agent agent : Agent.values()) {
            NodeRendering.addUsersBehaviour(files, agent, areUsers(agent));
            of(agent, files.node).ifPresent(written -> new VerbatimNode(tokens, newKeys, written, files).write());
        }
        if (!agents.isEmpty()) {
            ApiProxy.write(
                    Stream.of(Agent.values()).filter(this::areUsers).toList(), agent -> of(agent, files.node), files);
        }
        return files.finish();
    }

    /** Whether the servers of a system have ACLs. */
    @Override
    public boolean hasAcls(Agent agent) {
        return areUsers(agent)
                ? topology.nodes(agent.servers()).stream()
                        .flatMap(server -> of(agent, server).stream())
                        .anyMatch(VerbatimAgent::hasAcls)
                : topology.acl() && topology.agents().contains(agent);
    }

    /** Whether Nonet's calls need the operator's token at some time of the change. Without ACLs, Nomad refuses a drain that has one. */
    @Override
    public boolean needsToken(Agent agent) {
        return hasAcls(agent) || tokens.isEverAsked(agent);
    }

    /** The rules of the Consul tokens that the agents have, by the token's name. */
    @Override
    public Map<String, String> consulTokens() {
        if (!areUsers(Agent.CONSUL)) {
            return Components.consulTokens(topology);
        }
        return hasAcls(Agent.CONSUL) ? tokens.policies() : Map.of();
    }

    /** Whether an agent's files give it a key for gossip. */
    public boolean hasGossipKey(NodeSpec node, Agent agent) {
        return of(agent, node).map(own -> own.gossipKey().isPresent()).orElse(true);
    }

    /** Whether all of Consul's agents send their gossip in the clear and accept it so, whatever key they have. */
    public boolean gossipsInTheClear() {
        return areUsers(Agent.CONSUL)
                && all(Agent.CONSUL)
                        .allMatch(own -> own.gossipKey().isEmpty()
                                || Stream.of("encrypt_verify_incoming", "encrypt_verify_outgoing")
                                        .noneMatch(key -> own.stated().isOn(key, true)));
    }

    /** Whether the servers of a system talk to each other at other ports than those of a launch. */
    public boolean movesServerPorts(Agent agent) {
        Map<String, Port> ports = agent == Agent.CONSUL
                ? Map.of("server", Port.CONSUL_RPC, "serf_lan", Port.CONSUL_SERF)
                : Map.of("rpc", Port.NOMAD_RPC, "serf", Port.NOMAD_SERF);
        return all(agent)
                .anyMatch(own -> ports.entrySet().stream()
                        .anyMatch(usual ->
                                own.port(usual.getKey(), usual.getValue().number())
                                        != usual.getValue().number()));
    }

    /** A sentence for each kind of stand-in on which a verdict depends. */
    public List<String> premises() {
        List<String> premises = new ArrayList<>();
        if (hasAcls(Agent.CONSUL) && !tokens.keys().isEmpty()) {
            premises.add("Stand-ins with the rights that HashiCorp recommends took the place of your tokens in "
                    + String.join(", ", tokens.keys()) + ". Check that yours exist, and have these rights.");
        }
        if (agents.values().stream()
                .flatMap(own -> own.stated().values())
                .anyMatch(setting -> setting.key().matches(VerbatimAgent.CERTIFICATE))) {
            premises.add("Valid certificates of one CA took the place of yours.");
        }
        return premises;
    }

    /** Whether all of Nomad's agents have one for Consul. */
    public boolean givesNomadAToken() {
        return all(Agent.NOMAD).allMatch(own -> own.stated().has("consul.token"));
    }

    /** A sentence if Consul denies by default, and some who call it have no token. */
    public Optional<String> missingTokens() {
        boolean denies = hasAcls(Agent.CONSUL)
                && all(Agent.CONSUL)
                        .anyMatch(own -> Stream.of("acl.default_policy", "acl_default_policy")
                                .anyMatch(key -> own.stated().text(key).equals(Optional.of("deny"))));
        List<String> lacking = new ArrayList<>();
        if (topology.nomadClients().stream()
                .flatMap(client -> of(Agent.CONSUL, client).stream())
                .anyMatch(own -> !own.stated().has("acl.tokens.default", "acl.tokens.dns", "acl_token"))) {
            lacking.add("DNS (acl.tokens.default)");
        }
        if (!givesNomadAToken()) {
            lacking.add("Nomad (consul.token)");
        }
        return Optional.of("Consul denies by default, and the files name no token for " + String.join(" or ", lacking)
                        + ". If yours get one in another way, name it in a further file; any value will do.")
                .filter(any -> denies && !lacking.isEmpty());
    }

    Map<String, NodeFiles.Text> withPlaceholders(NodeSpec node) {
        return render(node, NodeRendering.placeholderAddresses(topology), NodeRendering.PLACEHOLDERS);
    }

    /** The texts of an agent's configuration on a node, with placeholders for addresses and secrets. */
    public Map<String, String> textsOf(NodeSpec node, Agent agent) {
        return NodeRendering.textsAmong(withPlaceholders(node), agent);
    }
}
