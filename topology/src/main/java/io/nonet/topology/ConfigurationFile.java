package io.nonet.topology;

import io.nonet.support.internal.Utf8;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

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
     * @throws TopologyException if the file is empty or not text, or a role does not run the agent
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
    }

    /** A file for the nodes of these roles; without any, for every node that runs the agent. */
    public static ConfigurationFile of(Agent agent, String name, String text, Role... roles) {
        List<Role> all = Arrays.stream(Role.values()).filter(agent::runsOn).toList();
        return new ConfigurationFile(agent, Set.copyOf(roles.length == 0 ? all : Arrays.asList(roles)), name, text);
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
