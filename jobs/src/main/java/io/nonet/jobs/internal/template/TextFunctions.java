package io.nonet.jobs.internal.template;

import static io.nonet.jobs.internal.template.TemplateCall.UNKNOWN;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The functions with which templates build paths. Arguments and results have {@link TemplateCall#UNKNOWN} for each part that is not known. */
final class TextFunctions {
    private static final Pattern VERB = Pattern.compile("%(?:\\[(\\d{1,3})])?([-+# \\d.]{0,9}[a-zA-Z%])");

    /** A template can double a text in each line. */
    private static final int LONGEST = 2000;

    private TextFunctions() {}

    /** @param arguments at least one; that from a pipe is the last */
    static String apply(String function, List<String> arguments) {
        String first = arguments.get(0);
        String last = arguments.getLast();
        String result = switch (function.replaceFirst("^sprig_", "")) {
            case "print" -> String.join("", arguments);
            case "printf" -> format(first, arguments);
            case "toLower", "lower" -> last.toLowerCase(Locale.ROOT);
            case "toUpper", "upper" -> last.toUpperCase(Locale.ROOT);
            case "trimSpace", "trim" -> arguments.size() == 1 ? last.strip() : UNKNOWN;
            case "toString" -> last;
            case "or" ->
                arguments.stream()
                        .filter(one -> !one.isEmpty())
                        .findFirst()
                        .filter(one -> !one.contains(UNKNOWN))
                        .orElse(UNKNOWN);
            case "default" -> last.isEmpty() ? first : last.contains(UNKNOWN) ? UNKNOWN : last;
            case "trimPrefix" -> replace(first, "^%s", "", last);
            case "trimSuffix" -> replace(first, "%s\\z", "", last);
            case "replaceAll", "replace" ->
                arguments.size() == 3 ? replace(first, "%s", arguments.get(1), last) : UNKNOWN;
            default -> UNKNOWN;
        };
        return result.length() > LONGEST ? UNKNOWN : result.replaceAll("\\*+", UNKNOWN);
    }

    private static String replace(String old, String where, String replacement, String text) {
        return old.isEmpty() || old.contains(UNKNOWN) || Math.max(text.length(), replacement.length()) > LONGEST
                ? UNKNOWN
                : text.replaceAll(where.replace("%s", Pattern.quote(old)), Matcher.quoteReplacement(replacement));
    }

    private static String format(String format, List<String> arguments) {
        StringBuilder text = new StringBuilder();
        Matcher verb = VERB.matcher(format);
        int next = 1;
        while (text.length() <= LONGEST && verb.find()) {
            String value = "%";
            if (!verb.group(2).equals("%")) {
                next = verb.group(1) == null ? next : Integer.parseInt(verb.group(1));
                value = next < arguments.size() && verb.group(2).matches("[svd]") ? arguments.get(next) : UNKNOWN;
                next++;
            }
            verb.appendReplacement(text, Matcher.quoteReplacement(value));
        }
        return verb.appendTail(text).toString();
    }
}
