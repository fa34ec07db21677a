package io.nonet.pipeline.internal.repository;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes any text so that YAML reads it as that text. */
public final class YamlText {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:true|false|null|yes|no|on|off)$)[A-Za-z_][\\w./-]*+( [\\w./-]++)*+");

    private static final Pattern ESCAPED = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cs}\\p{Cf}\\p{Cn}]");

    private YamlText() {}

    public static String of(String text) {
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        if (!ESCAPED.matcher(text).find()) {
            return "'" + text.replace("'", "''") + "'";
        }
        return '"' + escaped(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    /** One text by itself, and several as a list. */
    public static String of(List<String> texts) {
        return texts.size() == 1
                ? of(texts.get(0))
                : texts.stream().map(YamlText::of).collect(Collectors.joining(", ", "[", "]"));
    }

    /** A comment of one line. */
    public static String comment(String text) {
        return "# " + escaped(text);
    }

    private static String escaped(String text) {
        return ESCAPED.matcher(text)
                .replaceAll(found -> "\\\\U%08x".formatted(found.group().codePointAt(0)));
    }
}
