package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the roles of an Ansible playbook, and reads their variables. Not thread-safe. */
final class Roles {
    /** The keys in the call of a role that are no parameters. */
    private static final List<String> KEYWORDS = List.of(
            "role", "name", "vars", "when", "tags", "become", "become_user", "environment", "delegate_to", "run_once");

    private final Folder folder;
    private final String playbook;
    private final Map<String, Optional<String>> folders = new HashMap<>();
    private final Map<String, JsonNode> needed = new HashMap<>();

    /** A role as it is called, with its own variables and with those of the roles that it depends on. */
    record Role(
            String folder,
            JsonNode call,
            JsonNode defaults,
            JsonNode variables,
            JsonNode neededDefaults,
            JsonNode neededVariables) {}

    Roles(Folder folder, String playbook) {
        this.folder = folder;
        this.playbook = playbook;
    }

    static JsonNode nameIn(JsonNode call) {
        return call.isObject() ? call.path(call.has("role") ? "role" : "name") : call;
    }

    static JsonNode parametersIn(JsonNode call) {
        ObjectNode parameters = Values.merged(List.of(call));
        return parameters.remove(KEYWORDS);
    }

    /** Ansible takes two calls as one if these parts are equal. */
    static List<JsonNode> identityOf(JsonNode call) {
        return List.of(nameIn(call), parametersIn(call), call.path("vars"), call.path("when"), call.path("tags"));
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

    /** With the files of these names in {@code defaults} and in {@code vars}, which are usually {@code main}. */
    Role read(String role, JsonNode call, String defaults, String variables) {
        return new Role(
                role,
                call,
                own(role, "defaults", defaults),
                own(role, "vars", variables),
                needed(role, "defaults"),
                needed(role, "vars"));
    }

    private JsonNode own(String role, String part, String name) {
        return Values.merged(YamlVariables.read(folder, role + part + "/", name.replaceFirst("\\.ya?ml$", "")));
    }

    /** The variables of the roles that one depends on. Of equal calls, the last one counts for defaults, and the first for the others. */
    private JsonNode needed(String role, String part) {
        // This ends a circle of roles.
        if (needed.putIfAbsent(role + part, Values.map()) == null) {
            List<JsonNode> layers = new ArrayList<>();
            for (JsonNode call : part.equals("vars") ? distinctCalls(role, new HashSet<>()) : dependencies(role)) {
                find(nameIn(call).asText())
                        .ifPresent(other -> layers.addAll(List.of(needed(other, part), own(other, part, "main"))));
            }
            needed.put(role + part, Values.merged(layers));
        }
        return needed.getOrDefault(role + part, Values.map());
    }

    /** Each comes after those that it depends on. */
    private List<JsonNode> distinctCalls(String role, Set<List<JsonNode>> seen) {
        List<JsonNode> all = new ArrayList<>();
        for (JsonNode call : dependencies(role)) {
            if (seen.add(identityOf(call))) {
                find(nameIn(call).asText()).ifPresent(other -> all.addAll(distinctCalls(other, seen)));
                all.add(call);
            }
        }
        return all;
    }
}
