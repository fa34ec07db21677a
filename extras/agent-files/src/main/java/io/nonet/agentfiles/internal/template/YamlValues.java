package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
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

/** Reads YAML as Ansible does, for which {@code yes} is true. An encrypted value is unknown, as is one with another tag. */
final class YamlValues {
    private static final int DEEPEST = 50;
    /** Aliases of aliases multiply. */
    private static final int MOST_REPEATED = 1 << 20;

    private final Iterator<Event> events;
    private final Map<String, JsonNode> anchors = new HashMap<>();
    private final IdentityHashMap<JsonNode, Integer> lines;
    private long repeated;

    private YamlValues(String text, IdentityHashMap<JsonNode, Integer> lines) {
        this.lines = lines;
        events = new Parse(LoadSettings.builder().build()).parseString(text).iterator();
    }

    /** The first document; missing if there is none, or the text is not YAML. */
    static JsonNode read(String text) {
        return read(text, new IdentityHashMap<>());
    }

    /** Reads the first document, and notes the line in which each part begins. */
    static JsonNode read(String text, IdentityHashMap<JsonNode, Integer> lines) {
        try {
            YamlValues reader = new YamlValues(text, lines);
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
        event.getStartMark().ifPresent(mark -> lines.put(value, mark.getLine() + 1));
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
        // The keys of merged maps come first. Own keys override them, and an earlier map overrides a later one.
        List<JsonNode> layers = new ArrayList<>();
        ObjectNode own = Values.map();
        for (int i = 0; i < items.size(); i += 2) {
            if (items.get(i).asText().equals("<<")) {
                Values.oneOrMany(items.get(i + 1)).forEach(base -> layers.add(0, base));
            } else {
                own.set(items.get(i).asText(), items.get(i + 1));
            }
        }
        layers.add(own);
        return Values.merged(layers);
    }

    private static JsonNode scalar(ScalarEvent scalar) {
        if (scalar.getTag().filter("tag:yaml.org,2002:str"::equals).isPresent()) {
            return Values.text(scalar.getValue());
        }
        if (scalar.getTag().isPresent()) {
            return Values.beyond("the tag " + scalar.getTag().get());
        }
        return scalar.isPlain() ? plain(scalar.getValue()) : Values.text(scalar.getValue());
    }

    /** The value of a word without quotation marks. */
    static JsonNode plain(String word) {
        if (word.matches("true|True|TRUE|yes|Yes|YES|on|On|ON|false|False|FALSE|no|No|NO|off|Off|OFF")) {
            return Values.truth(word.matches("(?i)true|yes|on"));
        }
        if (word.matches("[-+]?(0|[1-9][\\d_]{0,14}|0[0-7]{1,14})")) {
            return Values.number(Long.decode(word.replace("_", "")));
        }
        if (word.matches("[-+]?\\d{1,14}\\.\\d*+")) {
            return new DoubleNode(Double.parseDouble(word));
        }
        // Numbers in other forms, also those with colons, and dates.
        if (word.matches(
                        "[-+]?(0[xb][\\p{XDigit}_]++|[\\d_]++|[\\d_]*+\\.[\\d_]++([eE][-+]\\d++)?|\\.(inf|Inf|INF|nan|NaN|NAN)"
                                + "|[1-9][\\d_]*+(:[0-5]?\\d)++(\\.\\d*+)?)|\\d{4}-\\d\\d?-\\d\\d?([Tt ].*)?")
                && !word.matches("0\\d*[89]\\d*|_.*")) {
            return Values.beyond("a date or a number in this form");
        }
        return word.matches("|~|null|Null|NULL") ? NullNode.getInstance() : Values.text(word);
    }
}
