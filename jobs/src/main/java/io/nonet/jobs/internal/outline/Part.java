package io.nonet.jobs.internal.outline;

import java.util.ArrayList;
import java.util.List;

/**
 * A block or an attribute in the outline of a job file, with its line. Its children are added while the file is read. Gets its parts while
 * the file is read.
 *
 * @param literal the label of a block, or the text of an attribute; empty if it has none, or computes it
 * @param isMany whether any number of blocks may come of it: it is {@code dynamic}, or an attribute
 */
record Part(String name, String literal, int line, boolean isMany, List<Part> parts) {
    Part(String name, String literal, int line, boolean isMany) {
        this(name, literal, line, isMany, new ArrayList<>());
    }

    List<Part> named(String wanted) {
        return parts.stream().filter(part -> part.name.equals(wanted)).toList();
    }
}
