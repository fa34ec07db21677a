package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * What the user's files have, and no node gets. It may be secret, so it is neither printed nor stored.
 *
 * @param values for each derived node by its name: masked metadata, and a {@link MissingValue} for each name that a template lacks. Their keys are
 *     such as {@code client.meta.zone} and {@code datacenter}
 * @param texts the files of each kind of agent, by its label and the name of its first node
 * @param stated all their settings, by the same
 */
public record Withheld(
        Map<String, Map<String, String>> values,
        Map<String, List<AgentText>> texts,
        Map<String, List<AgentSetting>> stated,
        SourceFiles sources) {
    /** Begins the value that a node has in place of masked metadata. */
    public static final String MASK = "replaced-by-nonet";

    static final Withheld NOTHING = new Withheld(Map.of(), Map.of(), Map.of(), SourceFiles.NONE);

    private static final String META = "client.meta.";

    /** Decides which value a client gets after all. */
    @FunctionalInterface
    public interface Choice {
        /**
         * Empty if it gets none.
         *
         * @param stated empty if a template lacks it
         * @param isSecret whether the key says so
         */
        Optional<String> of(String key, Optional<String> stated, boolean isSecret);
    }

    public Withheld {
        values = Map.copyOf(values);
        texts = Map.copyOf(texts);
        stated = Map.copyOf(stated);
    }

    List<AgentSetting> stated(AgentProfiles.Profile profile) {
        return stated.getOrDefault(nameOf(profile.agent(), profile.nodes().get(0)), List.of());
    }

    List<AgentText> texts(AgentProfiles.Profile profile) {
        return texts.getOrDefault(nameOf(profile.agent(), profile.nodes().get(0)), List.of());
    }

    static String nameOf(Agent agent, NodeSpec node) {
        return agent.label() + " " + node.name();
    }

    /** The same cluster, whose clients have the chosen values. */
    public static Topology reveal(Topology topology, Choice choice) {
        AgentProfiles like = topology.like().orElseThrow();
        UnaryOperator<NodeSpec> change = node -> node.is(Role.NOMAD_CLIENT)
                ? new NodeSpec(node.name(), node.runs(), with(node.client(), like.withheld(node), choice))
                : node;
        List<NodeSpec> nodes = topology.nodes().stream().map(change).toList();
        return nodes.equals(topology.nodes()) ? topology : StatedProfile.with(like.with(change), topology, nodes);
    }

    private static ClientSettings with(ClientSettings client, Map<String, String> withheld, Choice choice) {
        Map<String, String> chosen = new TreeMap<>();
        withheld.forEach((key, stated) -> choice.of(
                        key,
                        Optional.of(stated).filter(text -> !MissingValue.isIn(text)),
                        HonouredSettings.namesASecret(key))
                .ifPresent(value -> chosen.put(key, value)));
        Map<String, String> meta = new TreeMap<>(client.meta());
        chosen.forEach((key, value) -> {
            if (key.startsWith(META)) {
                meta.put(key.substring(META.length()), value);
            }
        });
        return new ClientSettings(
                Optional.ofNullable(chosen.get("datacenter")).or(client::datacenter),
                Optional.ofNullable(chosen.get("client.node_class")).or(client::nodeClass),
                Optional.ofNullable(chosen.get("client.node_pool")).or(client::pool),
                meta,
                client.drivers(),
                client.hostVolumes(),
                client.hostNetworks(),
                client.cpu(),
                client.memory(),
                client.privileged(),
                client.capabilities());
    }

    @Override
    public String toString() {
        return "Withheld";
    }
}
