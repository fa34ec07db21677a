package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.TopologyException;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The hosts of Ansible with their groups, and the variables that an inventory file gives them. Not thread-safe. */
final class Inventory {
    private static final Pattern SECTION = Pattern.compile("\\[([\\w.-]++)(?::(vars|children))?]\\s*+(?:[#;].*)?");
    private static final Pattern ASSIGNMENT = Pattern.compile("(\\w++) *+= *+((?:\"[^\"]*+\"|'[^']*+'|\\S)*+)");
    private static final Pattern RANGE = Pattern.compile("(.*?)\\[(\\d{1,4}|[a-z]):(\\d{1,4}|[a-z])](.*)");
    private static final Pattern SLICE = Pattern.compile("([\\w.-]++)\\[(-?\\d{1,5})(?::(\\d{0,5}))?]");
    private static final String UNGROUPED = "ungrouped";
    /** A line of a host up to its comment, which may begin within a word. */
    private static final Pattern BEFORE_COMMENT = Pattern.compile("^((?:\"[^\"]*+\"|'[^']*+'|[^#])*+)#.*");
    /** Python's tuples, and its numbers in other forms than ours. */
    private static final Pattern RARE_LITERAL = Pattern.compile(
            "\\(.*|(?=.*\\d)(\\+.*|-?(0[xXoObB]\\w++|(?=.*[_eEjJ])[\\d.][\\d_.]*+([eE][-+]?\\d++)?[jJ]?))");

    private static final int MOST_HOSTS = 10_000;

    /** The groups that each host and each group is in. */
    private final Map<String, Set<String>> hosts = new LinkedHashMap<>();

    private final Map<String, Set<String>> parents = new LinkedHashMap<>();
    private final Map<String, ObjectNode> hostVariables = new LinkedHashMap<>();
    private final Map<String, ObjectNode> groupVariables = new LinkedHashMap<>();
    private final Map<String, List<String>> ordered = new HashMap<>();
    /** The hosts and the groups that are directly in each group. */
    private final Map<String, Set<String>> listed = new HashMap<>();

    private final Map<String, Set<String>> children = new HashMap<>();
    private final Map<String, List<String>> members = new HashMap<>();
    private final boolean isAssumed;

    private Inventory(boolean isAssumed) {
        this.isAssumed = isAssumed;
    }

    /** It has no hosts if the files are no inventory. */
    static Inventory read(Folder folder, List<String> files) {
        Inventory inventory = new Inventory(false);
        for (String file : files) {
            if (folder.text(file)
                    .lines()
                    .anyMatch(line -> SECTION.matcher(line.strip()).matches())) {
                inventory.readIni(folder.text(file));
            } else {
                folder.yaml(file).properties().forEach(group -> inventory.readYaml(group.getKey(), group.getValue()));
            }
        }
        return inventory;
    }

    /** In place of one that is not in the repository: a host for each kind, which is also in the groups that are no kinds. */
    static Inventory assumed(Collection<String> groups, Collection<String> kinds) {
        Inventory inventory = new Inventory(true);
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
        String group = UNGROUPED;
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
                addChild(first, group);
            } else if (part.equals("vars")) {
                String[] sides = (line + (line.contains("=") ? "" : "=")).split("=", 2);
                variables(groupVariables, group).set(sides[0].strip(), literal(sides[1].strip()));
            } else {
                String words = BEFORE_COMMENT
                        .matcher(line)
                        .replaceFirst("$1")
                        .replace("\\", MissingValue.because("a backslash in the inventory"));
                for (String host : add(first, group)) {
                    variables(hostVariables, host).setAll(assignments(words));
                }
            }
        }
    }

    /** The words of the form {@code name=value} in a text. Their quotation marks are a shell's. */
    static ObjectNode assignments(String line) {
        ObjectNode values = Values.map();
        ASSIGNMENT
                .matcher(line)
                .results()
                .forEach(found -> values.set(
                        found.group(1), literal(found.group(2).replaceAll("\"([^\"]*+)\"|'([^']*+)'", "$1$2"))));
        return values;
    }

    /** A value is Python's if it can be, and else a text, as {@code true} is. */
    private static JsonNode literal(String text) {
        if (RARE_LITERAL.matcher(text).matches()) {
            return Values.beyond("a tuple or a number in this form in the inventory");
        }
        String bare = text.replaceAll("\"[^\"]*+\"|'[^']*+'", "1");
        if (!bare.replaceFirst("\\s*+#.*", "").matches("(True|False|None|[-\\d.\\[\\]{}:,\\s]++)++")
                || bare.matches(".*(\\d\\.\\d++\\.|\\d-).*|[\\d.]++:.*")) {
            return Values.text(text);
        }
        return Expression.compute(
                bare.contains("#") && !text.matches(".*[\"'].*#.*[\"'].*") ? text.replaceFirst("#.*", "") : text,
                Language.JINJA,
                new Scope(Map.of(), (name, scope) -> Optional.empty()),
                Template.NESTED);
    }

    private void readYaml(String group, JsonNode content) {
        parentsOf(group);
        if (content.path("vars") instanceof ObjectNode own) {
            variables(groupVariables, group).setAll(own);
        }
        content.path("hosts")
                .properties()
                .forEach(entry -> add(entry.getKey(), group).forEach(host -> {
                    if (entry.getValue() instanceof ObjectNode own) {
                        variables(hostVariables, host).setAll(own);
                    }
                }));
        content.path("children").properties().forEach(child -> {
            addChild(child.getKey(), group);
            readYaml(child.getKey(), child.getValue());
        });
    }

    /** Returns the hosts that a name such as {@code web[01:03]} stands for. */
    private List<String> add(String name, String group) {
        parentsOf(group);
        List<String> names = expanded(name)
                .map(host -> host.replaceFirst("^([^:]++):\\d++$", "$1"))
                .filter(host -> host.matches("[\\w.:@-]++"))
                .limit(MOST_HOSTS + 1)
                .toList();
        names.forEach(host ->
                hosts.computeIfAbsent(host, any -> new LinkedHashSet<>()).add(group));
        listed.computeIfAbsent(group, any -> new LinkedHashSet<>()).addAll(names);
        if (hosts.size() > MOST_HOSTS) {
            throw new TopologyException("like", "an inventory of at most " + MOST_HOSTS + " hosts", "more");
        }
        return names;
    }

    private static Stream<String> expanded(String name) {
        Matcher range = RANGE.matcher(name);
        if (!range.matches()) {
            return Stream.of(name);
        }
        String from = range.group(2);
        String to = range.group(3);
        Stream<String> steps = (from + to).matches("\\d++")
                ? IntStream.rangeClosed(Integer.parseInt(from), Integer.parseInt(to))
                        .mapToObj(i -> String.format(Locale.ROOT, "%0" + from.length() + "d", i))
                : IntStream.rangeClosed(from.charAt(0), to.charAt(0)).mapToObj(Character::toString);
        return steps.flatMap(step -> expanded(range.group(1) + step + range.group(4)));
    }

    private void addChild(String child, String group) {
        parentsOf(child).add(group);
        children.computeIfAbsent(group, any -> new LinkedHashSet<>()).add(child);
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

    boolean has(String host) {
        return hosts.containsKey(host);
    }

    /** In the order in which their variables are read: {@code all} first, and then by depth, priority and name. */
    List<String> groupsOf(String host) {
        return ordered.computeIfAbsent(host, any -> {
            Set<String> own = withParents(hosts.getOrDefault(host, Set.of()));
            return Stream.concat(
                            Stream.of("all"),
                            (own.isEmpty() && !isAssumed ? Set.of(UNGROUPED) : own)
                                    .stream()
                                            .sorted(Comparator.comparingInt(this::depth)
                                                    .thenComparingInt(group -> ofGroup(group)
                                                            .path("ansible_group_priority")
                                                            .asInt(1))
                                                    .thenComparing(group -> group)))
                    .toList();
        });
    }

    /** The longest way up to {@code all}. */
    private int depth(String group) {
        int depth = 0;
        for (Set<String> level = Set.of(group); !level.isEmpty() && depth <= parents.size(); depth++) {
            level = level.stream()
                    .flatMap(one -> parents.getOrDefault(one, Set.of()).stream())
                    .filter(parent -> !parent.equals("all"))
                    .collect(Collectors.toSet());
        }
        return depth;
    }

    private Set<String> withParents(Set<String> groups) {
        List<String> all = new ArrayList<>(groups);
        for (int i = 0; i < all.size(); i++) {
            parents.getOrDefault(all.get(i), Set.of()).stream()
                    .filter(parent -> !all.contains(parent))
                    .toList()
                    .forEach(all::add);
        }
        all.removeAll(List.of("all", UNGROUPED));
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
        ObjectNode all = Values.map();
        for (String group :
                Stream.concat(Stream.of("all", UNGROUPED), groups().stream()).toList()) {
            all.set(group, Values.list(hostsOf(group).stream().map(Values::text).toList()));
        }
        if (isAssumed) {
            all.properties()
                    .forEach(group -> all.withArrayProperty(group.getKey()).add(Values.OTHER_HOSTS));
        }
        return all;
    }

    /** A group's own hosts come first, and then those of its children, level by level. */
    private List<String> hostsOf(String group) {
        return members.computeIfAbsent(group, any -> {
            List<String> all = new ArrayList<>(List.of(group));
            if (group.equals("all")) {
                all.add(UNGROUPED);
                all.addAll(children.getOrDefault(group, Set.of()));
                groups().stream().filter(one -> depth(one) == 1).forEach(all::add);
            }
            Set<String> seen = new HashSet<>(all);
            for (int i = 0; i < all.size(); i++) {
                children.getOrDefault(all.get(i), Set.of()).stream()
                        .filter(seen::add)
                        .forEach(all::add);
            }
            return all.stream()
                    .flatMap(one -> one.equals(UNGROUPED)
                            ? hosts().stream().filter(host -> groupsOf(host).contains(UNGROUPED))
                            : listed.getOrDefault(one, Set.of()).stream())
                    .distinct()
                    .toList();
        });
    }

    /** Whether each name in the pattern of a play is that of a group or a host. */
    boolean knowsAll(String pattern) {
        return parts(pattern)
                .map(part -> part.replaceAll("^[!&]|\\[.*]$", ""))
                .allMatch(name -> name.matches("all|localhost") || has(name) || parents.containsKey(name));
    }

    /** Not so if it has a regular expression, or brackets that are no slice of a group. */
    static boolean understands(String pattern) {
        return parts(pattern)
                .map(part -> part.replaceFirst("^[!&]", ""))
                .allMatch(
                        part -> part.matches("[^~\\[]*+") || SLICE.matcher(part).matches());
    }

    private static Stream<String> parts(String pattern) {
        return Stream.of(pattern.split("[\\s,:]+(?![^\\[]*])", -1)).filter(part -> !part.isEmpty());
    }

    /** Whether the pattern of a play, such as {@code servers:clients:!db}, has a host. */
    boolean matches(String pattern, String host) {
        List<String> plain =
                parts(pattern).filter(part -> part.matches("[^!&].*")).toList();
        return (plain.isEmpty() || plain.stream().anyMatch(part -> names(part, host)))
                && parts(pattern)
                        .filter(part -> !plain.contains(part))
                        .allMatch(part -> names(part.substring(1), host) == part.startsWith("&"));
    }

    private boolean names(String part, String host) {
        Matcher slice = SLICE.matcher(part);
        if (slice.matches() && !isAssumed) {
            List<String> all = has(slice.group(1)) ? List.of(slice.group(1)) : hostsOf(slice.group(1));
            int from = Math.floorMod(Integer.parseInt(slice.group(2)), Math.max(1, all.size()));
            int to = slice.group(3) == null
                    ? from
                    : slice.group(3).isEmpty() ? all.size() : Integer.parseInt(slice.group(3));
            return all.indexOf(host) >= from && all.indexOf(host) <= to;
        }
        String name = slice.matches() ? slice.group(1) : part;
        Pattern glob =
                Pattern.compile(Pattern.quote(name).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"));
        return Stream.concat(Stream.of(host), groupsOf(host).stream()).anyMatch(glob.asMatchPredicate());
    }
}
