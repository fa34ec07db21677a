package io.nonet.topology.settings.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** Reads and checks the user's own configuration files for agents. */
public final class ConfigurationFiles {
    private ConfigurationFiles() {}

    /**
     * Like {@link ConfigurationFile#of}, but also checks the keys.
     *
     * @throws TopologyException as {@link #requireUsable} does
     */
    public static ConfigurationFile of(Agent agent, String name, String text, Role... roles) {
        ConfigurationFile file = ConfigurationFile.of(agent, name, text, roles);
        requireUsable(file);
        return file;
    }

    /**
     * Checks that the agents can be given this file.
     *
     * @throws TopologyException if the file sets a key that Nonet sets for each node, such as a port; the message lists such keys with their lines
     */
    public static void requireUsable(ConfigurationFile file) {
        SettingTable.requireNoneRefused(file.agent(), file.name(), file.text());
    }

    /** The keys of a file that an agent reads only when it starts, such as {@code client.meta}; by Consul 1.14 and Nomad 1.6. */
    public static List<String> keysThatNeedRestart(ConfigurationFile file) {
        return ReloadedKeys.others(file.agent(), file.name(), file.text());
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
}
