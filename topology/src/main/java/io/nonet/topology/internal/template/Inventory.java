package io.nonet.topology.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The hosts of Ansible with their groups, and the variables that an inventory file gives them. Not thread-safe. */
final class Inventory {
    private static final Pattern SECTION = Pattern.compile("\\[([\\w.-]++)(?::(vars|children))?]\\s*+(?:[#;].*)?");
    private static final Pattern ASSIGNMENT = Pattern.compile("(\\w++) *+= *+(\"[^\"]*+\"|'[^']*+'|\\[[^]]*+]|\\S*+)");
    private static final Pattern RANGE = Pattern.compile("(.*)\\[(\\d{1,4}):(\\d{1,4})](.*)");
    private static final String OF_A_KIND = "(?i).*(server|client|worker|master|agent|control|manager|leader).*";
    private static final int MOST_HOSTS = 200;

    /** The groups that each host and each group is in. */
    private final Map<String, Set<String>> hosts = new LinkedHashMap<>();

    private final Map<String, Set<String>> parents = new LinkedHashMap<>();
    private final Map<String, ObjectNode> hostVariables = new LinkedHashMap<>();
    private final Map<String, ObjectNode> groupVariables = new LinkedHashMap<>();
    private final boolean isAssumed;

    private Inventory(boolean isAssumed) {
        this.isAssumed = isAssumed;
    }

    /** It has no hosts if the files are no inventory. */
    static Inventory read(Folder folder, List<String> files) {
        Inventory inventory = new Inventory(false);
        for (String file : files) {
            if (folder.text(file).lines().anyMatch(line -> SECTION.matcher(line.strip())
                    .matches())) {
                inventory.readIni(folder.text(file));
            } else {
                folder.yaml(file).properties().forEach(group -> inventory.readYaml(group.getKey(), group.getValue()));
            }
        }
        return inventory;
    }

    /** In place of one that is not in the repository: a host for each group that names a kind of machine, which is also in the others. */
    static Inventory assumed(Collection<String> groups) {
        Inventory inventory = new Inventory(true);
        List<String> kinds =
                groups.stream().filter(group -> group.matches(OF_A_KIND)).toList();
        for (String kind : kinds.isEmpty() ? List.of("all") : kinds) {
            groups.stream()
                    .filter(group -> group.equals(kind) || !kinds.contains(group))
                    // Consul runs on all machines, and Nomad only on its own.
                    .filter(group ->
                            !group.contains("nomad") || !kind.matches(".*(consul|vault).*") || kind.equals(group))
                    .forEach(group -> inventory.add(kind, group));
            inventory.add(kind, "all");
        }
        return inventory;
    }

    private void readIni(String text) {
        String group = "all";
        String part = "";
        for (String line : text.lines()
                .map(String::strip)
                .filter(line -> line.matches("[^#;].*"))
                .toList()) {
            Matcher section = SECTION.matcher(line);
            String first = line.split("\\s", 2)[0];
            if (section.matches()) {
                group = section.group(1);
                part = section.group(2) == null ? "" : section.group(2);
                parentsOf(group);
            } else if (part.equals("children")) {
                parentsOf(first).add(group);
            } else if (part.equals("vars")) {
                variables(groupVariables, group).setAll(assignments(line));
            } else {
                for (String host : add(first, group)) {
                    variables(hostVariables, host).setAll(assignments(line));
                }
            }
        }
    }

    /** The words of the form {@code name=value} in a text. */
    static ObjectNode assignments(String line) {
        ObjectNode values = Values.map();
        ASSIGNMENT.matcher(line).results().forEach(found -> {
            String text = found.group(2).replaceAll("^[\"']|[\"']$", "");
            values.set(
                    found.group(1),
                    text.startsWith("[")
                            ? YamlValues.read(text)
                            : text.matches("(?i)true|false|\\d++") ? YamlValues.plain(text) : Values.text(text));
        });
        return values;
    }

    private void readYaml(String group, JsonNode content) {
        parentsOf(group);
        if (content.path("vars") instanceof ObjectNode own) {
            variables(groupVariables, group).setAll(own);
        }
        content.path("hosts").properties().forEach(entry -> add(entry.getKey(), group)
                .forEach(host -> {
                    if (entry.getValue() instanceof ObjectNode own) {
                        variables(hostVariables, host).setAll(own);
                    }
                }));
        content.path("children").properties().forEach(child -> {
            parentsOf(child.getKey()).add(group);
            readYaml(child.getKey(), child.getValue());
        });
    }

    /** Returns the hosts that a name such as {@code web[01:03]} stands for. */
    private List<String> add(String name, String group) {
        Matcher range = RANGE.matcher(name);
        List<String> names = range.matches()
                ? IntStream.rangeClosed(Integer.parseInt(range.group(2)), Integer.parseInt(range.group(3)))
                        .mapToObj(i -> range.group(1)
                                + "0"
                                        .repeat(Math.max(
                                                0,
                                                range.group(2).length()
                                                        - Integer.toString(i).length()))
                                + i
                                + range.group(4))
                        .limit(MOST_HOSTS)
                        .toList()
                : List.of(name);
        parentsOf(group);
        names.stream()
                .filter(host -> host.matches("[\\w.:-]++") && (hosts.containsKey(host) || hosts.size() < MOST_HOSTS))
                .forEach(host -> hosts.computeIfAbsent(host, any -> new LinkedHashSet<>())
                        .add(group));
        return names;
    }

    private Set<String> parentsOf(String group) {
        return parents.computeIfAbsent(group, any -> new LinkedHashSet<>());
    }

    private static ObjectNode variables(Map<String, ObjectNode> all, String name) {
        return all.computeIfAbsent(name, any -> Values.map());
    }

    boolean isAssumed() {
        return isAssumed;
    }

    List<String> hosts() {
        return List.copyOf(hosts.keySet());
    }

    Set<String> groups() {
        return parents.keySet();
    }

    /** In the order in which their variables are read: {@code all} first, and a parent before its children. */
    List<String> groupsOf(String host) {
        return Stream.concat(
                        Stream.of("all"),
                        withParents(hosts.getOrDefault(host, Set.of())).stream()
                                .sorted(Comparator.comparing((String group) ->
                                                withParents(Set.of(group)).size())
                                        .thenComparing(group -> group)))
                .distinct()
                .toList();
    }

    private Set<String> withParents(Set<String> groups) {
        List<String> all = new ArrayList<>(groups);
        for (int i = 0; i < all.size(); i++) {
            parents.getOrDefault(all.get(i), Set.of()).stream()
                    .filter(parent -> !all.contains(parent))
                    .toList()
                    .forEach(all::add);
        }
        all.remove("all");
        return Set.copyOf(all);
    }

    JsonNode ofHost(String host) {
        return variables(hostVariables, host);
    }

    JsonNode ofGroup(String group) {
        return variables(groupVariables, group);
    }

    /** Ansible's variable {@code groups}. */
    JsonNode members() {
        ObjectNode members = Values.map();
        groups().forEach(members::putArray);
        hosts.keySet().forEach(host -> groupsOf(host)
                .forEach(group -> members.withArrayProperty(group).add(host)));
        if (isAssumed) {
            members.properties()
                    .forEach(group -> members.withArrayProperty(group.getKey()).add(Values.OTHER_HOSTS));
        }
        return members;
    }

    /** Whether the pattern of a play, such as {@code servers:clients:!db}, has a host. */
    boolean matches(String pattern, String host) {
        boolean matches = false;
        for (String part : pattern.split("[\\s,:]+(?![^\\[]*])", -1)) {
            Pattern name = Pattern.compile(
                    Pattern.quote(part.replaceAll("^[!&]|\\[.*]$", "")).replace("*", "\\E.*\\Q"));
            boolean isIn =
                    Stream.concat(Stream.of(host), groupsOf(host).stream()).anyMatch(name.asMatchPredicate());
            matches =
                    part.startsWith("!") ? matches && !isIn : part.startsWith("&") ? matches && isIn : matches || isIn;
        }
        return matches;
    }
}
