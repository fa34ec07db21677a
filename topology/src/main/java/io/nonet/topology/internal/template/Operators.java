package io.nonet.topology.internal.template;

import static io.nonet.topology.internal.template.Values.print;
import static io.nonet.topology.internal.template.Values.truth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;

/** The operators between two values. */
final class Operators {
    private Operators() {}

    static JsonNode apply(String sign, JsonNode left, JsonNode right) {
        if (sign.equals("==")) {
            return Values.areEqual(left, right);
        }
        if (sign.equals("!=")) {
            return Values.not(Values.areEqual(left, right));
        }
        if (sign.equals("+") && left.isArray() && right.isArray()) {
            return Values.list(Values.items(left)).addAll(Values.items(right));
        }
        if (sign.equals("~") || (sign.equals("+") && left.isTextual() && right.isTextual())) {
            return Values.text(print(left) + print(right));
        }
        if (!isNumber(left) || !isNumber(right)) {
            return Values.unknown(left, right);
        }
        double one = left.asDouble();
        double other = right.asDouble();
        return switch (sign) {
            case "<" -> truth(one < other);
            case "<=" -> truth(one <= other);
            case ">" -> truth(one > other);
            case ">=" -> truth(one >= other);
            case "+" -> number(one + other);
            case "-" -> number(one - other);
            case "*" -> number(one * other);
            case "/" -> number(one / other);
            case "//" -> number(Math.floor(one / other));
            default -> number(one % other);
        };
    }

    static boolean isNumber(JsonNode value) {
        return print(value).matches("-?\\d{1,18}(\\.\\d++)?");
    }

    static JsonNode number(double value) {
        if (!Double.isFinite(value)) {
            return Values.unknown();
        }
        return value == Math.rint(value) ? Values.number((long) value) : new DoubleNode(value);
    }
}
