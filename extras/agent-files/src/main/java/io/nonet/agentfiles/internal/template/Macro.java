package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A macro that a Jinja template defines. The defaults of its parameters may only be literals.
 *
 * @param parameters as they are written, with their parentheses
 * @param body prints it with the values of the parameters
 */
record Macro(
        String name,
        String parameters,
        Function<String, JsonNode> defaults,
        Function<Map<String, JsonNode>, JsonNode> body) {
    private static final String ONE =
            "(\\w++)(?:\\s*+=\\s*+(-?[\\d.]++|[Tt]rue|[Ff]alse|[Nn]one|\"[^\"\\\\]*+\"|'[^'\\\\]*+'|\\[]|\\{}))?";
    private static final Pattern PARAMETER = Pattern.compile(ONE);
    private static final Pattern ALL = Pattern.compile("\\(\\s*+(?:" + ONE + "\\s*+(?:,\\s*+|(?=\\))))*+\\)");

    JsonNode call(List<JsonNode> arguments, Map<String, JsonNode> named) {
        if (!ALL.matcher(parameters).matches()) {
            return Values.beyond("the macro " + name + " with a default that is no literal");
        }
        List<MatchResult> all = PARAMETER.matcher(parameters).results().toList();
        List<String> left =
                all.stream().skip(arguments.size()).map(one -> one.group(1)).toList();
        if (arguments.size() > all.size() || !left.containsAll(named.keySet())) {
            return Values.beyond("the macro " + name + " with these arguments");
        }
        Map<String, JsonNode> values = new HashMap<>(named);
        for (int i = 0; i < all.size(); i++) {
            values.putIfAbsent(all.get(i).group(1), i < arguments.size() ? arguments.get(i) : defaultOf(all.get(i)));
        }
        for (JsonNode value : values.values()) {
            if (value instanceof Values.Failed) {
                return value;
            }
        }
        return body.apply(values);
    }

    private JsonNode defaultOf(MatchResult parameter) {
        if (parameter.group(2) == null) {
            return Values.because(
                    "the macro " + name + " without its argument " + parameter.group(1),
                    Values.text(MissingValue.undefined("")));
        }
        return defaults.apply(parameter.group(2));
    }
}
