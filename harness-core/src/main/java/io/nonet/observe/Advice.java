package io.nonet.observe;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;

/**
 * A proposed change of a job file.
 *
 * @param stanza the setting to change, such as {@code shutdown_delay}
 * @param why it helps
 * @param lines the lines to add, inside the block that they belong to
 * @param location of the block to change; empty if that is not known
 * @param edit the change as data; empty in runs of earlier releases
 */
public record Advice(String stanza, String why, String lines, Optional<Location> location, Optional<Edit> edit) {
    public Advice {
        requireNonNull(location, "location");
        requireNonNull(edit, "edit");
    }

    /** The name of the group that it changes; empty if it changes the job's own blocks, or that is not known. */
    public Optional<String> group() {
        return edit.flatMap(Edit::group);
    }

    /**
     * What a piece of advice does.
     *
     * @param kind such as {@code second-instance}; any release may add some
     * @param group empty for a change outside the groups
     * @param lines those of the advice without the block of that group
     * @param targets the names of the tasks or services that get the value; an empty name stands for the group
     * @param value its delay or limit, if that depends on what was seen. A larger one covers a smaller one
     */
    public record Edit(String kind, Optional<String> group, String lines, List<String> targets, Optional<Long> value) {
        public Edit {
            requireNonNull(kind, "kind");
            requireNonNull(group, "group");
            requireNonNull(lines, "lines");
            targets = List.copyOf(targets);
            requireNonNull(value, "value");
        }
    }
}
