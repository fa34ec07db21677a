package io.nonet.topology.profiles.internal;

import io.nonet.topology.Role;
import java.util.Locale;

/** The words of notes that both the reader of agents' files and its summary know. */
public final class LikeNotes {
    public static final String FOREIGN = "not an agent's configuration";

    private LikeNotes() {}

    /** The key of a note that holds only while so many nodes have the role. */
    public static String countKey(Role role, int count) {
        return role.label() + "=" + count;
    }

    /** The name as a DNS label, which the certificates need. Clients keep their own datacenter. */
    public static String label(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-").replaceAll("^-+|-+$", "");
    }
}
