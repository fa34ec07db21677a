package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.AgentSetting.Form;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Has an agent's own program say whether it would start with the user's files. The program gets no value that a node would not get. */
public final class KeyCheck {
    /** Blocks with labels or free keys, which Nonet cannot write as they were written. */
    private static final Pattern UNCHECKED = Pattern.compile(
            "(plugin|keyring|audit|sentinel|config_entries|watches|http_api_response_headers|client\\.(host_volume|host_network|options|fingerprint))(\\..*)?");

    private static final Pattern REFUSED_KEYS =
            Pattern.compile("invalid config key ([\\w.\\[\\]-]++)|unexpected keys ([\\w, -]++)");
    private static final int MOST_ROUNDS = 20;

    private final Topology topology;
    private final Agent agent;
    private final Program program;

    /** {@code consul validate} or {@code nomad config validate} of one version. */
    @FunctionalInterface
    public interface Program {
        /** What it says of a folder with these texts by their names; empty if it accepts them. */
        Optional<String> refusal(Map<String, String> files);
    }

    /** For a topology that is like the user's cluster. */
    public KeyCheck(Topology topology, Agent agent, Program program) {
        this.topology = topology;
        this.agent = agent;
        this.program = program;
    }

    /** The keys of a file that reach no node and are not known to be valid, each with a neutral value of its type. */
    static List<AgentSetting> doubtful(AgentFile file) {
        return AgentSettings.innermost(file.settings().all()).stream()
                .filter(setting -> !isKnown(file.agent(), setting)
                        && !UNCHECKED.matcher(setting.key()).matches())
                .filter(setting -> setting.path().stream().allMatch(name -> name.matches("[\\w-]{1,50}")))
                .map(setting -> setting.with(
                        setting.form(),
                        setting.form() == Form.LIST || setting.form() == Form.BLOCK
                                ? List.of()
                                : List.of(neutral(setting.text()))))
                .toList();
    }

    private static String neutral(String value) {
        if (value.matches("true|false")) {
            return value;
        }
        return value.matches("(?s)\\d.*[a-z]") ? "1s" : "0";
    }

    /** Whether some version has this very key or block. */
    private static boolean isKnown(Agent agent, AgentSetting setting) {
        return SettingTable.rows().stream()
                .anyMatch(row -> row.agent() == agent
                        && !row.detail().equals("obsolete")
                        && (row.isExactly(setting) || row.key().startsWith(setting.key() + ".")));
    }

    /** Each key that the program refuses, after its file and line. One that a newer version has is not among them. */
    public List<String> refusedKeys() {
        List<AgentSetting> left = new ArrayList<>(
                topology.like().orElseThrow().withheld().doubtfulKeys().getOrDefault(agent, List.of()));
        Set<String> refused = new LinkedHashSet<>();
        // Nomad tells only of the first block that has such keys.
        for (int round = 0; round < MOST_ROUNDS && !left.isEmpty(); round++) {
            Optional<String> refusal =
                    program.refusal(Map.of("0.hcl", least(), "keys.hcl", ConfigurationWriter.write(left)));
            List<AgentSetting> named = new ArrayList<>();
            for (String key : keysIn(refusal.orElse(""))) {
                for (AgentSetting setting : left) {
                    upTo(key, setting).ifPresent(part -> {
                        named.add(setting);
                        if (!isKnown(agent, part)) {
                            refused.add(LikeSummary.printable(setting.place() + ": " + part.key()));
                        }
                    });
                }
            }
            if (!left.removeAll(named)) {
                break;
            }
        }
        return List.copyOf(refused);
    }

    private static List<String> keysIn(String refusal) {
        return REFUSED_KEYS
                .matcher(refusal.toLowerCase(Locale.ROOT))
                .results()
                .flatMap(found -> Stream.of(found.group(found.group(1) == null ? 2 : 1)
                        .replaceAll("\\[\\d*]", "")
                        .strip()
                        .split(",\\s*", -1)))
                .toList();
    }

    /** The setting as far as a refused key goes. Consul names the whole path, and Nomad only its end. */
    private Optional<AgentSetting> upTo(String key, AgentSetting setting) {
        return IntStream.rangeClosed(1, setting.path().size())
                .mapToObj(end -> setting.at(setting.path().subList(0, end)))
                .filter(part -> part.key().equals(key)
                        || (agent == Agent.NOMAD && part.key().endsWith("." + key)))
                .findFirst();
    }

    /** What the program says against the honoured settings that these nodes get, with which no agent would start here either. */
    public Optional<String> refusedValues(List<NodeSpec> nodes) {
        Set<Map<String, String>> seen = new HashSet<>();
        for (NodeSpec node : nodes) {
            Map<String, String> files = new TreeMap<>(AgentSettings.files(topology, node, agent));
            files.keySet().removeIf(name -> !name.contains(".production."));
            files.put("0.hcl", least());
            Optional<String> refusal = seen.add(files) ? program.refusal(files) : Optional.empty();
            if (refusal.isPresent()) {
                return Optional.of(placeIn(refusal.get(), node)
                        + LikeSummary.printable(refusal.get().strip().replaceAll("\\s+", " ")));
            }
        }
        return Optional.empty();
    }

    /** What Consul says against the user's ports, which no node gets. Whether one has TLS matters, so a certificate gets a name of Nonet's. */
    public Optional<String> refusedPorts() {
        AgentProfiles like = topology.like().orElseThrow();
        return like.profiles().stream()
                .filter(profile -> profile.agent() == agent && agent == Agent.CONSUL)
                .map(profile -> AgentSettings.innermost(like.withheld().stated(profile)))
                .flatMap(stated -> refusedPorts(stated).stream())
                .findFirst();
    }

    private Optional<String> refusedPorts(List<AgentSetting> stated) {
        Map<String, AgentSetting> ports = new TreeMap<>();
        Map<String, AgentSetting> all = new TreeMap<>();
        for (AgentSetting setting : stated) {
            if (setting.key().matches("ports\\.\\w+")) {
                ports.put(setting.key(), setting);
            } else if (setting.key().matches("(tls\\.\\w+\\.)?cert_file")
                    && !setting.text().isEmpty()) {
                all.put(setting.key(), setting.with(Form.TEXT, List.of("/tmp/certificate.pem")));
            }
        }
        if (ports.isEmpty()
                || !ports.values().stream().allMatch(port -> port.text().matches("-?\\d{1,9}"))) {
            return Optional.empty();
        }
        all.putAll(ports);
        return program.refusal(
                        Map.of("0.hcl", least(), "ports.hcl", ConfigurationWriter.write(List.copyOf(all.values()))))
                .map(words -> LikeSummary.printable(ports.values().stream()
                                .filter(port -> words.contains(port.key()))
                                .map(port -> port.place() + ": ")
                                .findFirst()
                                .orElse("")
                        + words.strip().replaceAll("\\s+", " ")));
    }

    private String placeIn(String refusal, NodeSpec node) {
        List<String> files = topology.like().orElseThrow().files(agent, node).stream()
                .map(CleanFile::name)
                .toList();
        return topology.like().orElseThrow().notes().stream()
                .filter(note -> note.outcome() == AgentProfiles.Outcome.HONOURED
                        && note.agent() == agent
                        && files.contains(note.place().replaceFirst(":\\d+$", "")))
                .filter(note -> refusal.contains(note.key().replaceFirst(".*\\.", ""))
                        || (note.detail().length() > 4 && refusal.contains(note.detail())))
                .map(note -> LikeSummary.printable(note.place()) + ": ")
                .findFirst()
                .orElse("");
    }

    /** What an agent cannot do without. */
    private String least() {
        return "data_dir = \"/tmp/data\"\nbind_addr = \"127.0.0.1\"\n"
                + (agent == Agent.CONSUL ? "server = true\n" : "server {\n  enabled = true\n}\n");
    }
}
