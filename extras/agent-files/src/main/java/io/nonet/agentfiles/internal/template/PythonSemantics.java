package io.nonet.agentfiles.internal.template;

import static io.nonet.agentfiles.internal.template.Values.isExact;
import static io.nonet.agentfiles.internal.template.Values.items;
import static io.nonet.agentfiles.internal.template.Values.text;
import static io.nonet.agentfiles.internal.template.Values.truth;
import static io.nonet.agentfiles.internal.template.Values.unknown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints, compares and calculates with the values of a Jinja template as Python does. An operation that Python would refuse gives an
 * unknown value.
 */
final class PythonSemantics {
    /** The marks of a placeholder stay. */
    private static final Pattern NOT_ASCII = Pattern.compile("[^ -~\\u01C1-\\u01C3\\uA000-\\uA0FF]");

    private PythonSemantics() {}

    /** Python's {@code str}. */
    static String str(JsonNode value) {
        if (value instanceof Values.Loose && value.asText().isEmpty()) {
            return unknown().asText();
        }
        return value.isTextual() ? value.asText() : repr(value);
    }

    private static String repr(JsonNode value) {
        if (value instanceof Values.Sequence) {
            return unknown(value).asText();
        }
        if (value.isArray()) {
            return items(value).stream().map(PythonSemantics::repr).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value.isObject()) {
            return value.properties().stream()
                    .map(entry -> repr(text(entry.getKey())) + ": " + repr(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value.isTextual()) {
            boolean isPlain = !(value instanceof Values.Loose) && value.asText().matches("[^'\\\\\\p{C}]*+");
            return isPlain ? "'" + value.asText() + "'" : unknown(value).asText();
        }
        if (value.isBoolean() || value.isNull()) {
            return value.isNull() ? "None" : value.asBoolean() ? "True" : "False";
        }
        return number(value);
    }

    /** Python writes very small and very large ones with an exponent. */
    private static String number(JsonNode value) {
        double size = Math.abs(value.asDouble());
        if (!value.isDouble() || size == 0) {
            return value.asText();
        }
        String digits =
                BigDecimal.valueOf(value.asDouble()).stripTrailingZeros().toPlainString();
        return size < 1e-4 || size >= 1e15 ? unknown().asText() : digits + (digits.contains(".") ? "" : ".0");
    }

    /**
     * As {@code json.dumps} writes it.
     *
     * @param indent the blanks for each level; empty for one line
     */
    static String json(JsonNode value, boolean sortsKeys, String indent) {
        if (value instanceof Values.Loose) {
            return unknown().asText();
        }
        if (!value.isContainerNode() || value.isEmpty()) {
            return value.isNumber() ? number(value) : Values.escaped(value.toString(), NOT_ASCII);
        }
        Stream<Map.Entry<String, JsonNode>> entries = value.properties().stream();
        Stream<String> parts = value.isArray()
                ? items(value).stream().map(item -> json(item, sortsKeys, indent))
                : (sortsKeys ? entries.sorted(Map.Entry.comparingByKey()) : entries)
                        .map(entry -> json(text(entry.getKey()), false, "") + ": "
                                + json(entry.getValue(), sortsKeys, indent));
        String inner = indent.isEmpty()
                ? parts.collect(Collectors.joining(", "))
                : ("\n" + parts.collect(Collectors.joining(",\n"))).replace("\n", "\n" + indent) + "\n";
        return value.isArray() ? "[" + inner + "]" : "{" + inner + "}";
    }

    static JsonNode apply(String sign, JsonNode left, JsonNode right) {
        if (sign.equals("~")) {
            return left.isNull() || right.isNull() ? unknown() : text(str(left) + str(right));
        }
        if (sign.equals("+") && left.isArray() && right.isArray()) {
            return left instanceof Values.Sequence || right instanceof Values.Sequence
                    ? unknown(left, right)
                    : Values.list(items(left)).addAll(items(right));
        }
        if (sign.equals("+") && isText(left) && isText(right)) {
            return text(left.asText() + right.asText());
        }
        if (!isExact(left) || !isExact(right)) {
            return unknown(left, right);
        }
        if (sign.matches("[=!]=")) {
            return truth(areEqual(left, right) == sign.equals("=="));
        }
        if (sign.matches("[<>]=?")) {
            return order(left, right)
                    .map(order -> truth(order == 0 ? sign.endsWith("=") : (order < 0) == sign.startsWith("<")))
                    .orElseGet(Values::unknown);
        }
        return left.isNumber() && right.isNumber() ? compute(sign, left, right) : unknown();
    }

    /** It may have placeholders. */
    static boolean isText(JsonNode value) {
        return value.isTextual() && !(value instanceof Values.Loose);
    }

    /** Empty unless both are numbers or texts. */
    static Optional<Integer> order(JsonNode left, JsonNode right) {
        if (left.isNumber() && right.isNumber()) {
            return Optional.of(left.decimalValue().compareTo(right.decimalValue()));
        }
        return Optional.of(left.asText().compareTo(right.asText())).filter(any -> isText(left) && isText(right));
    }

    private static JsonNode compute(String sign, JsonNode left, JsonNode right) {
        double one = left.asDouble();
        double other = right.asDouble();
        boolean areWhole = left.isIntegralNumber() && right.isIntegralNumber();
        double result = switch (sign) {
            case "+" -> one + other;
            case "-" -> one - other;
            case "*" -> one * other;
            case "/" -> one / other;
            case "//" -> areWhole ? Math.floor(one / other) : Double.NaN;
            default -> areWhole ? one - other * Math.floor(one / other) : Double.NaN;
        };
        // Beyond this a double has no longer all digits.
        if (!DoubleStream.of(one, other, result).allMatch(number -> Math.abs(number) < 1e15)) {
            return unknown();
        }
        return areWhole && !sign.equals("/") ? Values.number((long) result) : new DoubleNode(result);
    }

    /** Whether two exactly known values are equal. True is 1, and a text is no number. */
    static boolean areEqual(JsonNode one, JsonNode other) {
        if ((one.isNumber() || one.isBoolean()) && (other.isNumber() || other.isBoolean())) {
            return one.asDouble() == other.asDouble();
        }
        if (one.isArray() && other.isArray() && one.size() == other.size()) {
            return IntStream.range(0, one.size()).allMatch(i -> areEqual(one.get(i), other.get(i)));
        }
        if (one.isObject() && other.isObject() && one.size() == other.size()) {
            return one.properties().stream().allMatch(entry -> areEqual(entry.getValue(), other.path(entry.getKey())));
        }
        return one.equals(other);
    }

    static JsonNode contains(JsonNode whole, JsonNode part) {
        if (!isExact(part) || Values.isUnknown(whole)) {
            return unknown(whole, part);
        }
        if (!whole.isArray()) {
            return isText(part) && (whole.isObject() || isText(whole))
                    ? truth(
                            whole.isObject()
                                    ? whole.has(part.asText())
                                    : whole.asText().contains(part.asText()))
                    : unknown();
        }
        List<JsonNode> known = items(whole).stream()
                .filter(item -> !item.equals(Values.OTHER_HOSTS))
                .toList();
        if (known.stream().anyMatch(item -> isExact(item) && areEqual(item, part))) {
            return truth(true);
        }
        return known.stream().allMatch(Values::isExact) ? truth(false) : unknown(whole);
    }
}
