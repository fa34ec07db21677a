package io.nonet.jobs.internal.model;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Where a block is.
 *
 * @param pointer its place in the job's JSON, such as {@code /TaskGroups/0/Tasks/1}
 * @param file the name of the job's file; empty if the job has none
 * @param line where the block begins, or else the block around it; 0 if that is not known
 */
public record Origin(String pointer, String file, int line) {
    private static final Pattern LOCATED = Pattern.compile("\\bline (\\d{1,9})\\b");

    /** A message about the block, after its line if that is known. */
    public String locate(String message) {
        return line == 0 ? message : "line " + line + ": " + message;
    }

    /** The lines in {@linkplain #locate such} messages. The released types keep the reasons of a refusal only as texts. */
    public static List<Integer> linesIn(String messages) {
        return LOCATED.matcher(messages)
                .results()
                .map(found -> Integer.parseInt(found.group(1)))
                .toList();
    }

    /** Whether it is inside another block. */
    public boolean isIn(Origin outer) {
        return pointer.startsWith(outer.pointer + "/");
    }
}
