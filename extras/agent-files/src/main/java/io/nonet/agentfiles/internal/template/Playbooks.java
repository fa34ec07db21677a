package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.agentfiles.internal.derive.FolderMessages;
import io.nonet.agentfiles.internal.derive.FolderMessages.Obstacle;
import io.nonet.topology.TopologyException;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.profiles.internal.AgentText.Line;
import io.nonet.topology.profiles.internal.AgentText.Use;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the playbooks and the inventory of a repository, and from them the files that each host gets.
 *
 * <p>Without an inventory, each group with a word such as {@code server} or {@code client} is one kind of machine. A host is taken to run Debian, and
 * to have its name in the inventory. A task that depends on a registered result is taken to run, unless it chooses between two texts.
 */
final class Playbooks {
    /** The user chooses among several inventories by this variable of Ansible's. */
    private static final String CHOICE = "inventory_file";

    private static final String OF_A_KIND = "(?i).*(server|client|worker|master|agent|control|manager|leader).*";
    private static final String PLAYBOOK = "playbook";

    private static final String INVENTORY =
            "(?i)(?!(.*/)?(roles/[^/]*|group_vars|host_vars|templates|files)/)(.*/)?(inventor[^/]*/([^/]*/)?[^/]*|[^/]*(hosts|inventory)[^/]*|[^/]*\\.ini|prod(uction)?|staging)";
    private static final Pattern NAMED_GROUP = Pattern.compile(
            "[\"']([\\w-]++)[\"']\\s++(?:not\\s++)?in\\s++group_names|\\bgroups(?:\\[[\"']|\\.)([\\w-]++)(?!\\()");

    private static final Pattern SERVER =
            Pattern.compile("\\bserver\"?[\\s=:]*+(\\{[^{}]{0,500}\\benabled\"?[\\s=:]*+(?!\"?false)|true)");

    private final Folder folder;
    private final GivenValues given;
    private final FolderMessages remarks;
    private final List<String> playbooks;

    Playbooks(Folder folder, GivenValues given, FolderMessages remarks) {
        this.folder = folder;
        this.given = given;
        this.remarks = remarks;
        this.playbooks = folder.below("", "(?!(.*/)?roles/.*/).*\\.ya?ml").stream()
                .filter(path -> folder.text(path).contains("hosts:")
                        || folder.text(path).contains("import_playbook:"))
                .filter(path -> folder.yaml(path).isArray()
                        && Values.items(folder.yaml(path)).stream()
                                .anyMatch(play -> play.has("hosts")
                                        || Task.importedPlaybook(play).isPresent()))
                .toList();
    }

    /**
     * Returns a playbook that gives all hosts the roles of a folder which has only roles, so that their tasks decide who gets a file. Empty
     * if an agent has several roles, since nothing tells their hosts then.
     */
    Optional<String> forRolesAlone() {
        if (!playbooks.isEmpty()
                || !folder.below("", "(.*/)?((group|host)_vars/.*|(values|vars|variables)\\.(ya?ml|json)|[^/]*\\.env)")
                        .isEmpty()) {
            return Optional.empty();
        }
        Set<String> roles = new TreeSet<>();
        for (String path : folder.paths()) {
            if (AgentText.hasAgentsKeys(folder.text(path))) {
                Optional<String> role = Folder.above(path).stream()
                        .filter(above ->
                                !folder.below(above, "tasks/main\\.ya?ml").isEmpty())
                        .findFirst();
                if (role.isEmpty()) {
                    return Optional.empty();
                }
                roles.add(role.get());
            }
        }
        boolean isOneForEach = roles.size() == 1
                || (roles.size() == 2
                        && roles.stream()
                                        .filter(role -> role.matches(".*consul[^/]*/"))
                                        .count()
                                == 1
                        && roles.stream()
                                        .filter(role -> role.matches(".*nomad[^/]*/"))
                                        .count()
                                == 1
                        && roles.stream().noneMatch(role -> role.matches(".*(server|client)[^/]*/")));
        return isOneForEach
                ? Optional.of("- hosts: all\n  roles: "
                        + Values.list(roles.stream()
                                .map(role -> Values.text("/" + role))
                                .toList()))
                : Optional.empty();
    }

    /** What the playbooks do with one inventory, and what there is to say if that is the user's. */
    private record Reading(List<AgentText> texts, List<Runnable> remarks) {
        List<AgentText> taken() {
            remarks.forEach(Runnable::run);
            return texts;
        }
    }

    /** The files that may be agents', as the playbooks install them. None if no playbook installs an agent's file. */
    List<AgentText> installed() {
        if (playbooks.isEmpty()) {
            return List.of();
        }
        Map<String, Reading> readings = new LinkedHashMap<>();
        for (String inventory : inventories()) {
            readings.put(inventory, read(Inventory.read(folder, files(inventory)), inventory));
        }
        readings.values().removeIf(reading -> !hasAgents(reading.texts));
        if (readings.size() > 1) {
            readings.keySet().forEach(inventory -> choose(CHOICE, inventory));
        }
        List<AgentText> texts =
                readings.values().stream().findFirst().map(Reading::taken).orElseGet(this::withoutInventory);
        if (!texts.isEmpty()) {
            folder.unreadable.forEach(file -> remarks.refuse(Obstacle.UNFOLLOWED, file + ": it is not YAML"));
            refuseOtherRules();
            folder.closed.forEach(
                    file -> remarks.assume("only secrets in " + file + ", which is encrypted or missing"));
        }
        return texts;
    }

    private List<AgentText> withoutInventory() {
        List<String> withVariables = folder.below("", "(.*/)?group_vars/.*").stream()
                .map(path -> path.substring(0, path.indexOf("group_vars/")))
                .distinct()
                .filter(one -> chosen().map(one::startsWith).orElse(true))
                .filter(one -> playbooks.stream().noneMatch(playbook -> playbook.startsWith(one)))
                .toList();
        if (chosen().isPresent() && withVariables.isEmpty()) {
            throw new TopologyException(
                    CHOICE, "an inventory in this folder whose hosts get files of agents", chosen().get());
        }
        String place = withVariables.isEmpty() ? "" : withVariables.get(0);
        Inventory assumed = assumedInventory(place);
        Reading reading = read(assumed, place);
        List<AgentText> texts = reading.taken();
        if (!hasAgents(texts) && !hasServer(texts)) {
            return List.of();
        }
        folder.hasAssumedInventory = true;
        folder.assumedGroups.addAll(assumed.hosts().stream()
                .filter(assumed.groups()::contains)
                .filter(host -> !host.equals("all"))
                .toList());
        if (withVariables.size() > 1) {
            withVariables.forEach(one -> choose(CHOICE, one));
        }
        if (assumed.hosts().size() > 1) {
            remarks.assume("other machines for each group of the playbooks, since there is no inventory");
        } else if (assumed.groups().size() > 2) {
            remarks.assume("that each machine is in all groups of the playbooks, since there is no inventory");
        }
        return texts;
    }

    /**
     * A group that names a kind of machine has a host of its own. So has one whose hosts get only what those get, too, such as load
     * balancers with a client's files. Each host is also in the remaining groups, which add what is common.
     */
    private Inventory assumedInventory(String place) {
        Set<String> groups = namedGroups();
        Set<String> kinds = groups.stream()
                .filter(group -> group.matches(OF_A_KIND))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!kinds.isEmpty() && kinds.size() < groups.size()) {
            Map<String, Set<String>> sources = read(Inventory.assumed(groups, groups), place).texts.stream()
                    .filter(text ->
                            AgentText.hasAgentsKeys(text.text()) || text.path().matches(".*(consul|nomad)\\.d/.*"))
                    .collect(Collectors.groupingBy(
                            AgentText::kind, Collectors.mapping(AgentText::file, Collectors.toSet())));
            Set<String> ofKinds = kinds.stream()
                    .flatMap(kind -> sources.getOrDefault(kind, Set.of()).stream())
                    .collect(Collectors.toSet());
            Set<String> ofAll = sources.values().stream()
                    .reduce((one, other) -> one.stream().filter(other::contains).collect(Collectors.toSet()))
                    .orElse(Set.of());
            sources.forEach((group, own) -> {
                if (ofKinds.containsAll(own) && !ofAll.containsAll(own)) {
                    kinds.add(group);
                }
            });
        }
        return Inventory.assumed(groups, kinds);
    }

    private void choose(String variable, String value) {
        remarks.refuse(
                variable.equals(CHOICE) ? Obstacle.INVENTORIES : Obstacle.PLAYBOOKS,
                "--like-var " + variable + "=" + value);
    }

    /** These settings of Ansible change what its variables and templates mean. */
    private void refuseOtherRules() {
        for (String file : folder.below("", "(.*/)?ansible\\.cfg")) {
            Line.of(folder.text(file)).stream()
                    .filter(
                            line -> line.text()
                                    .matches(
                                            "(?i)(hash_behaviour\\s*+[=:]\\s*+merge|private_role_vars\\s*+[=:]\\s*+(true|yes)|precedence\\s*+[=:]).*"))
                    .forEach(line -> remarks.refuse(
                            Obstacle.UNFOLLOWED, file + ":" + line.number() + ": it changes how variables are merged"));
        }
    }

    /** Returns the playbooks that the user has named, or else each that no other one imports. A list of several is run as one. */
    private List<List<String>> starts() {
        JsonNode named = given.of(List.of()).get(PLAYBOOK);
        if (named != null) {
            List<String> files = Stream.of(named.asText().split(",", -1))
                    .map(name -> Folder.resolve("", name))
                    .toList();
            if (!playbooks.containsAll(files)) {
                throw new TopologyException(PLAYBOOK, "one or more of " + String.join(",", playbooks), named.asText());
            }
            return List.of(files);
        }
        Set<String> imports = playbooks.stream()
                .flatMap(file -> Values.items(folder.yaml(file)).stream()
                        .flatMap(entry -> Task.importedPlaybook(entry).stream())
                        .map(name -> Folder.resolve(Folder.of(file), name)))
                .collect(Collectors.toSet());
        return playbooks.stream()
                .filter(file -> !imports.contains(file))
                .map(List::of)
                .toList();
    }

    /** Whether some texts may make a server. */
    static boolean hasServer(List<AgentText> texts) {
        return texts.stream()
                .anyMatch(
                        text -> SERVER.matcher(MissingValue.plain(text.text())).find());
    }

    private static boolean hasAgents(List<AgentText> texts) {
        return texts.stream().anyMatch(text -> AgentText.hasAgentsKeys(text.text()));
    }

    private Optional<String> chosen() {
        return Optional.ofNullable(given.of(List.of()).get(CHOICE)).map(path -> Folder.resolve("", path.asText()));
    }

    /** Files, or folders of them: that of the user or of {@code ansible.cfg}, else all that are found. */
    private List<String> inventories() {
        Stream<String> configured = folder.below("", "(.*/)?ansible\\.cfg").stream()
                .flatMap(file -> Pattern.compile("(?m)^(?:inventory|hostfile)\\s*+[=:]\\s*+([^\\s,]++)")
                        .matcher(folder.text(file))
                        .results()
                        .map(found -> Folder.resolve(Folder.of(file), found.group(1))));
        List<String> named = Stream.concat(chosen().stream(), configured)
                .map(path -> folder.has(path) ? path : path + "/")
                .filter(this::hasHosts)
                .limit(1)
                .toList();
        if (!named.isEmpty() || chosen().isPresent()) {
            return named;
        }
        List<String> found =
                folder.below("", INVENTORY).stream().filter(this::hasHosts).toList();
        List<String> real = found.stream()
                .filter(path -> !path.matches("(?is).*(sample|example|template|\\.tpl|\\.tmpl|\\.j2).*"))
                .toList();
        return real.isEmpty()
                ? found.stream()
                        .filter(path -> !path.matches("(?s).*\\.(tpl|tmpl|tftpl|j2)"))
                        .limit(1)
                        .toList()
                : real;
    }

    private boolean hasHosts(String inventory) {
        return !Inventory.read(folder, files(inventory)).hosts().isEmpty();
    }

    private List<String> files(String inventory) {
        return inventory.endsWith("/") ? folder.below(inventory, "[^/]*") : List.of(inventory);
    }

    /** The groups that plays, conditions and the names of files tell of. */
    private Set<String> namedGroups() {
        Set<String> groups = new LinkedHashSet<>();
        for (String playbook : playbooks) {
            for (JsonNode play : folder.yaml(playbook)) {
                Values.oneOrMany(play.path("hosts"))
                        .forEach(hosts -> groups.addAll(List.of(hosts.asText().split("[\\s,:&]+|\\[.*]", -1))));
            }
        }
        for (String path : folder.paths()) {
            NAMED_GROUP
                    .matcher(folder.text(path))
                    .results()
                    .forEach(found -> groups.add(found.group(found.group(1) == null ? 2 : 1)));
            if (path.contains("group_vars/")) {
                groups.add(path.replaceFirst("(?s).*group_vars/([^/.]*).*", "$1"));
            }
        }
        // Few hosts are in a group that plays leave out, such as that of a test.
        for (String group : List.copyOf(groups)) {
            if (group.startsWith("!") && group.matches(OF_A_KIND)) {
                groups.add(group.substring(1));
            } else if (group.startsWith("!")) {
                groups.remove(group.substring(1));
            }
        }
        groups.removeIf(group -> !group.matches("[\\w-]++") || group.matches("all|localhost"));
        return new TreeSet<>(groups);
    }

    private Reading read(Inventory inventory, String place) {
        List<String> ownKinds = given.kinds().stream()
                .filter(kind -> !inventory.groups().contains(kind) && !inventory.has(kind))
                .toList();
        HostVariables variables = new HostVariables(folder, inventory, place);
        Reading reading = new Reading(new ArrayList<>(), new ArrayList<>());
        List<List<String>> starts = starts();
        for (String host : inventory.hosts()) {
            for (String kind : ownKinds.isEmpty() ? List.of("") : ownKinds) {
                Map<String, JsonNode> values =
                        given.of(Stream.concat(inventory.groupsOf(host).stream(), Stream.of(host, kind))
                                .toList());
                // Ansible sets it itself, and a path on the user's host would lead out of the folder.
                values.remove("ansible_config_file");
                Map<String, HostFiles> runs = new LinkedHashMap<>();
                for (List<String> start : starts) {
                    HostFiles files = new HostFiles(folder);
                    start.forEach(new HostRun(folder, variables, host, values, files)::playbook);
                    runs.put(String.join(",", start), files);
                }
                Use use = inventory.isAssumed() || !kind.isEmpty() ? Use.INSTALLED : Use.ON_HOST;
                String name = kind.isEmpty() ? host : host + "-" + kind;
                together(runs, reading.remarks)
                        .forEach(text -> reading.texts.add(
                                new AgentText(text.file(), text.path(), name, use, text.lines(), text.unset())));
            }
        }
        return reading;
    }

    /** Nothing tells which playbooks are run, or in which order. So the user has to choose if two of them disagree about an agent's file. */
    private List<AgentText> together(Map<String, HostFiles> runs, List<Runnable> later) {
        Map<String, List<AgentText>> byPath = new TreeMap<>();
        Map<String, String> writers = new HashMap<>();
        runs.forEach((playbook, files) -> files.installed().stream()
                .collect(Collectors.groupingBy(AgentText::path))
                .forEach((path, own) -> {
                    List<AgentText> other = byPath.putIfAbsent(path, own);
                    String first = writers.computeIfAbsent(path, any -> playbook);
                    if (other != null
                            && (hasAgents(own) || hasAgents(other))
                            && !shown(own).equals(shown(other))) {
                        later.add(() -> Stream.of(first, playbook).forEach(one -> choose(PLAYBOOK, one)));
                    }
                }));
        List<AgentText> texts = byPath.values().stream().flatMap(List::stream).toList();
        runs.forEach((playbook, files) -> {
            writers.forEach((path, first) -> {
                List<AgentText> own = byPath.getOrDefault(path, List.of());
                if (!first.equals(playbook) && files.editsOneOf(own) && hasAgents(own)) {
                    later.add(() -> Stream.of(first, first + "," + playbook).forEach(one -> choose(PLAYBOOK, one)));
                }
            });
            later.add(() -> files.tell(remarks, texts));
        });
        return texts;
    }

    private static List<String> shown(List<AgentText> texts) {
        return texts.stream().map(text -> MissingValue.shown(text.text())).toList();
    }
}
