package io.nonet.trial.internal.fit;

import io.nonet.topology.ClientSettings;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.StatedProfile;
import io.nonet.topology.settings.internal.MissingValue;
import io.nonet.topology.settings.internal.SettingWords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Gives the clients of a {@code --like} cluster some of the values that were {@code WithheldSettings} from them, such as metadata that a job needs. */
final class RevealedValues {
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

    private RevealedValues() {}

    /** Returns a copy of the topology whose clients have the chosen values. */
    public static Topology reveal(Topology topology, Choice choice) {
        AgentProfiles like = AgentProfiles.of(topology).orElseThrow();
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
                        SettingWords.namesASecret(key))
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
}
