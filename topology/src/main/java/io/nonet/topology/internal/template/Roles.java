package io.nonet.topology.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the roles of a playbook, and reads their variables. Not thread-safe. */
final class Roles {
    /** The keys in the call of a role that are no parameters. */
    private static final List<String> KEYWORDS = List.of(
            "role", "name", "vars", "when", "tags", "become", "become_user", "environment", "delegate_to", "run_once");

    private final Folder folder;
    private final String playbook;
    private final Map<String, Optional<String>> folders = new HashMap<>();

    Roles(Folder folder, String playbook) {
        this.folder = folder;
        this.playbook = playbook;
    }

    static JsonNode nameIn(JsonNode call) {
        return call.isObject() ? call.path(call.has("role") ? "role" : "name") : call;
    }

    static JsonNode parametersIn(JsonNode call) {
        ObjectNode parameters = HostVariables.merged(List.of(call));
        return parameters.remove(KEYWORDS);
    }

    /** Beside the playbook or above it, or else anywhere, since {@code roles_path} may lead there. */
    Optional<String> find(String name) {
        return folders.computeIfAbsent(name, any -> {
            String own = name.replaceFirst("^\\w++\\.\\w++\\.(?=\\w++$)", "");
            Stream<String> near = Folder.above(playbook).stream().flatMap(above -> Stream.of(above + "roles/", above));
            Stream<String> anywhere = folder.below("", "(.*/)?" + Pattern.quote(own) + "/tasks/[^/]*").stream()
                    .map(path -> path.substring(0, path.lastIndexOf(own + "/tasks/")));
            return Stream.concat(near, anywhere)
                    .map(above -> Folder.resolveFolder(above, own))
                    .filter(role ->
                            !folder.below(role, "(tasks|meta|defaults|vars)/.*").isEmpty())
                    .findFirst();
        });
    }

    /** The file with the calls of the roles that one depends on. */
    Optional<String> meta(String role) {
        return folder.below(role, "meta/main\\.ya?ml").stream().findFirst();
    }

    List<JsonNode> dependencies(String role) {
        return meta(role)
                .map(file -> Values.items(folder.yaml(file).path("dependencies")))
                .orElse(List.of());
    }

    /**
     * The variables of the roles that one depends on, and then its own.
     *
     * @param part {@code defaults} or {@code vars}
     * @param name of its own file, which is usually {@code main}
     */
    List<JsonNode> variables(String role, String part, String name) {
        List<JsonNode> layers = new ArrayList<>();
        for (String other : needed(role, new LinkedHashSet<>(List.of(role)))) {
            layers.addAll(HostVariables.read(folder, other + part + "/", "main"));
        }
        layers.addAll(HostVariables.read(folder, role + part + "/", name.replaceFirst("\\.ya?ml$", "")));
        return layers;
    }

    private List<String> needed(String role, Set<String> seen) {
        List<String> all = new ArrayList<>();
        for (JsonNode call : dependencies(role)) {
            find(nameIn(call).asText()).filter(seen::add).ifPresent(other -> {
                all.addAll(needed(other, seen));
                all.add(other);
            });
        }
        return all;
    }
}
