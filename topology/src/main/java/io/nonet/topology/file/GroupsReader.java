package io.nonet.topology.file;

import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.internal.YamlReader;
import io.nonet.topology.file.internal.YamlReader.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Reads the key {@code groups} of a topology file. */
final class GroupsReader {
    private static final int MOST_GROUPS = 60;

    private final YamlReader yaml;
    /** By their key, such as {@code groups.edge}. */
    private final Map<String, NodeGroup> groups = new LinkedHashMap<>();

    GroupsReader(YamlReader yaml) {
        this.yaml = yaml;
    }

    Value reader() {
        Value entries = yaml.entries(
                "a name for each group, such as workers: {count: 3, runs: [nomad-client]}", name -> (key, value) -> {
                    NodeGroup group = NodeGroup.named(name);
                    yaml.mapping(keys(group)).read(key, value);
                    // Whether its keys fit together.
                    var _ = group.nodes();
                    groups.put(key, group);
                    if (groups.size() > MOST_GROUPS) {
                        throw new TopologyException(key, "at most " + MOST_GROUPS + " groups", "more");
                    }
                });
        return (key, value) -> {
            entries.read(key, value);
            if (groups.isEmpty()) {
                throw new TopologyException(key, "at least one group", "none");
            }
        };
    }

    private Map<String, Value> keys(NodeGroup group) {
        Map<String, Value> keys = new LinkedHashMap<>();
        keys.put("count", yaml.number(group::count));
        keys.put("names", (key, value) -> {
            List<String> names = new ArrayList<>();
            texts(names::add).read(key, value);
            group.names(names);
        });
        keys.put("runs", (key, value) -> {
            List<String> components = new ArrayList<>();
            texts(components::add).read(key, value);
            group.runs(components);
        });
        keys.put("datacenter", yaml.text(group::datacenter));
        keys.put("class", yaml.text(group::nodeClass));
        keys.put("pool", yaml.text(group::pool));
        keys.put("meta", yaml.entries("a mapping of keys to texts", key -> yaml.text(text -> group.meta(key, text))));
        keys.put("drivers", yaml.drivers(drivers -> group.drivers(drivers.toArray(Driver[]::new))));
        keys.put(
                "host-volumes",
                yaml.entries("a path for each volume, such as {data: /srv/data}", name -> volume(group, name)));
        keys.put("host-networks", texts(group::hostNetwork));
        keys.put("cpu", yaml.number(group::cpu));
        keys.put("memory", yaml.number(group::memory));
        keys.put("privileged", yaml.truth(group::privileged));
        keys.put("capabilities", texts(group::capability));
        return keys;
    }

    private Value texts(Consumer<String> each) {
        return yaml.oneOrList(yaml.text(each), yaml.text(each));
    }

    /** A path, or a mapping with {@code path} and {@code read-only}. */
    private Value volume(NodeGroup group, String name) {
        return (key, value) -> {
            StringBuilder path = new StringBuilder();
            AtomicBoolean readOnly = new AtomicBoolean();
            Map<String, Value> keys = new LinkedHashMap<>();
            keys.put("path", yaml.textOrNothing(path::append));
            keys.put("read-only", yaml.truth(readOnly::set));
            yaml.oneOrMapping(yaml.textOrNothing(path::append), yaml.mapping(keys))
                    .read(key, value);
            group.hostVolume(new HostVolume(name, path.toString(), readOnly.get()));
        };
    }

    Collection<NodeGroup> all() {
        return groups.values();
    }

    boolean have(Role role) {
        return lastWith(role).isPresent();
    }

    /** The key to blame for an error about all nodes, or about the number of those with a role; else the error's own. */
    String keyBehind(String rule) {
        for (Role role : Role.values()) {
            if (!groups.isEmpty() && rule.equals(role.label() + "s")) {
                return lastWith(role)
                        .map(key -> yaml.keys().contains(key + ".count") ? key + ".count" : key)
                        .orElse("groups");
            }
        }
        return !groups.isEmpty() && rule.equals("nodes") ? "groups" : rule;
    }

    private Optional<String> lastWith(Role role) {
        return groups.entrySet().stream()
                .filter(group -> group.getValue().nodes().get(0).is(role))
                .map(Map.Entry::getKey)
                .reduce((earlier, later) -> later);
    }
}
