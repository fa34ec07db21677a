package io.nonet.agentfiles.internal.template;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes random texts by the rules in a resource. A rule is a line such as {@code sum: 1 ¦ <sum> + 2}, and further lines of its name add to
 * it. The sign ⏎ is a line feed, and ∅ is nothing.
 */
final class Grammar {
    private static final Pattern REFERENCE = Pattern.compile("<([a-z]++)>");

    private final Map<String, List<String>> rules = new HashMap<>();
    private final int leastDepth;
    private final Random random;

    /** @param leastDepth how many rules may at least lie within each other */
    Grammar(String resource, int leastDepth, Random random) {
        this.leastDepth = leastDepth;
        this.random = random;
        Oracle.resource(resource)
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split(": ", 2))
                .forEach(rule -> rules.computeIfAbsent(rule[0], any -> new ArrayList<>())
                        .addAll(List.of(rule[1].split(" ¦ ", -1))));
    }

    String make(String rule) {
        return make(rule, leastDepth + random.nextInt(3)).replace('⏎', '\n').replace("∅", "");
    }

    /** At the given depth it takes a choice that refers to no rule, if there is one. */
    private String make(String rule, int depth) {
        List<String> all = Objects.requireNonNull(rules.get(rule), rule);
        List<String> last = all.stream()
                .filter(choice -> depth <= 0 && !REFERENCE.matcher(choice).find())
                .toList();
        List<String> choices = last.isEmpty() ? all : last;
        return REFERENCE
                .matcher(choices.get(random.nextInt(choices.size())))
                .replaceAll(found -> Matcher.quoteReplacement(make(found.group(1), depth - 1)));
    }
}
