package io.nonet.topology;

import io.nonet.topology.internal.SettingTable;
import io.nonet.topology.internal.Utf8;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Your own configuration file for Consul or Nomad agents. They read it after Nonet's files, so its values win.
 *
 * @param agent whose configuration it is
 * @param roles the nodes that get it
 * @param name the file's name, perhaps with a path, for messages; ends with {@code .hcl} or {@code .json}
 * @param text the whole file; may hold secrets, so nothing prints it
 */
public record ConfigurationFile(Agent agent, Set<Role> roles, String name, String text) {
    /**
     * @throws TopologyException if the file is empty or not text, a role does not run the agent, or the file sets a key that Nonet sets
     *     for each node, such as ports and certificates; the message has all such keys with their lines
     */
    public ConfigurationFile {
        if (!name.matches("(?s).*\\.(hcl|json)")) {
            throw new TopologyException(
                    "the " + agent.label() + " configuration",
                    "a file name that ends with .hcl or .json, because agents ignore other files",
                    name);
        }
        if (text.isBlank()) {
            throw new TopologyException(name, "at least one key", "an empty file");
        }
        if (text.indexOf('\0') >= 0) {
            throw new TopologyException(name, "text in UTF-8", "a character U+0000, as in UTF-16");
        }
        if (text.startsWith(Utf8.BYTE_ORDER_MARK)) {
            throw new TopologyException(name, "UTF-8 without BOM", "a byte order mark")
                    .saying(Utf8.MARK_REFUSED.formatted(agent.title()));
        }
        roles = Collections.unmodifiableSet(EnumSet.copyOf(roles));
        for (Role role : roles) {
            if (!agent.runsOn(role)) {
                throw new TopologyException(name, "a role that runs " + agent.label(), role.label());
            }
        }
        SettingTable.requireNoneRefused(agent, name, text);
    }

    /** A file for the nodes of these roles; without any, for every node that runs the agent. */
    public static ConfigurationFile of(Agent agent, String name, String text, Role... roles) {
        List<Role> all = Arrays.stream(Role.values()).filter(agent::runsOn).toList();
        return new ConfigurationFile(agent, Set.copyOf(roles.length == 0 ? all : Arrays.asList(roles)), name, text);
    }

    /**
     * Reads a configuration file that a command line or a topology file refers to.
     *
     * @param named {@code FILE}, or {@code ROLE=FILE} for the nodes of one role
     * @param files gives the text of a file
     * @throws TopologyException if there is no such role, or the file is invalid
     */
    public static ConfigurationFile read(Agent agent, String named, UnaryOperator<String> files) {
        String[] parts = named.split("=", 2);
        // A path may contain an equals sign, too.
        if (parts.length == 1 || !parts[0].matches("[A-Za-z_-]+")) {
            return of(agent, named, files.apply(named));
        }
        for (Role role : Role.values()) {
            if (role.label().equals(parts[0])) {
                return of(agent, parts[1], files.apply(parts[1]), role);
            }
        }
        List<String> known = Arrays.stream(Role.values())
                .filter(agent::runsOn)
                .map(Role::label)
                .toList();
        throw new TopologyException("the role in " + named, "one of " + String.join(", ", known), parts[0]);
    }

    /** The keys of this file that an agent reads only when it starts, such as {@code client.meta}; by Consul 1.14 and Nomad 1.6. */
    public List<String> keysThatNeedRestart() {
        return ReloadedKeys.others(agent, name, text);
    }

    /** Returns its name without the folder, in characters that are safe in any path and command. */
    public String plainName() {
        return name.replaceFirst("(?s).*[/\\\\]", "").replaceAll("[^A-Za-z0-9._-]", "-");
    }

    /** Everything but the text, which may be a secret. */
    @Override
    public String toString() {
        return "ConfigurationFile[agent=" + agent + ", roles=" + roles + ", name=" + name + "]";
    }
}
