package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Consul keys and Nomad variables that the templates of a job wait for, each with a value that its template accepts. */
public final class TemplateData {
    public static final String PLACEHOLDER = "placeholder";

    private static final String FUNCTION = "(?<![\\w.$\"`])(key|nomadVar)";
    private static final String PATH = "[\"`]/?([^\"`@]+)(?:@[^\"`]*)?[\"`]";
    private static final Pattern CALL = Pattern.compile(FUNCTION + "\\s+" + PATH);
    /** These wait until there is a key below their path. */
    private static final Pattern LISTING = Pattern.compile("(?<![\\w.$\"`])safe(Ls|Tree)\\s+" + PATH);
    /** Up to three levels of brackets. */
    private static final Pattern COMPUTED =
            Pattern.compile(FUNCTION + "\\s+(?:[$.][\\w.]*|\\((?:[^()]++|\\((?:[^()]++|\\([^()]*+\\))*+\\))*+\\))");

    private static final Pattern PIPED = Pattern.compile("\\|\\s*(key|nomadVar)(?=\\s*(?:[|)]|-?$))");
    private static final Pattern ITEM = Pattern.compile("\\.([A-Za-z_]\\w*)|index\\s+\\S+\\s+\"([\\w.-]+)\"");

    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/");

    /** Values by path. */
    public final Map<String, String> keys = new TreeMap<>();
    /** The paths below which it needs any key, each with one that will do. */
    public final Map<String, String> prefixes = new TreeMap<>();
    /** Items by path. */
    public final Map<String, Map<String, String>> variables = new TreeMap<>();

    private TemplateData() {}

    /** Those with a fixed path that the template does not test first. */
    public static TemplateData of(JobSpec spec) {
        TemplateData data = new TemplateData();
        JobParts.tasks(spec).forEach(task -> task.path("Templates").forEach(data::add));
        return data;
    }

    private static String code(MatchResult action) {
        return COMMENT.matcher(action.group(1)).replaceAll("");
    }

    private void add(JsonNode template) {
        String text = text(template, "EmbeddedTmpl");
        List<MatchResult> actions = JobParts.actions(template).results().toList();
        for (MatchResult action : actions) {
            LISTING.matcher(code(action)).results().forEach(call -> {
                String prefix = call.group(2).replaceFirst("/*$", "/");
                prefixes.put(prefix, prefix + PLACEHOLDER + (call.group(1).equals("Tree") ? "/" + PLACEHOLDER : ""));
            });
            CALL.matcher(code(action))
                    .results()
                    .filter(call -> !text.contains(call.group(1) + "Exists \"" + call.group(2) + "\""))
                    .forEach(call -> {
                        if (call.group(1).equals("key")) {
                            keys.merge(call.group(2), value(template, action), TemplateData::typed);
                        } else {
                            addItems(
                                    variables.computeIfAbsent(call.group(2), path -> new TreeMap<>()),
                                    template,
                                    actions);
                        }
                    });
        }
    }

    /** Any field that the template names may be an item. */
    private static void addItems(Map<String, String> items, JsonNode template, List<MatchResult> actions) {
        for (MatchResult action : actions) {
            ITEM.matcher(code(action).replaceAll("(?<!index \\S{1,40} )\"[^\"]*\"", ""))
                    .results()
                    .map(item -> item.group(1) == null ? item.group(2) : item.group(1))
                    .forEach(item -> items.merge(item, value(template, action), TemplateData::typed));
        }
        if (items.isEmpty()) {
            items.put(PLACEHOLDER, PLACEHOLDER);
        }
    }

    private static String typed(String one, String other) {
        return one.equals(PLACEHOLDER) ? other : one;
    }

    /** A value that an action accepts. */
    static String value(JsonNode template, MatchResult action) {
        String code = action.group(1);
        if (code.matches("(?s).*\\bparse(Int|Uint|Float)\\b.*")) {
            return "1";
        }
        if (code.matches("(?s).*\\bparse(JSON|YAML)\\b.*")) {
            return "{}";
        }
        if (code.contains("parseBool")) {
            return "true";
        }
        String text = text(template, "EmbeddedTmpl");
        String before = text.substring(text.lastIndexOf('\n', action.start()) + 1, action.start());
        boolean isWholeLine = template.path("Envvars").asBoolean()
                && !before.contains("=")
                && !code.matches("(?s).*(:=|\\b(with|if|range)\\b).*");
        String plain = isWholeLine ? "PLACEHOLDER=1" : PLACEHOLDER;
        return code.matches("(?s).*\\bbase64(URL)?Decode\\b.*")
                ? Base64.getEncoder().encodeToString(plain.getBytes(UTF_8))
                : plain;
    }

    /**
     * Gives a fixed path to each key and variable whose path a template computes.
     *
     * @param paths a new one at each call
     */
    static void fixPaths(ObjectNode template, Supplier<String> paths) {
        String text = text(template, "EmbeddedTmpl");
        template.put("EmbeddedTmpl", JobParts.actions(template).replaceAll(action -> {
            String code =
                    COMPUTED.matcher(action.group(1)).replaceAll(call -> call.group(1) + " \"" + paths.get() + "\"");
            // Placeholders are in the job's own namespace and datacenter.
            code = CALL.matcher(code)
                    .replaceAll(call -> Matcher.quoteReplacement(call.group(1) + " \"" + call.group(2) + "\""));
            // "or" returns its first argument, and so drops the path from the pipe.
            code = PIPED.matcher(code).replaceAll(call -> "| or (" + call.group(1) + " \"" + paths.get() + "\")");
            return Matcher.quoteReplacement(text.substring(action.start(), action.start(1))
                    + code
                    + text.substring(action.end(1), action.end()));
        }));
    }
}
