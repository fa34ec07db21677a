package io.nonet.jobs.internal.model;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The variables that a Nomad client replaces in a task's settings, such as <code>${meta.rack}</code>. */
public final class Variables {
    /** {@code envRe} in {@code helper/args/args.go} of Nomad 1.4.3. */
    static final Pattern PATTERN = Pattern.compile("\\$\\{([A-Za-z0-9_.-]+)}");

    private Variables() {}

    /** Replaces those that have a value, and leaves the others. */
    public static String resolve(String text, Map<String, String> values) {
        return PATTERN.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
    }
}
