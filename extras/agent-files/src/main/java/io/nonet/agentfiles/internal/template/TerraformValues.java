package io.nonet.agentfiles.internal.template;

import static io.nonet.agentfiles.internal.template.Values.isExact;
import static io.nonet.agentfiles.internal.template.Values.isUnknown;
import static io.nonet.agentfiles.internal.template.Values.items;
import static io.nonet.agentfiles.internal.template.Values.list;
import static io.nonet.agentfiles.internal.template.Values.text;
import static io.nonet.agentfiles.internal.template.Values.truth;
import static io.nonet.agentfiles.internal.template.Values.unknown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.settings.internal.HclText;
import io.nonet.topology.settings.internal.MissingValue;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Terraform's conversions, operators and usual functions. None reads or runs anything, and what Terraform would refuse is unknown. */
final class TerraformValues {
    private static final Pattern COLLECTION = Pattern.compile("(?s)(list|map)\\((.*)\\)");

    private static final Pattern OF_HTML = Pattern.compile("[<>&\\u2028\\u2029]");
    private static final Pattern FUNCTIONS = Pattern.compile("jsonencode|merge|concat|coalesce|join|(non)?sensitive"
            + "|to(string|bool|number|list|map)|floor|lower|upper|trimspace|chomp|length|indent|(starts|ends)with|split"
            + "|replace|distinct|sort|contains|keys|values|lookup");

    private TerraformValues() {}

    /** As a text. */
    static JsonNode print(JsonNode value) {
        if (value.isContainerNode() || value.isNull()) {
            return unknown(value);
        }
        return text(value.isNumber() ? value.decimalValue().stripTrailingZeros().toPlainString() : value.asText());
    }

    /** As a truth value, which a text such as {@code "false"} is, too. */
    static JsonNode condition(JsonNode value) {
        return !value.isNumber() && value.asText().matches("true|false|1|0")
                ? truth(value.asText().matches("true|1"))
                : unknown(value);
    }

    static JsonNode number(JsonNode value) {
        if (value.isNumber() || !value.asText().matches("-?\\d{1,15}(\\.\\d{1,15})?")) {
            return value.isNumber() ? value : unknown(value);
        }
        return number(new BigDecimal(value.asText()));
    }

    private static JsonNode number(BigDecimal value) {
        BigDecimal plain = value.stripTrailingZeros();
        if (plain.precision() - Math.min(0, plain.scale()) > 15) {
            return unknown();
        }
        return plain.scale() <= 0 ? Values.number(plain.longValue()) : new DecimalNode(plain);
    }

    /** As a variable of this type has it, such as {@code list(string)}. */
    static JsonNode converted(JsonNode value, String type) {
        Matcher collection = COLLECTION.matcher(type);
        if (type.equals("any") || value.isNull() || isUnknown(value)) {
            return value;
        }
        if (collection.matches() && !collection.group(2).equals("any")) {
            return (collection.group(1).equals("list") ? value.isArray() : value.isObject())
                    ? each(value, item -> converted(item, collection.group(2).strip()))
                    : unknown();
        }
        return switch (type) {
            case "string" -> print(value);
            case "number" -> number(value);
            case "bool" -> condition(value);
            // Terraform finds one type for all elements, which changes none if all are texts.
            case "list", "map", "list(any)", "map(any)" ->
                (type.startsWith("list") ? value.isArray() : value.isObject()) && hasOnlyTexts(value)
                        ? value
                        : unknown();
            default -> value.isObject() && type.startsWith("object(") ? object(value, type) : unknown();
        };
    }

    private static JsonNode object(JsonNode value, String type) {
        ObjectNode object = Values.map();
        HclText.object(type.substring("object(".length()).strip())
                .orElse(Map.of())
                .forEach(
                        (name, own) -> object.set(name, value.has(name) ? converted(value.get(name), own) : unknown()));
        return object;
    }

    static JsonNode each(JsonNode collection, UnaryOperator<JsonNode> change) {
        if (collection.isArray()) {
            return list(items(collection).stream().map(change).toList());
        }
        ObjectNode map = Values.map();
        sorted(collection).forEach(entry -> map.set(entry.getKey(), change.apply(entry.getValue())));
        return map;
    }

    /** Terraform goes through a map in the order of its keys. */
    private static Stream<Map.Entry<String, JsonNode>> sorted(JsonNode map) {
        return map.properties().stream().sorted(Map.Entry.comparingByKey());
    }

    /** The two results of a condition get one type. */
    static JsonNode choose(JsonNode condition, JsonNode then, JsonNode otherwise) {
        JsonNode chosen = Values.choose(condition(condition), then, otherwise);
        if (chosen.isContainerNode() && (isUnknown(then) || isUnknown(otherwise))) {
            boolean mayFail = then instanceof Values.Failed || otherwise instanceof Values.Failed;
            return (hasOnlyTexts(chosen) && !mayFail) ? chosen : unknown(then, otherwise);
        }
        if (isUnknown(chosen) || then.isNull() || otherwise.isNull() || isUnknown(then) || isUnknown(otherwise)) {
            return chosen;
        }
        if (then.isContainerNode() || otherwise.isContainerNode()) {
            return then.getNodeType() == otherwise.getNodeType()
                            && Stream.concat(items(then).stream(), items(otherwise).stream())
                                    .allMatch(JsonNode::isTextual)
                    ? chosen
                    : unknown();
        }
        if (then.getNodeType() == otherwise.getNodeType()) {
            return chosen;
        }
        return then.isTextual() || otherwise.isTextual() ? print(chosen) : unknown();
    }

    static JsonNode apply(String sign, JsonNode left, JsonNode right) {
        if (sign.matches("[=!]=")) {
            // A list is unlike a tuple, of which nothing is known here.
            return isExact(left) && isExact(right) && !(left.isContainerNode() && right.isContainerNode())
                    ? truth(areEqual(left, right) == sign.equals("=="))
                    : unknown(left, right);
        }
        if (!number(left).isNumber() || !number(right).isNumber()) {
            return unknown(left, right);
        }
        BigDecimal one = number(left).decimalValue();
        BigDecimal other = number(right).decimalValue();
        int order = one.compareTo(other);
        // Its numbers are binary, so only halves and their like are exact.
        if (sign.matches("[-+*/%]") && !(isBinary(one) && isBinary(other))) {
            return unknown();
        }
        // Terraform has a negative zero.
        if (sign.matches("[*/]") && one.signum() + other.signum() == -1) {
            return unknown();
        }
        try {
            return switch (sign) {
                case "+" -> number(one.add(other));
                case "-" -> number(one.subtract(other));
                case "*" -> number(one.multiply(other));
                case "/" -> isBinary(one.divide(other)) ? number(one.divide(other)) : unknown();
                case "%" -> number(one.remainder(other));
                default -> truth(order == 0 ? sign.endsWith("=") : (order < 0) == sign.startsWith("<"));
            };
        } catch (ArithmeticException e) {
            return unknown();
        }
    }

    private static boolean isBinary(BigDecimal number) {
        return new BigDecimal(number.doubleValue()).compareTo(number) == 0;
    }

    private static boolean areEqual(JsonNode one, JsonNode other) {
        return (one.isNumber() && other.isNumber()) ? print(one).equals(print(other)) : one.equals(other);
    }

    static boolean knows(String function) {
        return FUNCTIONS.matcher(function).matches();
    }

    static JsonNode call(String name, List<JsonNode> arguments) {
        JsonNode result = arguments.isEmpty() || !knows(name) ? null : known(name, arguments);
        return result != null ? result : unknown(arguments.toArray(JsonNode[]::new));
    }

    private static @Nullable JsonNode known(String name, List<JsonNode> arguments) {
        JsonNode first = arguments.get(0);
        JsonNode last = arguments.getLast();
        if (name.equals("jsonencode") && arguments.size() == 1) {
            return first.isTextual() && MissingValue.isAllOf(first.asText())
                    ? null
                    : text(Values.escaped(json(first), OF_HTML));
        }
        if (name.equals("merge") && arguments.stream().allMatch(JsonNode::isObject)) {
            return Values.merged(arguments);
        }
        if (name.equals("concat") && arguments.stream().allMatch(one -> one.isArray() && hasOnlyTexts(one))) {
            return list(arguments.stream().flatMap(one -> items(one).stream()).toList());
        }
        if (name.equals("coalesce") && arguments.stream().allMatch(one -> one.isTextual() || one.isNull())) {
            return arguments.stream()
                    .filter(one -> !Values.print(one).isEmpty())
                    .findFirst()
                    .orElse(null);
        }
        if (arguments.stream().limit(name.equals("lookup") ? 2 : 3).anyMatch(one -> isUnknown(one) || one.isNull())) {
            return null;
        }
        String signature = name + "/" + arguments.size();
        if (first.isContainerNode()) {
            return ofCollection(signature, first, arguments.get(Math.min(1, arguments.size() - 1)), last);
        }
        if (signature.equals("join/2") && last.isArray()) {
            return text(items(last).stream()
                    .map(item -> print(item).asText())
                    .collect(Collectors.joining(print(first).asText())));
        }
        return arguments.stream().anyMatch(JsonNode::isContainerNode)
                ? null
                : ofText(
                        signature,
                        first,
                        arguments.stream().map(one -> print(one).asText()).toList());
    }

    private static @Nullable JsonNode ofText(String signature, JsonNode first, List<String> texts) {
        String text = texts.get(0);
        return switch (signature) {
            case "sensitive/1", "nonsensitive/1" -> first;
            case "tostring/1" -> text(text);
            case "tobool/1" -> text.matches("true|false") ? condition(first) : null;
            case "tonumber/1" -> number(first);
            case "floor/1" -> number(first).isNumber() ? Values.number((long) Math.floor(first.asDouble())) : null;
            case "lower/1" -> text(text.toLowerCase(Locale.ROOT));
            case "upper/1" -> text(text.toUpperCase(Locale.ROOT));
            case "trimspace/1" -> text(text.strip());
            case "chomp/1" -> text(text.replaceFirst("(\\r?\\n)+\\z", ""));
            case "length/1" -> first.isTextual() && text.matches("[ -~]*+") ? Values.number(text.length()) : null;
            case "indent/2" ->
                text.matches("\\d\\d?") ? text(texts.get(1).replace("\n", "\n" + " ".repeat(first.asInt()))) : null;
            case "startswith/2" -> truth(text.startsWith(texts.get(1)));
            case "endswith/2" -> truth(text.endsWith(texts.get(1)));
            case "split/2" ->
                text.isEmpty()
                        ? null
                        : list(Stream.of(texts.get(1).split(Pattern.quote(text), -1))
                                .map(Values::text)
                                .toList());
            case "replace/3" ->
                texts.get(1).matches("(?s)|/.*/")
                                || (long) text.length() * texts.get(2).length() > 1_000_000
                        ? null
                        : text(text.replace(texts.get(1), texts.get(2)));
            default -> null;
        };
    }

    private static @Nullable JsonNode ofCollection(String signature, JsonNode all, JsonNode second, JsonNode last) {
        boolean areTexts = all.isArray() && isExact(all) && hasOnlyTexts(all);
        return switch (signature) {
            case "sensitive/1", "nonsensitive/1" -> all;
            case "length/1" -> Values.number(all.size());
            case "tolist/1" -> all.isArray() && hasOnlyTexts(all) ? all : null;
            case "tomap/1" -> all.isObject() && hasOnlyTexts(all) ? all : null;
            case "distinct/1" -> areTexts ? list(items(all).stream().distinct().toList()) : null;
            case "sort/1" ->
                areTexts
                        ? list(items(all).stream()
                                .sorted(Comparator.comparing(JsonNode::asText))
                                .toList())
                        : null;
            case "contains/2" ->
                all.isArray() && isExact(all) && !second.isContainerNode()
                        ? truth(items(all).stream().anyMatch(item -> areEqual(item, second)))
                        : null;
            case "keys/1" -> all.isObject() ? list(Values.keys(each(all, same -> same))) : null;
            case "values/1" -> all.isObject() ? list(items(each(all, same -> same))) : null;
            // In a map the default gets the type of the elements, and in an object it does not.
            case "lookup/3" ->
                all.isObject() && second.isTextual()
                        ? Optional.ofNullable(all.get(second.asText()))
                                .orElse(
                                        items(all).stream().allMatch(item -> item.getNodeType() == last.getNodeType())
                                                ? last
                                                : unknown())
                        : null;
            default -> null;
        };
    }

    private static boolean hasOnlyTexts(JsonNode all) {
        return items(all).stream().allMatch(JsonNode::isTextual);
    }

    private static String json(JsonNode value) {
        if (value.isArray()) {
            return items(value).stream().map(TerraformValues::json).collect(Collectors.joining(",", "[", "]"));
        }
        return value.isObject()
                ? sorted(value)
                        .map(entry -> text(entry.getKey()) + ":" + json(entry.getValue()))
                        .collect(Collectors.joining(",", "{", "}"))
                : value.isNumber() ? print(value).asText() : value.toString();
    }
}
