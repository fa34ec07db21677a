package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.TopologyException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values that the user gives for the variables of their configuration templates, either for all machines or for one kind. */
final class GivenValues {
    private static final Pattern ONE = Pattern.compile("(?s)(?:(\\w[\\w.-]*+):)?([\\w.-]++)=(.*)");

    private final Map<String, Map<String, JsonNode>> byKind = new LinkedHashMap<>();

    /** @throws TopologyException unless each is {@code [KIND:]NAME=VALUE} */
    GivenValues(List<String> assignments) {
        for (String assignment : assignments) {
            Matcher parts = ONE.matcher(assignment);
            if (!parts.matches()) {
                throw new TopologyException("like-var", "NAME=VALUE or KIND:NAME=VALUE", "another form");
            }
            String text = parts.group(3);
            JsonNode structure = text.matches("(?s)[\\[{].*") ? YamlValues.read(text) : Values.text(text);
            byKind.computeIfAbsent(parts.group(1) == null ? "" : parts.group(1), any -> new HashMap<>())
                    .put(parts.group(2), structure.isContainerNode() ? structure : scalar(text));
        }
    }

    /** These values, and these kinds of machine even if they have no values of their own. */
    GivenValues withKinds(List<String> kinds) {
        GivenValues copy = new GivenValues(List.of());
        byKind.forEach((kind, values) -> copy.byKind.put(kind, new HashMap<>(values)));
        kinds.forEach(kind -> copy.byKind.putIfAbsent(kind, new HashMap<>()));
        return copy;
    }

    /** These values, and one more for some kinds of machine. */
    GivenValues with(List<String> kinds, String name, JsonNode value) {
        GivenValues copy = withKinds(List.of());
        kinds.forEach(kind ->
                copy.byKind.computeIfAbsent(kind, any -> new HashMap<>()).put(name, value));
        return copy;
    }

    /** In a shell's file, {@code yes} must stay that word. */
    private static JsonNode scalar(String text) {
        return text.matches("true|false|-?\\d++") ? YamlValues.plain(text) : Values.text(text);
    }

    /** The kinds that were named. */
    List<String> kinds() {
        return byKind.keySet().stream().filter(kind -> !kind.isEmpty()).toList();
    }

    /** Returns the values of a machine that is of these kinds. */
    Map<String, JsonNode> of(List<String> kinds) {
        Map<String, JsonNode> values = new HashMap<>(byKind.getOrDefault("", Map.of()));
        kinds.forEach(kind -> values.putAll(byKind.getOrDefault(kind, Map.of())));
        return values;
    }
}
