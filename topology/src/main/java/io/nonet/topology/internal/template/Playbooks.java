package io.nonet.topology.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.internal.AgentText;
import io.nonet.topology.internal.Remarks;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the playbooks and the inventory of a repository, and from them the files that each host gets. */
final class Playbooks {
    /** The user chooses among several inventories by this variable of Ansible's. */
    private static final String CHOICE = "inventory_file";

    private static final String INVENTORY =
            "(?i)(?!(.*/)?(roles|group_vars|host_vars|templates|files)/)(.*/)?(inventor[^/]*/([^/]*/)?[^/]*|[^/]*(hosts|inventory)[^/]*|[^/]*\\.ini|prod(uction)?|staging)";
    private static final Pattern NAMED_GROUP = Pattern.compile(
            "[\"']([\\w-]++)[\"']\\s++(?:not\\s++)?in\\s++group_names|\\bgroups(?:\\[[\"']|\\.)([\\w-]++)(?!\\()");

    private static final Pattern SERVER =
            Pattern.compile("\\bserver\"?[\\s=:]*+(\\{[^{}]{0,500}\\benabled\"?[\\s=:]*+(?!\"?false)|true)");

    private final Folder folder;
    private final GivenValues given;
    private final Remarks remarks;
    private final List<String> playbooks;

    Playbooks(Folder folder, GivenValues given, Remarks remarks) {
        this.folder = folder;
        this.given = given;
        this.remarks = remarks;
        this.playbooks = folder.below("", "(?!(.*/)?roles/).*\\.ya?ml").stream()
                .filter(path -> folder.text(path).contains("hosts:"))
                .filter(path -> folder.yaml(path).isArray()
                        && Values.items(folder.yaml(path)).stream().anyMatch(play -> play.has("hosts")))
                .toList();
    }

    /** The files that may be agents', as the playbooks install them. None if no playbook installs an agent's file. */
    List<AgentText> installed() {
        if (playbooks.isEmpty()) {
            return List.of();
        }
        List<String> inventories = inventories();
        List<List<AgentText>> readings = new ArrayList<>();
        List<String> usable = new ArrayList<>();
        for (String inventory : inventories) {
            List<AgentText> texts = installedWith(Inventory.read(folder, files(inventory)), inventory);
            if (hasAgents(texts)) {
                readings.add(texts);
                usable.add(inventory);
            }
        }
        if (usable.size() > 1) {
            usable.forEach(inventory ->
                    remarks.refuse(Remarks.Obstacle.INVENTORIES, "--like-var " + CHOICE + "=" + inventory));
        }
        if (!readings.isEmpty()) {
            return readings.get(0);
        }
        List<String> withVariables = folder.below("", "(.*/)?group_vars/.*").stream()
                .map(path -> path.substring(0, path.indexOf("group_vars/")))
                .distinct()
                .filter(one -> chosen().map(one::startsWith).orElse(true))
                .filter(one -> playbooks.stream().noneMatch(playbook -> playbook.startsWith(one)))
                .toList();
        Inventory assumed = Inventory.assumed(namedGroups());
        List<AgentText> texts = installedWith(assumed, withVariables.isEmpty() ? "" : withVariables.get(0));
        // Without a server, the missing inventory is what gives hosts their roles.
        if (texts.stream().noneMatch(text -> SERVER.matcher(text.text()).find())) {
            return List.of();
        }
        if (withVariables.size() > 1) {
            withVariables.forEach(
                    one -> remarks.refuse(Remarks.Obstacle.INVENTORIES, "--like-var " + CHOICE + "=" + one));
        }
        if (assumed.hosts().size() > 1) {
            remarks.assume("other machines for each group of the playbooks, since there is no inventory");
        }
        return texts;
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
                        .forEach(hosts -> groups.addAll(List.of(hosts.asText().split("[\\s,:!&]+|\\[.*]", -1))));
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
        groups.removeIf(group -> !group.matches("[\\w-]++") || group.matches("all|localhost"));
        return new TreeSet<>(groups);
    }

    private List<AgentText> installedWith(Inventory inventory, String place) {
        List<String> ownKinds = given.kinds().stream()
                .filter(kind ->
                        !inventory.groups().contains(kind) && !inventory.hosts().contains(kind))
                .toList();
        HostVariables variables = new HostVariables(folder, inventory, Folder.of(place));
        List<AgentText> texts = new ArrayList<>();
        for (String host : inventory.hosts()) {
            for (String kind : ownKinds.isEmpty() ? List.of("") : ownKinds) {
                Map<String, JsonNode> values =
                        given.of(Stream.concat(inventory.groupsOf(host).stream(), Stream.of(host, kind))
                                .toList());
                HostRun run = new HostRun(folder, variables, host, values);
                playbooks.forEach(run::playbook);
                texts.addAll(run.installed(
                        kind.isEmpty() ? host : host + "-" + kind,
                        inventory.isAssumed() || !kind.isEmpty() ? AgentText.Use.INSTALLED : AgentText.Use.ON_HOST));
            }
        }
        return texts;
    }
}
