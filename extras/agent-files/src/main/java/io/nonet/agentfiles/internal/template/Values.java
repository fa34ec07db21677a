package io.nonet.agentfiles.internal.template;

import static io.nonet.agentfiles.internal.template.Values.holds;
import static io.nonet.agentfiles.internal.template.Values.isUnknown;
import static io.nonet.agentfiles.internal.template.Values.unknown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.nonet.topology.settings.internal.MissingReason;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates and inspects the values of templates, which are JSON nodes. An unknown value is a text that contains a {@link MissingValue}
 * placeholder, so any text built from it contains the placeholder, too.
 */
final class Values {
    /** Stands in a list of hosts for any number of further ones. */
    static final JsonNode OTHER_HOSTS = text(MissingValue.of("inventory_file"));

    private Values() {}

    static JsonNode text(String text) {
        return new TextNode(text);
    }

    static JsonNode truth(boolean value) {
        return BooleanNode.valueOf(value);
    }

    static JsonNode number(long value) {
        return JsonNodeFactory.instance.numberNode(value);
    }

    static ArrayNode list(List<? extends JsonNode> items) {
        return JsonNodeFactory.instance.arrayNode().addAll(items);
    }

    static ObjectNode map() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** The elements of a list, or the values of a map. */
    static List<JsonNode> items(JsonNode value) {
        List<JsonNode> items = new ArrayList<>();
        value.forEach(items::add);
        return items;
    }

    static List<JsonNode> keys(JsonNode map) {
        return map.properties().stream().map(entry -> text(entry.getKey())).toList();
    }

    /** A list as it is, and anything else as a list of one. */
    static List<JsonNode> oneOrMany(JsonNode value) {
        if (value.isMissingNode() || value.isNull()) {
            return List.of();
        }
        return value.isArray() ? items(value) : List.of(value);
    }

    /** What depends on these values in a way that cannot be computed. */
    static JsonNode unknown(JsonNode... causes) {
        Set<String> names = new LinkedHashSet<>();
        for (JsonNode cause : causes) {
            names.addAll(MissingValue.namesIn(print(cause)));
        }
        boolean mayBeUndefined = Stream.of(causes).anyMatch(cause -> MissingValue.mayBeUndefined(print(cause)));
        return text(
                mayBeUndefined
                        ? MissingValue.oneForEachVariable(names)
                                .map(MissingValue::doubtful)
                                .collect(Collectors.joining())
                        : MissingValue.of(names));
    }

    /** The result of a construct that Nonet cannot compute, whatever these operands turn out to be. */
    static JsonNode beyond(String construct, JsonNode... operands) {
        return explained(unknown(operands), reason -> reason.through(construct));
    }

    /** The result of a construct that Nonet cannot compute, and that may be undefined. */
    static JsonNode doubtful(String construct) {
        return because(construct, text(MissingValue.doubtful("")));
    }

    /** Blames a construct if a result is unknown for no other reason. */
    static JsonNode because(String construct, JsonNode result) {
        return explained(result, reason -> reason.orBecauseOf(construct));
    }

    /** An unknown value with other reasons. Any other value stays, also a list or a map. */
    static JsonNode explained(JsonNode value, UnaryOperator<MissingReason> change) {
        if (!isUnknown(value)) {
            return value;
        }
        String text = MissingValue.changed(value.asText(), change);
        return value instanceof Failed ? new Failed(text) : value instanceof Loose ? new Loose(text) : text(text);
    }

    /** Whether a value has a placeholder that belongs to no variable. */
    static boolean lacksVariable(JsonNode value) {
        return reasons(value).anyMatch(reason -> reason.variable().isEmpty());
    }

    static Stream<MissingReason> reasons(JsonNode value) {
        return MissingValue.namesIn(print(value)).stream().map(MissingReason::of);
    }

    /** The placeholder of a variable with this unknown value. It keeps a construct that the value has. */
    static String nameAs(String variable, JsonNode value) {
        return reasons(value)
                .filter(reason -> !reason.construct().isEmpty())
                .findFirst()
                .map(reason -> reason.asValueOf(variable).name())
                .orElse(variable);
    }

    /** A list or a map is known even if an element is not. */
    static boolean isUnknown(JsonNode value) {
        return value.isTextual() && MissingValue.isIn(value.asText());
    }

    static boolean isUndefined(JsonNode value) {
        return value.isTextual() && MissingValue.isUndefined(value.asText());
    }

    /** Returns whether a value counts as true in Jinja and in a shell. Empty if it is unknown. */
    static Optional<Boolean> holds(JsonNode value) {
        if (isUnknown(value)
                || (value instanceof Loose && value.asText().matches("(?i)-?0(\\.0)?|false|no|none|\\[]|\\{}"))) {
            return Optional.empty();
        }
        if (value.isTextual()) {
            return Optional.of(!value.asText().isEmpty());
        }
        return Optional.of(value.isContainerNode() ? !value.isEmpty() : value.asBoolean() || value.asDouble() != 0);
    }

    /** Prints a value for paths, names and a shell. {@link PythonSemantics#str} and {@link TerraformValues#print} are those of templates. */
    static String print(JsonNode value) {
        if (value.isNull()) {
            return "";
        }
        return value.isContainerNode() ? value.toString() : value.asText();
    }

    /** A text of JSON in which these characters are written by their numbers. */
    static String escaped(String json, Pattern characters) {
        return characters
                .matcher(json)
                .replaceAll(found ->
                        found.group().chars().mapToObj("\\\\u%04x"::formatted).collect(Collectors.joining()));
    }

    /** Whether all of it is known, also the type of each part. */
    static boolean isExact(JsonNode value) {
        return value.isContainerNode()
                ? !(value instanceof Sequence) && items(value).stream().allMatch(Values::isExact)
                : !isUnknown(value) && !(value instanceof Loose);
    }

    static JsonNode not(JsonNode value) {
        return holds(value).map(holds -> truth(!holds)).orElseGet(() -> unknown(value));
    }

    /** The unknown result of known operands. The tool may have refused them, so nothing that is made of it is known. */
    static final class Failed extends TextNode {
        private static final long serialVersionUID = 1;

        Failed(String placeholder) {
            super(placeholder);
        }
    }

    /** A tuple of Python, or a view of a map. It has the elements of a list, but is not printed or compared like one. */
    @SuppressWarnings("unchecked") // ArrayNode narrows the result of deepCopy.
    static final class Sequence extends ArrayNode {
        private static final long serialVersionUID = 1;

        Sequence(List<JsonNode> items) {
            super(JsonNodeFactory.instance, new ArrayList<>(items));
        }
    }

    /** A number, a truth value or none, which some versions of Ansible turn into its text, and others do not. It prints alike in all. */
    static final class Loose extends TextNode {
        private static final long serialVersionUID = 1;

        Loose(String text) {
            super(text);
        }
    }

    /** Merges maps. Of two entries with one key, the later one wins. */
    static ObjectNode merged(List<JsonNode> layers) {
        ObjectNode all = map();
        layers.forEach(layer -> layer.properties().forEach(entry -> all.set(entry.getKey(), entry.getValue())));
        return all;
    }

    static JsonNode choose(JsonNode condition, JsonNode then, JsonNode otherwise) {
        return holds(condition)
                .map(holds -> holds ? then : otherwise)
                .orElseGet(() -> checked(unknown(condition), List.of(condition)));
    }

    /** Marks a result for which the tool may have refused the operands. */
    static JsonNode checked(JsonNode result, List<JsonNode> operands) {
        for (JsonNode operand : operands) {
            if (operand instanceof Values.Failed) {
                return operand;
            }
        }
        if (!isUnknown(result) || !operands.stream().allMatch(Values::isExact)) {
            return result;
        }
        return new Values.Failed(MissingValue.of(Values.nameAs("", result)));
    }

    /** Words for a construct that reads a file which is not there. */
    static String absent(String construct, String path) {
        return construct + " of " + MissingValue.shown(path) + " (no such file is in the folder)";
    }
}
