package io.nonet.topology.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.Agent;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Remarks.Obstacle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A file of the user's that configures Consul or Nomad.
 *
 * @param path below the user's folder, with slashes
 */
public record AgentFile(String path, Agent agent, AgentSettings settings) {
    private static final String TEMPLATE_ENDING = "\\.(j2|jinja2?|tpl|tmpl|tftpl|template|erb|epp)$";

    /** What begins a job, a policy, a configuration entry, or a file of Vault, Packer, the autoscaler or consul-template. */
    private static final Pattern FOREIGN = Pattern.compile(
            "(?m)^(job|variable|locals|listener|storage|backend|auto_auth|source|build|resource|provider|path|apm|namespace|\\w+_prefix)\\s*[\"{]"
                    + "|^\\s*\"?(Kind|Job|listener|plugin_id|destination)\"?\\s*[=:]|\\bpolicy\\s*=\\s*\"(read|write|deny)\"");

    private static final Pattern OF_AN_AGENT =
            Pattern.compile("(?m)^[ \\t{]*+\"?(data_dir|datacenter|server|client|retry_join|bind_addr|plugin)\\b");

    /** Agents fill in go-sockaddr's templates themselves, and Nomad its own variables. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "\\{\\{(?![^\\n]{0,200}\\bGet(All|Default|Interface|Private|Public))|\\{%|<%|%\\{|\\$\\{(?!NOMAD_envoy|attr\\.|node\\.|meta\\.)|\\$[A-Z_]{2}|\\$\\(|@@\\w+@@|__[A-Z][A-Z_]{0,60}__");

    /** Whether a file of this name is worth reading. */
    public static boolean mayBeOne(String path) {
        return path.matches("(?is).*(\\.(hcl|json)|" + TEMPLATE_ENDING + ")");
    }

    /** The agents' files among these, in the order of their paths. */
    static List<AgentFile> among(String folder, Map<String, String> texts, Remarks remarks) {
        Map<String, AgentSettings> parsed = new LinkedHashMap<>();
        Map<String, Set<Integer>> placeholders = new LinkedHashMap<>();
        boolean isUnrendered = false;
        for (Map.Entry<String, String> file : new TreeMap<>(texts).entrySet()) {
            String path = file.getKey();
            String code = HclLexer.blank(file.getValue(), HclLexer.Dialect.JSON, HclLexer.Token::isComment);
            if (!isCandidate(path, code, texts.keySet())) {
                remarks.skip(path, "not an agent's configuration");
                continue;
            }
            Set<Integer> lines = linesWithPlaceholders(code);
            placeholders.put(path, lines);
            try {
                parsed.put(path, new AgentSettings(ConfigurationReader.read(path, file.getValue())));
            } catch (TopologyException e) {
                if (!OF_AN_AGENT.matcher(code).find() && named(path).isEmpty()) {
                    placeholders.remove(path);
                    remarks.skip(path, "not an agent's configuration");
                } else if (lines.isEmpty()) {
                    remarks.refuse(Obstacle.INVALID, String.valueOf(e.getMessage()));
                } else {
                    isUnrendered = true;
                }
            }
        }
        List<AgentFile> files = withAgents(folder, parsed, remarks);
        if (isUnrendered || files.stream().anyMatch(AgentFile::needsRendering)) {
            placeholders.values().removeIf(Set::isEmpty);
            placeholders.forEach((path, lines) -> remarks.refuse(
                    Obstacle.TEMPLATE,
                    lines.stream().map(String::valueOf).collect(Collectors.joining(", ", path + ":", ""))));
        }
        return files;
    }

    private static boolean isCandidate(String path, String code, Set<String> all) {
        String rendered = path.replaceFirst(TEMPLATE_ENDING, "");
        if (!rendered.equals(path)
                && (all.contains(rendered) || !OF_AN_AGENT.matcher(code).find())) {
            return false;
        }
        // An agent's own file may have such words in its configuration entries.
        return mayBeOne(path) && (!FOREIGN.matcher(code).find() || code.contains("config_entries"));
    }

    private static Set<Integer> linesWithPlaceholders(String code) {
        List<String> lines = code.lines().toList();
        return IntStream.rangeClosed(1, lines.size())
                .filter(number -> PLACEHOLDER.matcher(lines.get(number - 1)).find())
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A placeholder does not matter in a value that Nonet replaces, nor in a node's name. */
    private boolean needsRendering() {
        return settings.values()
                .filter(setting ->
                        PLACEHOLDER.matcher(setting.path() + setting.text()).find())
                .flatMap(setting -> SettingTable.find(agent, setting).stream())
                .anyMatch(row -> row.treatment() != SettingTable.Treatment.REPLACED
                        && !row.detail().equals("node-names"));
    }

    private static List<AgentFile> withAgents(String folder, Map<String, AgentSettings> parsed, Remarks remarks) {
        Map<String, Agent> agents = new HashMap<>();
        List<String> paths = new ArrayList<>();
        parsed.forEach((path, settings) -> {
            long consul = known(Agent.CONSUL, settings);
            long nomad = known(Agent.NOMAD, settings);
            Optional<Agent> owner = ownerOf(folder + "/" + path);
            if (settings.all().isEmpty()
                    || (owner.isEmpty()
                            && 2 * Math.max(consul, nomad) < settings.values().count())) {
                remarks.skip(path, settings.all().isEmpty() ? "it sets nothing" : "not an agent's configuration");
                return;
            }
            paths.add(path);
            owner.or(() -> consul == nomad ? named(path) : Optional.of(consul > nomad ? Agent.CONSUL : Agent.NOMAD))
                    .ifPresent(agent -> agents.put(path, agent));
        });
        List<AgentFile> files = new ArrayList<>();
        for (String path : paths) {
            List<Agent> possible = agents.entrySet().stream()
                    .filter(other -> agents.containsKey(path)
                            ? other.getKey().equals(path)
                            : other.getKey().startsWith(folderOf(path)))
                    .map(Map.Entry::getValue)
                    .distinct()
                    .toList();
            if (possible.size() == 1) {
                files.add(new AgentFile(path, possible.get(0), requireNonNull(parsed.get(path))));
            } else {
                remarks.refuse(
                        Obstacle.ROLES,
                        path + ": neither its keys nor its name tell whether it is Consul's or Nomad's");
            }
        }
        return files;
    }

    private static long known(Agent agent, AgentSettings settings) {
        return settings.values()
                .filter(setting -> SettingTable.find(agent, setting).isPresent())
                .count();
    }

    /** The agent that reads a file because it is in its folder, such as {@code nomad.d} or {@code nomad-client.d}. */
    static Optional<Agent> ownerOf(String path) {
        return Stream.of(Agent.values())
                .filter(agent -> path.matches("(?s)(.*/)?" + agent.label() + "[\\w-]*\\.d/.*"))
                .findFirst();
    }

    /** The agent that a path names last. */
    private static Optional<Agent> named(String path) {
        String lower = path.toLowerCase(Locale.ROOT);
        return Stream.of(Agent.values())
                .filter(agent -> lower.contains(agent.label()))
                .max(Comparator.comparingInt(agent -> lower.lastIndexOf(agent.label())));
    }

    private static String folderOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** Empty, or with a slash at the end. */
    String folder() {
        return folderOf(path);
    }

    boolean isNamedServer() {
        return name().matches("(?is).*(server|master).*") && !isNamedClient();
    }

    boolean isNamedClient() {
        return name().matches("(?is).*(client|worker).*");
    }

    String name() {
        return path.substring(folder().length());
    }

    /** Without the key, the agent is started with the flag {@code -server}. */
    boolean makesServer() {
        return agent == Agent.CONSUL
                ? settings.isOn(
                        "server",
                        settings.positive("bootstrap_expect").isPresent()
                                && (isNamedServer() || settings.has("data_dir")))
                : settings.isOn(
                        "server.enabled", settings.has("data_dir") && settings.has("server") && isNamedServer());
    }

    /** Consul's agent is a client unless it is told otherwise, so the name of the file counts, too. */
    boolean makesClient() {
        return agent == Agent.CONSUL
                ? !settings.isOn("server", !isNamedClient() || !settings.has("data_dir", "retry_join", "datacenter"))
                : settings.isOn(
                        "client.enabled", settings.has("data_dir") && settings.has("client") && isNamedClient());
    }
}
