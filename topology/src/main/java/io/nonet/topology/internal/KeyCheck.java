package io.nonet.topology.internal;

import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.FilteredFile;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Asks the real {@code consul} or {@code nomad} program whether it would start with the settings that a test node copies from the user's
 * configuration ({@code --like}).
 */
public final class KeyCheck {
    private final Topology topology;
    private final Agent agent;
    private final AgentProgram program;

    /** Creates a check for a topology that is like the user's cluster. */
    public KeyCheck(Topology topology, Agent agent, AgentProgram program) {
        this.topology = topology;
        this.agent = agent;
        this.program = program;
    }

    /** What the program says against the honoured settings that these nodes get, with which no agent would start here either. */
    public Optional<String> refusedValues(List<NodeSpec> nodes) {
        Set<Map<String, String>> seen = new HashSet<>();
        for (NodeSpec node : nodes) {
            Map<String, String> files = new TreeMap<>(EffectiveSettings.files(topology, node, agent));
            files.keySet().removeIf(name -> !name.contains(".production."));
            files.put("0.hcl", least());
            Optional<String> refusal = seen.add(files) ? program.refusal(files) : Optional.empty();
            if (refusal.isPresent()) {
                return Optional.of(placeIn(refusal.get(), node)
                        + MessageText.printable(refusal.get().strip().replaceAll("\\s+", " ")));
            }
        }
        return Optional.empty();
    }

    private String placeIn(String refusal, NodeSpec node) {
        List<String> files = AgentProfiles.of(topology).orElseThrow().files(agent, node).stream()
                .map(FilteredFile::name)
                .toList();
        return AgentProfiles.of(topology).orElseThrow().notes().stream()
                .filter(note -> note.outcome() == AgentProfiles.Outcome.HONOURED
                        && note.agent() == agent
                        && files.contains(note.place().replaceFirst(":\\d+$", "")))
                .filter(note -> refusal.contains(note.key().replaceFirst(".*\\.", ""))
                        || (note.detail().length() > 4 && refusal.contains(note.detail())))
                .map(note -> MessageText.printable(note.place()) + ": ")
                .findFirst()
                .orElse("");
    }

    /** What an agent cannot do without. */
    private String least() {
        return "data_dir = \"/tmp/data\"\nbind_addr = \"127.0.0.1\"\n"
                + (agent == Agent.CONSUL ? "server = true\n" : "server {\n  enabled = true\n}\n");
    }
}
