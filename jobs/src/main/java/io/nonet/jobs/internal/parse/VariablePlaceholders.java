package io.nonet.jobs.internal.parse;

import static java.util.Map.entry;

import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Invents placeholder values for those HCL variables of a job file that the user has not set. Each fits its variable's type and use. */
public final class VariablePlaceholders {
    private static final Pattern UNSET = Pattern.compile("Unset variable \"([\\w-]+)\"");
    private static final Pattern COMPOSED = Pattern.compile("(?s)(\\w+)\\s*\\(\\s*[\\[{]?(.*?)[\\]}]?\\s*\\)");
    private static final String LISTS =
            "datacenters|crons|args|tags|ports|volumes|dns_servers|servers|extra_hosts|policies|for_each";
    private static final String PORT = "static|to|port";
    private static final int DEEPEST = 20;

    /** By the last word of an attribute's or a variable's name. HCL turns a text into a number or a truth value where it needs one. */
    private static final List<Map.Entry<String, String>> VALUES = List.of(
            entry("crons?|schedule", "0 0 * * *"),
            entry("source", TemplateValues.PLACEHOLDER),
            entry("job_type", "service"),
            entry("network_mode", "bridge"),
            entry("healthy_deadline", "5m"),
            entry("progress_deadline", "20m"),
            entry("memory_max", "65536"),
            entry("time_?zone|tz", "UTC"),
            entry("region", "global"),
            entry("datacenters?|dcs?", "dc1"),
            entry("namespace|pool", "default"),
            entry("driver", "docker"),
            entry("provider", "consul"),
            entry("count|replicas|instances|canary|parallel|attempts|min|max|cores|[ug]id", "1"),
            entry("priority|weight", "50"),
            entry("cpu|memory|mem|ram|size|mb|mhz", "256"),
            entry("interval|timeout|deadline|delay|time|ttl|stagger|splay|grace", "10s"),
            entry("privileged|enabled?|force_pull|read_?only|overlap|sticky|migrate|revert|promote", "false"),
            entry("ip|ips|addr|address|dns|servers?", "192.0.2.1"),
            entry("dir|directory|folder|path", "/srv/placeholder"),
            entry("volumes", "/srv/placeholder:/placeholder"),
            entry("url|uri|endpoint", "http://placeholder.invalid/placeholder"),
            entry("json", "{}"));

    private final String hcl;
    private int nextPort = 8080;

    private VariablePlaceholders(String hcl) {
        this.hcl = hcl;
    }

    /** The variables that an error of Nomad calls unset. */
    public static List<String> unsetIn(String error) {
        return UNSET.matcher(error)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether the start of a line in a job has one of the placeholders, and begins no line of its file. */
    public static boolean mayHaveMade(String start, String hcl) {
        boolean hasOne = start.toLowerCase(Locale.ROOT).contains(TemplateValues.PLACEHOLDER)
                || start.matches("\\d+")
                || VALUES.stream().anyMatch(rule -> start.contains(rule.getValue()));
        return hasOne
                && !Pattern.compile("(?m)^[ \\t]*" + Pattern.quote(start) + "\\s*(=|$)")
                        .matcher(hcl)
                        .find();
    }

    /** The file with a default for each of these variables, and without their validations. All else stays on its line. */
    public static String fill(String hcl, List<String> names) {
        String code = HclLexer.withoutComments(hcl);
        VariablePlaceholders placeholders = new VariablePlaceholders(code);
        String filled = hcl;
        for (String name : names) {
            Matcher start = Pattern.compile("(?m)^[ \\t]*variable\\s+\"?" + Pattern.quote(name) + "\"?\\s*\\{")
                    .matcher(code);
            if (start.find()) {
                int end = HclLexer.find(code, start.end(), "}");
                String type = HclText.entries(code.substring(start.end(), end)).getOrDefault("type", "");
                int after = Math.min(end + 1, filled.length());
                filled = filled.substring(0, start.start())
                        + filled.substring(start.start(), after).replaceAll("[^\\n]", "") + filled.substring(after)
                        + "\nvariable \"" + name + "\" {\n" + (type.isEmpty() ? "" : "  type = " + type + "\n")
                        + "  default = " + placeholders.value(type, name, 0) + "\n}\n";
                code = HclLexer.withoutComments(filled);
            }
        }
        return filled;
    }

    private String value(String type, String name, int depth) {
        Matcher composed = COMPOSED.matcher(type);
        if (!composed.matches() || depth > DEEPEST) {
            return simple(type, name);
        }
        List<String> parts = HclText.arguments(composed.group(2), 0);
        String inner = parts.isEmpty() ? "" : parts.get(0);
        return switch (composed.group(1)) {
            case "list", "set" -> "[" + value(inner.equals("any") ? "string" : inner, name, depth + 1) + "]";
            case "tuple" ->
                parts.stream().map(part -> value(part, name, depth + 1)).collect(Collectors.joining(", ", "[", "]"));
            case "map" ->
                keys(name).stream()
                        .map(key -> "\"" + key + "\" = " + value(inner, key, depth + 1))
                        .collect(Collectors.joining(", ", "{", "}"));
            case "object" ->
                HclText.entries(composed.group(2)).entrySet().stream()
                        .map(field ->
                                "\"" + field.getKey() + "\" = " + value(field.getValue(), field.getKey(), depth + 1))
                        .collect(Collectors.joining(", ", "{", "}"));
            default -> value(inner, name, depth + 1);
        };
    }

    /** Returns the keys that the file reads of a map. */
    private List<String> keys(String name) {
        List<String> read = Pattern.compile("\\bvar\\." + Pattern.quote(name) + "(?:\\.|\\[\")([\\w-]+)")
                .matcher(hcl)
                .results()
                .map(key -> key.group(1))
                .distinct()
                .toList();
        return read.isEmpty() ? List.of(TemplateValues.PLACEHOLDER) : read;
    }

    private String simple(String type, String name) {
        // The attribute that it is the whole value of; group 2 has the bracket of a list.
        String reference = "var\\." + Pattern.quote(name);
        Matcher use = Pattern.compile("(\\w+)[ \\t]*=[ \\t]*(\\[?)\\s*(?:" + reference + "|\"\\$\\{" + reference
                        + "}\")[ \\t]*(?:[\\]\\r\\n,}]|$)")
                .matcher(hcl);
        boolean isUsed = use.find();
        String text = (isUsed ? fitting(use.group(1)) : Optional.<String>empty())
                .or(() -> fitting(name))
                .orElse(TemplateValues.PLACEHOLDER);
        if (type.equals("bool")) {
            return "false";
        }
        if (type.equals("number")) {
            return text.matches("\\d+") ? text : "1";
        }
        boolean isList = !type.equals("string")
                && isUsed
                && use.group(1).matches(LISTS)
                && use.group(2).isEmpty();
        return isList ? "[\"" + text + "\"]" : "\"" + text + "\"";
    }

    private Optional<String> fitting(String name) {
        Predicate<String> endsWith = words -> name.matches("(?i)(?:.*[_-])?(?:" + words + ")");
        return endsWith.test(PORT)
                ? Optional.of(Integer.toString(nextPort++))
                : VALUES.stream()
                        .filter(rule -> endsWith.test(rule.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst();
    }
}
