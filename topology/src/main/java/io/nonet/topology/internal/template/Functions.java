package io.nonet.topology.internal.template;

import static io.nonet.topology.internal.template.Values.isUndefined;
import static io.nonet.topology.internal.template.Values.isUnknown;
import static io.nonet.topology.internal.template.Values.items;
import static io.nonet.topology.internal.template.Values.list;
import static io.nonet.topology.internal.template.Values.print;
import static io.nonet.topology.internal.template.Values.text;
import static io.nonet.topology.internal.template.Values.truth;
import static io.nonet.topology.internal.template.Values.unknown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.internal.Hole;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The usual filters, tests, methods and functions of templates. None reads or runs anything; the result of any other one is unknown. */
final class Functions {
    private Functions() {}

    /** @param arguments begin with the value before a filter */
    static JsonNode call(String name, List<JsonNode> arguments, Language language, Scope scope) {
        if (arguments.isEmpty()) {
            return unknown();
        }
        JsonNode first = arguments.get(0);
        JsonNode second = arguments.size() > 1 ? arguments.get(1) : text("");
        JsonNode third = arguments.size() > 2 ? arguments.get(2) : NullNode.getInstance();
        if (name.matches("default|d|defined|undefined") && isUndefined(first)) {
            scope.unset.addAll(Hole.namesIn(first.asText()));
            return name.endsWith("defined") ? truth(name.equals("undefined")) : second;
        }
        if (name.equals("lookup") && language == Language.JINJA) {
            return lookUp(print(first), print(second), scope);
        }
        if (name.matches("to_(nice_)?json|tojson|jsonencode|quote")) {
            return first.isTextual() && Hole.isAllOf(first.asText()) ? unknown(first) : text(first.toString());
        }
        if (name.equals("default") || name.equals("d")) {
            return third.asBoolean() ? Expression.choose(first, first, second) : first;
        }
        if (name.equals("ternary")) {
            return Expression.choose(first, second, third);
        }
        if (name.endsWith("defined")) {
            // A variable is defined even if its value is unknown. Of the hosts of no inventory, nothing is known.
            return Hole.namesIn(print(first)).stream().anyMatch(inner -> inner.startsWith("hostvars"))
                    ? unknown(first)
                    : truth(name.equals("defined"));
        }
        JsonNode unknown = unknown(arguments.toArray(JsonNode[]::new));
        if (arguments.stream().anyMatch(Values::isUnknown)) {
            return unknown;
        }
        if (name.equals("map") && first.isArray() && arguments.size() == 2) {
            // The second is an attribute, or else a filter.
            return list(items(first).stream()
                    .map(item -> item.equals(Values.OTHER_HOSTS)
                            ? item
                            : item.has(print(second))
                                    ? item.get(print(second))
                                    : call(print(second), List.of(item), language, scope))
                    .toList());
        }
        // Terraform has the separator first.
        boolean isSwapped = language == Language.TERRAFORM && name.matches("join|split");
        return ofText(name, isSwapped ? second : first, isSwapped ? first : second, third)
                .or(() -> ofCollection(name, isSwapped ? second : first, isSwapped ? first : second, third))
                .or(() -> ofAll(name, arguments))
                .orElse(unknown);
    }

    /** The environment is that of the operator's shell, so only the user can give its values. */
    private static JsonNode lookUp(String plugin, String what, Scope scope) {
        if (plugin.endsWith("env")) {
            return scope.find(what).orElseGet(() -> text(Hole.of(what)));
        }
        if (plugin.endsWith("vars")) {
            return Hole.isIn(what) ? unknown(text(what)) : scope.get(what);
        }
        return scope.source
                .template(what)
                .filter(any -> plugin.endsWith("template"))
                .map(template -> Template.value(template, Language.JINJA, scope))
                .orElseGet(Values::unknown);
    }

    private static Optional<JsonNode> ofText(String name, JsonNode value, JsonNode second, JsonNode third) {
        String text = print(value);
        String other = print(second);
        return Optional.ofNullable(
                switch (name) {
                    case "bool", "tobool" -> truth(text.matches("(?i)true|yes|on|1"));
                    case "lower" -> text(Hole.isIn(text) ? text : text.toLowerCase(Locale.ROOT));
                    case "upper" -> Hole.isIn(text) ? null : text(text.toUpperCase(Locale.ROOT));
                    case "trim", "strip", "trimspace", "chomp" -> other.isEmpty() ? text(text.strip()) : null;
                    case "tostring" -> text(text);
                    case "string", "safe", "mandatory", "sensitive", "nonsensitive" -> value;
                    // Terraform has the width first.
                    case "indent" -> value.isNumber() ? second : value;
                    case "int", "floor" -> Operators.isNumber(value) ? Values.number((long) value.asDouble()) : null;
                    case "float", "tonumber" -> Operators.isNumber(value) ? Operators.number(value.asDouble()) : null;
                    case "replace" ->
                        other.isEmpty()
                                        || other.startsWith("/")
                                        || (long) text.length() * print(third).length() > 1_000_000
                                ? null
                                : text(text.replace(other, print(third)));
                    case "startswith" -> truth(text.startsWith(other));
                    case "endswith" -> truth(text.endsWith(other));
                    case "basename" -> text(text.substring(text.lastIndexOf('/') + 1));
                    case "split" ->
                        list(Stream.of(text.split(other.isEmpty() ? "\\s+" : Pattern.quote(other), -1))
                                .map(Values::text)
                                .toList());
                    case "none" -> truth(value.isNull());
                    case "true", "false" -> truth(value.equals(truth(name.equals("true"))));
                    case "sameas", "eq", "equalto" -> Values.areEqual(value, second);
                    default -> null;
                });
    }

    private static Optional<JsonNode> ofCollection(String name, JsonNode value, JsonNode second, JsonNode third) {
        List<JsonNode> items = items(value);
        if (name.equals("length") || name.equals("count")) {
            return items.contains(Values.OTHER_HOSTS)
                    ? Optional.empty()
                    : Optional.of(Values.number(
                            value.isContainerNode()
                                    ? items.size()
                                    : print(value).length()));
        }
        if (!value.isContainerNode()) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (name) {
                    case "list", "tolist", "toset", "tomap", "sort" -> value;
                    case "unique", "distinct" -> list(items.stream().distinct().toList());
                    case "first" -> items.isEmpty() ? null : items.get(0);
                    case "join" -> text(items.stream().map(Values::print).collect(Collectors.joining(print(second))));
                    case "contains" -> Values.contains(value, second);
                    case "get", "lookup" -> value.has(print(second)) ? value.get(print(second)) : third;
                    case "keys" -> list(Values.keys(value));
                    case "values" -> list(items);
                    case "items", "iteritems", "dictsort" ->
                        list(value.properties().stream()
                                .map(entry -> list(List.of(text(entry.getKey()), entry.getValue())))
                                .toList());
                    case "dict2items" ->
                        list(value.properties().stream()
                                .map(entry -> Values.map()
                                        .put("key", entry.getKey())
                                        .<ObjectNode>set("value", entry.getValue()))
                                .toList());
                    default -> null;
                });
    }

    private static Optional<JsonNode> ofAll(String name, List<JsonNode> arguments) {
        if (name.matches("merge|combine") && arguments.stream().allMatch(JsonNode::isObject)) {
            ObjectNode all = Values.map();
            arguments.forEach(map -> all.setAll((ObjectNode) map));
            return Optional.of(all);
        }
        if (name.matches("concat|union") && arguments.stream().allMatch(JsonNode::isArray)) {
            return Optional.of(list(arguments.stream()
                    .flatMap(one -> items(one).stream())
                    .distinct()
                    .toList()));
        }
        return arguments.stream()
                .filter(one -> name.equals("coalesce")
                        && !isUnknown(one)
                        && !print(one).isEmpty())
                .findFirst();
    }
}
