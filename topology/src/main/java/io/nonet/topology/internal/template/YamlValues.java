package io.nonet.topology.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads YAML as Ansible does, for which {@code yes} is true. An encrypted value is unknown. */
final class YamlValues {
    private static final int DEEPEST = 50;
    /** Aliases of aliases multiply. */
    private static final int MOST_REPEATED = 1 << 20;

    private final Iterator<Event> events;
    private final Map<String, JsonNode> anchors = new HashMap<>();
    private long repeated;

    private YamlValues(String text) {
        events = new Parse(LoadSettings.builder().build()).parseString(text).iterator();
    }

    /** The first document; missing if there is none, or the text is not YAML. */
    static JsonNode read(String text) {
        try {
            YamlValues reader = new YamlValues(text);
            while (reader.events.hasNext()) {
                if (reader.events.next() instanceof NodeEvent first) {
                    return reader.node(first, 0);
                }
            }
            return MissingNode.getInstance();
        } catch (YamlEngineException e) {
            return MissingNode.getInstance();
        }
    }

    private JsonNode node(NodeEvent event, int depth) {
        if (depth > DEEPEST || repeated > MOST_REPEATED) {
            throw new YamlEngineException("too large");
        }
        if (event instanceof AliasEvent alias) {
            JsonNode value = anchors.getOrDefault(alias.getAlias().getValue(), Values.unknown());
            repeated += value.toString().length();
            return value;
        }
        JsonNode value = event instanceof ScalarEvent scalar ? scalar(scalar) : collection(event, depth);
        event.getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), value));
        return value;
    }

    private JsonNode collection(NodeEvent start, int depth) {
        ArrayNode items = Values.list(List.of());
        while (events.next() instanceof NodeEvent item) {
            items.add(node(item, depth + 1));
        }
        if (start.getEventId() == Event.ID.SequenceStart) {
            return items;
        }
        ObjectNode map = Values.map();
        for (int i = 0; i < items.size(); i += 2) {
            if (items.get(i).asText().equals("<<")) {
                Values.oneOrMany(items.get(i + 1)).forEach(base -> base.properties()
                        .forEach(entry -> map.putIfAbsent(entry.getKey(), entry.getValue())));
            } else {
                map.set(items.get(i).asText(), items.get(i + 1));
            }
        }
        return map;
    }

    private static JsonNode scalar(ScalarEvent scalar) {
        if (scalar.getTag().filter("!vault"::equals).isPresent()) {
            return Values.unknown();
        }
        return scalar.isPlain() ? plain(scalar.getValue()) : Values.text(scalar.getValue());
    }

    /** The value of a word without quotation marks. */
    static JsonNode plain(String word) {
        if (word.matches("(?i)true|yes|on|false|no|off")) {
            return Values.truth(word.matches("(?i)true|yes|on"));
        }
        if (word.matches("0|-?[1-9]\\d{0,17}")) {
            return Values.number(Long.parseLong(word));
        }
        return word.matches("|~|null") ? NullNode.getInstance() : Values.text(word);
    }
}
