package io.nonet.topology.profiles.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.settings.internal.AgentSetting;
import java.util.List;
import java.util.Map;

/**
 * The parts of the user's agent configuration ({@code --like}) that are not copied to any test node. They may be secret, so they are
 * neither printed nor stored.
 *
 * @param values for each derived node by its name: masked metadata, and a {@code MissingValue} for each name that a template lacks. Their keys are
 *     such as {@code client.meta.zone} and {@code datacenter}
 * @param texts the files of each kind of agent, by its label and the name of its first node
 * @param stated all their settings, by the same
 */
public record WithheldSettings(
        Map<String, Map<String, String>> values,
        Map<String, List<AgentText>> texts,
        Map<String, List<AgentSetting>> stated,
        SourceFiles sources) {
    /** Begins the value that a node has in place of masked metadata. */
    public static final String MASK = "replaced-by-nonet";

    public static final WithheldSettings NOTHING = new WithheldSettings(Map.of(), Map.of(), Map.of(), SourceFiles.NONE);

    public WithheldSettings {
        values = Map.copyOf(values);
        texts = Map.copyOf(texts);
        stated = Map.copyOf(stated);
    }

    public static String nameOf(Agent agent, NodeSpec node) {
        return agent.label() + " " + node.name();
    }

    @Override
    public String toString() {
        return "WithheldSettings";
    }
}
