package io.nonet.topology.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.internal.Hole;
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

    final Inventory inventory;
    private final Folder folder;
    private final String besideInventory;
    private final JsonNode groups;
    private final Map<String, JsonNode> known = new HashMap<>();

    HostVariables(Folder folder, Inventory inventory, String besideInventory) {
        this.folder = folder;
        this.inventory = inventory;
        this.besideInventory = besideInventory;
        this.groups = inventory.members();
    }

    /** A map of them as they are written, in which the more specific ones have replaced the others. */
    JsonNode of(String host, String playbook) {
        return known.computeIfAbsent(host + "\n" + Folder.of(playbook), any -> {
            List<String> places = new ArrayList<>(Folder.above(playbook));
            places.add(besideInventory);
            List<JsonNode> layers = new ArrayList<>();
            inventory.groupsOf(host).forEach(group -> layers.add(inventory.ofGroup(group)));
            inventory.groupsOf(host).forEach(group -> layers.addAll(files(places, "group_vars/", group)));
            layers.add(inventory.ofHost(host));
            layers.addAll(files(places, "host_vars/", host));
            return merged(layers);
        });
    }

    /** @param places the first one wins */
    private List<JsonNode> files(List<String> places, String part, String name) {
        List<JsonNode> files = new ArrayList<>();
        places.forEach(place -> files.addAll(0, read(folder, place + part, name)));
        return files;
    }

    /** The file of this name, or all in the folder of this name. */
    static List<JsonNode> read(Folder folder, String place, String name) {
        return folder.below(place, Pattern.quote(name) + "(/[^.]*)?(\\.ya?ml|\\.json)?").stream()
                .map(folder::yaml)
                .toList();
    }

    static ObjectNode merged(List<JsonNode> layers) {
        ObjectNode all = Values.map();
        layers.forEach(layer -> layer.properties().forEach(entry -> all.set(entry.getKey(), entry.getValue())));
        return all;
    }

    /** One that Ansible sets itself. */
    Optional<JsonNode> builtIn(String name, String host, String playbook, Scope scope) {
        if (name.startsWith("hostvars.")) {
            return ofOtherHost(name.substring("hostvars.".length()), playbook, scope);
        }
        String fact = name.replaceFirst("^ansible_(facts\\.)?", "");
        if (name.matches("inventory_hostname|ansible_(facts\\.)?(hostname|nodename|fqdn)")) {
            return Optional.of(Values.text(fact.equals("hostname") ? shortName(host) : host));
        }
        return Optional.ofNullable(
                switch (name) {
                    case "inventory_hostname_short" -> Values.text(shortName(host));
                    case "group_names" ->
                        Values.list(inventory.groupsOf(host).stream()
                                .skip(1)
                                .map(Values::text)
                                .toList());
                    case "groups" -> groups;
                    case "playbook_dir" -> Values.text("/" + Folder.of(playbook));
                    case "inventory_dir" -> Values.text("/" + besideInventory);
                    case "hostvars", "play_hosts", "omit" -> Values.text(Hole.of(name));
                    default -> fact.equals(name) ? null : Values.text(FACTS.getOrDefault(fact, Hole.of(name)));
                });
    }

    private static String shortName(String host) {
        return host.matches("[\\d.]++") ? host : host.replaceFirst("\\..*", "");
    }

    private Optional<JsonNode> ofOtherHost(String rest, String playbook, Scope scope) {
        return inventory.hosts().stream()
                .filter(host -> rest.startsWith(host + "."))
                .flatMap(host -> Stream.ofNullable(of(host, playbook).get(rest.substring(host.length() + 1))))
                .findFirst()
                .map(value -> filled(value, scope));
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
        return value.isTextual() ? Template.value(value.asText(), Language.JINJA, scope) : value;
    }
}
