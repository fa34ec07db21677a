package io.nonet.topology.settings.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes settings as HCL. In JSON, Nomad takes several of its nested blocks for unknown keys. */
public final class ConfigurationWriter {
    private ConfigurationWriter() {}

    /** Of two settings with the same key, the later one counts. A block without keys stays. */
    public static String write(List<AgentSetting> settings) {
        Set<List<String>> withKeys = new HashSet<>();
        settings.forEach(setting -> IntStream.range(1, setting.path().size())
                .forEach(end -> withKeys.add(setting.path().subList(0, end))));
        return block(
                settings.stream()
                        .filter(setting ->
                                setting.form() != AgentSetting.Form.BLOCK || !withKeys.contains(setting.path()))
                        .toList(),
                0);
    }

    private static String block(List<AgentSetting> settings, int depth) {
        Map<String, List<AgentSetting>> byName = settings.stream()
                .filter(setting -> setting.path().size() > depth)
                .collect(Collectors.groupingBy(setting -> name(setting, depth), TreeMap::new, Collectors.toList()));
        String indent = "  ".repeat(depth);
        StringBuilder hcl = new StringBuilder();
        byName.forEach((name, within) -> {
            AgentSetting last = within.getLast();
            int next = depth + (hasLabel(last, depth) ? 2 : 1);
            hcl.append(indent)
                    .append(name)
                    .append(
                            last.path().size() == next && last.form() != AgentSetting.Form.BLOCK
                                    ? " = " + value(last)
                                    : " {\n" + block(within, next) + indent + "}")
                    .append('\n');
        });
        return hcl.toString();
    }

    private static boolean hasLabel(AgentSetting setting, int depth) {
        return depth == 0 && setting.isWithin("plugin") && setting.path().size() > 1;
    }

    private static String name(AgentSetting setting, int depth) {
        String name = setting.path().get(depth);
        if (hasLabel(setting, depth)) {
            return name + " " + quoted(setting.path().get(1));
        }
        return name.matches("(?!true$|false$)[a-z]\\w*") ? name : quoted(name);
    }

    public static String value(AgentSetting setting) {
        return switch (setting.form()) {
            case LIST ->
                setting.values().stream().map(ConfigurationWriter::quoted).collect(Collectors.joining(", ", "[", "]"));
            case TEXT -> quoted(setting.text());
            case LITERAL -> setting.text();
            case BLOCK -> "{}";
        };
    }

    /** After <code>${</code>, a quotation mark would not end the string. */
    public static String quoted(String text) {
        return JsonNodeFactory.instance.textNode(text).toString().replace("${", "\\u0024{");
    }
}
