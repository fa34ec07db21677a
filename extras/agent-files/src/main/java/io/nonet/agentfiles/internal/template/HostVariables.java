package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nonet.topology.settings.internal.MissingValue;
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

    /** Ansible sets these itself, so it is wrong to ask the user for them. */
    private static final Pattern OF_ANSIBLE =
            Pattern.compile("hostvars|omit|vars|ansible_facts|role_names|template_\\w++"
                    + "|ansible_(config_file|forks|loop|index_var|loop_var|search_path|inventory_sources|playbook_python|collection_name"
                    + "|(play_|dependent_|parent_)?role_(names|paths)|play_name)");

    final Inventory inventory;
    private final Folder folder;
    /** The file or the folder of the inventory. */
    private final String source;

    private final String besideInventory;
    private final JsonNode groups;
    private final Map<String, List<JsonNode>> known = new HashMap<>();
    private final Map<String, Roles> roles = new HashMap<>();

    HostVariables(Folder folder, Inventory inventory, String source) {
        this.source = source;
        this.folder = folder;
        this.inventory = inventory;
        this.besideInventory = Folder.of(source);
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
            places.forEach(place -> layers.addAll(YamlVariables.read(folder, place + "group_vars/", "all")));
            for (String place : places) {
                own.stream()
                        .skip(1)
                        .forEach(group -> layers.addAll(YamlVariables.read(folder, place + "group_vars/", group)));
            }
            layers.add(inventory.ofHost(host));
            places.forEach(place -> layers.addAll(YamlVariables.read(folder, place + "host_vars/", host)));
            return layers;
        });
    }

    /** The value in the last layer that has it, or else one that Ansible sets itself. */
    Optional<JsonNode> find(String name, List<JsonNode> layers, String host, String playbook, Scope scope) {
        for (int i = layers.size() - 1; i >= 0; i--) {
            if (layers.get(i).has(name)) {
                noteDefault(name, layers.get(i).get(name));
                return Optional.of(Template.filled(layers.get(i).get(name), scope));
            }
        }
        if (name.startsWith("vars.")) {
            return scope.find(name.substring("vars.".length()));
        }
        if (name.startsWith("hostvars.")) {
            return ofOtherHost(name.substring("hostvars.".length()), playbook, scope);
        }
        Optional<JsonNode> own = builtIn(name, host, playbook);
        if (own.isEmpty() || name.matches("inventory_hostname(_short)?|group_names")) {
            noteDefault(name, own.orElseGet(MissingNode::getInstance));
        }
        return own;
    }

    /** A real inventory leaves nothing open. */
    private void noteDefault(String name, JsonNode value) {
        if (inventory.isAssumed()) {
            folder.defaults.putIfAbsent(name, value);
        }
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
                    case "ansible_check_mode", "ansible_diff_mode" -> Values.truth(false);
                    case "ansible_limit" -> null;
                    case "ansible_verbosity" -> Values.number(0);
                    case "ansible_run_tags" -> new Values.Sequence(List.of(Values.text("all")));
                    case "ansible_skip_tags" -> new Values.Sequence(List.of());
                    case "inventory_file" -> folder.has(source) ? Values.text("/" + source) : ofAnsible(name);
                    case "ansible_config_file" -> configuration(playbook).orElseGet(() -> ofAnsible(name));
                    // A machine is usually called as in the inventory.
                    case "ansible_hostname", "ansible_facts.hostname" ->
                        Values.text(hasName ? shortName(host) : MissingValue.of(name));
                    default -> {
                        if (OF_ANSIBLE.matcher(name).matches()) {
                            yield ofAnsible(name);
                        }
                        yield fact.equals(name)
                                ? null
                                : Values.text(FACTS.getOrDefault(fact, MissingValue.doubtful(name)));
                    }
                });
    }

    private static JsonNode ofAnsible(String name) {
        return Values.beyond("Ansible's own variable " + name, Values.text(MissingValue.of(name)));
    }

    /** Ansible reads the one in the folder in which it is started, which is usually the playbook's or lies above it. */
    private Optional<JsonNode> configuration(String playbook) {
        return folder.find("ansible.cfg", Folder.above(playbook).stream()).map(path -> Values.text("/" + path));
    }

    /** The hosts of a play, if its pattern has only names of groups and hosts. */
    JsonNode hostsOf(String pattern) {
        if (!pattern.matches("[\\w.,:\\s-]++")) {
            return Values.beyond("the hosts of a play with this pattern");
        }
        return Values.list(Stream.of(pattern.split("[,:\\s]+", -1))
                .flatMap(name -> inventory.has(name) && !groups.has(name)
                        ? Stream.of(Values.text(name))
                        : Values.items(groups.path(name)).stream())
                .distinct()
                .toList());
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
}
