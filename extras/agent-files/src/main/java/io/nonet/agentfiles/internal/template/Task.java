package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One task of an Ansible playbook, with its module and its arguments.
 *
 * @param entry as it is written
 * @param module without its collection
 * @param arguments also those in the form {@code name=value}, and those of {@code args}. Other text is there as {@code free_form}
 */
record Task(JsonNode entry, String module, JsonNode arguments) {
    static final String COMMANDS = "shell|command|raw|script";

    private static final Pattern SHORT_FORM = Pattern.compile("(\\w++)=(\"[^\"]*+\"|'[^']*+'|(?:\\{\\{.*?}}|\\S)++)");
    private static final Pattern KEYWORD = Pattern.compile("name|when|vars|tags|register|notify|listen|args|loop\\w*+"
            + "|with_\\w++|become\\w*+|ignore_\\w++|\\w++_when|delegate_\\w++|run_once|environment|no_log|until"
            + "|retries|delay|check_mode|diff|async|poll|throttle|timeout|connection|remote_user|port|collections"
            + "|module_defaults|any_errors_fatal|debugger|rescue|always|sudo\\w*+|local_action");
    private static final int LONGEST_SHORT_FORM = 1000;

    /** Empty if it has no module that runs on the host. */
    static Optional<Task> of(JsonNode entry) {
        return entry.properties().stream()
                .filter(key -> !KEYWORD.matcher(key.getKey()).matches())
                .findFirst()
                .map(key -> of(entry, key));
    }

    private static Task of(JsonNode entry, Map.Entry<String, JsonNode> key) {
        String module = key.getKey();
        JsonNode written = key.getValue();
        if (module.equals("action")) {
            String[] words = (written.path("module").asText(written.asText()) + " ").split("\\s", 2);
            module = words[0];
            written = written.isObject() ? written : Values.text(words[1]);
        }
        module = shortName(module);
        ObjectNode arguments = Values.merged(List.of(entry.path("args"), written));
        if (written.isTextual()) {
            String text = written.asText();
            boolean hasPairs = !module.matches(COMMANDS) && text.length() <= LONGEST_SHORT_FORM;
            if (hasPairs) {
                SHORT_FORM
                        .matcher(text)
                        .results()
                        .forEach(pair ->
                                arguments.put(pair.group(1), pair.group(2).replaceAll("^([\"'])(.*)\\1$", "$2")));
            }
            String rest = hasPairs ? SHORT_FORM.matcher(text).replaceAll("").strip() : text;
            if (!rest.isEmpty()) {
                arguments.put("free_form", rest);
            }
        }
        return new Task(entry, module, arguments);
    }

    static String shortName(String name) {
        return name.replaceFirst("^(ansible\\.(builtin|legacy|posix)|community\\.general)\\.", "");
    }

    /** The first of these that it has. */
    JsonNode argument(String... names) {
        for (String name : names) {
            if (arguments.has(name)) {
                return arguments.get(name);
            }
        }
        return arguments.path("");
    }

    /** Ansible skips such a task, role or play unless a tag asks for it. */
    static boolean isNever(JsonNode entry) {
        return Values.oneOrMany(entry.path("tags")).stream()
                .anyMatch(tag -> tag.asText().matches("(.*,\\s*)?never(\\s*,.*)?"));
    }

    /** The playbook that an entry of another one imports. */
    static Optional<String> importedPlaybook(JsonNode entry) {
        return entry.properties().stream()
                .filter(key -> shortName(key.getKey()).matches("import_playbook|include"))
                .map(key -> key.getValue().asText())
                .findFirst();
    }
}
