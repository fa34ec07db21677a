package io.nonet.topology.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The variables that Ansible has for a host before any play: those of the inventory, of {@code group_vars} and {@code host_vars}, and its own. */
final class HostVariables {
    /** Of the facts, only those are known that all of Nonet's nodes share with a usual server. */
    private static final Map<String, String> FACTS =
            Map.of("os_family", "Debian", "system", "Linux", "service_mgr", "systemd");

    private static final Pattern OF_ANSIBLE =
            Pattern.compile("hostvars|play_hosts|omit|vars|ansible_facts|template_\\w++");

    final Inventory inventory;
    private final Folder folder;
    private final String besideInventory;
    private final JsonNode groups;
    private final Map<String, List<JsonNode>> known = new HashMap<>();
    private final Map<String, Roles> roles = new HashMap<>();

    HostVariables(Folder folder, Inventory inventory, String besideInventory) {
        this.folder = folder;
        this.inventory = inventory;
        this.besideInventory = besideInventory;
        this.groups = inventory.members();
    }

    Roles rolesOf(String playbook) {
        return roles.computeIfAbsent(Folder.of(playbook), any -> new Roles(folder, playbook));
    }

    /** Maps of them as they are written. A later one overrides the earlier ones. */
    List<JsonNode> of(String host, String playbook) {
        return known.computeIfAbsent(host + "\n" + Folder.of(playbook), any -> {
            // An inventory that is not in the repository may be in any folder above the playbook.
            List<String> places = Stream.concat(
                            inventory.isAssumed() ? Folder.above(playbook).stream() : Stream.empty(),
                            Stream.of(besideInventory, Folder.of(playbook)))
                    .toList();
            List<String> own = inventory.groupsOf(host);
            List<JsonNode> layers = new ArrayList<>();
            own.forEach(group -> layers.add(inventory.ofGroup(group)));
            places.forEach(place -> layers.addAll(read(folder, place + "group_vars/", "all")));
            for (String place : places) {
                own.stream().skip(1).forEach(group -> layers.addAll(read(folder, place + "group_vars/", group)));
            }
            layers.add(inventory.ofHost(host));
            places.forEach(place -> layers.addAll(read(folder, place + "host_vars/", host)));
            return layers;
        });
    }

    /** The first of the folder of this name, and the files of this name. Only a role's files come before its folder. */
    static List<JsonNode> read(Folder folder, String place, String name) {
        List<String> within = folder.below(place + name + "/", "([^./]*/)*+[^.]*+(.*\\.(ya?ml|json))?");
        Optional<String> file = Stream.of("", ".yml", ".yaml", ".json")
                .map(ending -> place + name + ending)
                .filter(folder::has)
                .findFirst();
        boolean isFile = file.isPresent() && (within.isEmpty() || !place.endsWith("_vars/"));
        return (isFile ? file.stream() : within.stream()).map(folder::variables).toList();
    }

    /** The value in the last layer that has it, or else one that Ansible sets itself. */
    Optional<JsonNode> find(String name, List<JsonNode> layers, String host, String playbook, Scope scope) {
        for (int i = layers.size() - 1; i >= 0; i--) {
            if (layers.get(i).has(name)) {
                return Optional.of(filled(layers.get(i).get(name), scope));
            }
        }
        return name.startsWith("hostvars.")
                ? ofOtherHost(name.substring("hostvars.".length()), playbook, scope)
                : builtIn(name, host, playbook);
    }

    private Optional<JsonNode> builtIn(String name, String host, String playbook) {
        String fact = name.replaceFirst("^ansible_(facts\\.)?", "");
        boolean hasName = !inventory.isAssumed() && !host.matches("[\\d.]++");
        return Optional.ofNullable(
                switch (name) {
                    case "inventory_hostname" -> Values.text(host);
                    case "inventory_hostname_short" -> Values.text(shortName(host));
                    case "group_names" ->
                        Values.list(inventory.groupsOf(host).stream()
                                .skip(1)
                                .sorted()
                                .map(Values::text)
                                .toList());
                    case "groups" -> groups;
                    case "playbook_dir" -> Values.text("/" + Folder.of(playbook));
                    case "inventory_dir" -> Values.text("/" + besideInventory);
                    case "ansible_host" -> Values.text(inventory.isAssumed() ? MissingValue.of(name) : host);
                    case "ansible_managed" -> Values.text("Ansible managed");
                    case "ansible_check_mode" -> Values.truth(false);
                    // A machine is usually called as in the inventory.
                    case "ansible_hostname", "ansible_facts.hostname" ->
                        Values.text(hasName ? shortName(host) : MissingValue.of(name));
                    default -> {
                        if (OF_ANSIBLE.matcher(name).matches()) {
                            yield Values.text(MissingValue.of(name));
                        }
                        yield fact.equals(name)
                                ? null
                                : Values.text(FACTS.getOrDefault(fact, MissingValue.doubtful(name)));
                    }
                });
    }

    private static String shortName(String host) {
        return host.matches("[\\d.]++") ? host : host.replaceFirst("\\..*", "");
    }

    /** @param rest the name of a host, which may have dots, and that of a variable */
    private Optional<JsonNode> ofOtherHost(String rest, String playbook, Scope scope) {
        String host = rest.substring(0, Math.max(0, rest.lastIndexOf('.')));
        String name = rest.substring(rest.lastIndexOf('.') + 1);
        if (!inventory.has(host) || folder.isSetByTask(name)) {
            return Optional.empty();
        }
        return scope.reading((other, inner) -> find(other, of(host, playbook), host, playbook, inner))
                .find(name)
                .filter(value -> !MissingValue.mayBeUndefined(Values.print(value)));
    }

    /** A value is a template, too. */
    static JsonNode filled(JsonNode value, Scope scope) {
        if (value.isArray()) {
            return Values.list(Values.items(value).stream()
                    .map(item -> filled(item, scope))
                    .toList());
        }
        if (value.isObject()) {
            ObjectNode map = Values.map();
            value.properties().forEach(entry -> map.set(entry.getKey(), filled(entry.getValue(), scope)));
            return map;
        }
        if (!scope.allows(1)) {
            return Values.unknown();
        }
        return value.isTextual() && value.asText().contains("{")
                ? Template.value(value.asText(), Language.ANSIBLE, scope)
                : value;
    }
}
