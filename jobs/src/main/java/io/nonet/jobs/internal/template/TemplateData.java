package io.nonet.jobs.internal.template;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Consul keys and Nomad variables that templates read, each with a value that its template accepts. */
public final class TemplateData {

    /** Values by path. */
    public final Map<String, String> keys = new TreeMap<>();

    /** The paths below which they need any key, each with one that will do. */
    public final Map<String, String> prefixes = new TreeMap<>();

    /** Items by path. */
    public final Map<String, Map<String, String>> variables = new TreeMap<>();

    private TemplateData() {}

    /** Returns the keys and variables with a known path that their template waits for. */
    public static TemplateData of(List<GoTemplate> templates) {
        return of(templates, false);
    }

    /** Returns the keys and variables with a known path that a template can do without, since it tests them or lists what there is. */
    public static TemplateData optionalIn(GoTemplate template) {
        return of(List.of(template), true);
    }

    private static TemplateData of(List<GoTemplate> templates, boolean optional) {
        TemplateData data = new TemplateData();
        templates.forEach(template -> data.add(template, optional));
        data.variables.values().stream()
                .filter(Map::isEmpty)
                .forEach(items -> items.put(TemplateValues.PLACEHOLDER, TemplateValues.PLACEHOLDER));
        return data;
    }

    /** Returns its keys, and one below each of its prefixes. */
    public List<String> allKeys() {
        return Stream.concat(keys.keySet().stream(), prefixes.values().stream()).toList();
    }

    private void add(GoTemplate template, boolean optional) {
        Set<String> calls = template.sites.stream()
                .map(site -> site.function + " " + site.path)
                .collect(Collectors.toSet());
        for (CallSite site : template.sites) {
            boolean isOptional =
                    site.function.matches("ls|tree|.*Exists") || calls.contains(site.function + "Exists " + site.path);
            if (site.path.isEmpty() || site.isComputed() || isOptional != optional) {
                continue;
            }
            String prefix = site.path.endsWith("/") ? site.path : site.path + "/";
            switch (site.function) {
                case "key", "keyExists" -> keys.merge(site.path, site.value, TemplateValues::typed);
                case "ls", "safeLs" -> prefixes.put(prefix, prefix + TemplateValues.PLACEHOLDER);
                case "tree", "safeTree" ->
                    prefixes.put(prefix, prefix + TemplateValues.PLACEHOLDER + "/" + TemplateValues.PLACEHOLDER);
                case "nomadVar", "nomadVarExists" -> {
                    Map<String, String> items = variables.computeIfAbsent(site.path, path -> new TreeMap<>());
                    // The variable may have got where its fields cannot be followed, such as into a named template.
                    Stream.of(site.items, template.otherFields)
                            .forEach(some ->
                                    some.forEach((item, value) -> items.merge(item, value, TemplateValues::typed)));
                }
                default -> {}
            }
        }
    }
}
