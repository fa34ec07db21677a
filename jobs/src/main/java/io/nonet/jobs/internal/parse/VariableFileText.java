package io.nonet.jobs.internal.parse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclLexer.Dialect;
import java.util.Set;
import java.util.regex.Pattern;

/** Takes variables out of a file of variables, so that their values in the environment count. */
final class VariableFileText {
    private static final Pattern ASSIGNMENT = Pattern.compile("[ \\t]*+=(?!=)");

    private VariableFileText() {}

    /** All else in HCL keeps its position. A text with mistakes keeps them, for Nomad to tell. */
    static String without(Set<String> names, String text) {
        if (names.isEmpty()) {
            return text;
        }
        return text.stripLeading().startsWith("{") ? jsonWithout(names, text) : hclWithout(names, text);
    }

    private static String jsonWithout(Set<String> names, String text) {
        try {
            ObjectNode values = JsonMapper.builder()
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .build()
                    .readValue(text, ObjectNode.class);
            return names.stream().anyMatch(values::has) ? values.remove(names).toString() : text;
        } catch (JsonProcessingException e) {
            return text;
        }
    }

    private static String hclWithout(Set<String> names, String text) {
        StringBuilder rest = new StringBuilder(text);
        HclLexer.tokens(text, Dialect.HCL2)
                .filter(token -> token.depth() == 0 && names.contains(token.text()))
                .filter(name -> ASSIGNMENT
                        .matcher(text)
                        .region(name.end(), text.length())
                        .lookingAt())
                .forEach(name -> {
                    int end = HclLexer.find(text, name.end(), "\n");
                    for (int at = name.start(); at < end; at++) {
                        rest.setCharAt(at, text.charAt(at) == '\n' ? '\n' : ' ');
                    }
                });
        return rest.toString();
    }
}
