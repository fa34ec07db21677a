package io.nonet.jobs.internal.model;

/**
 * The location of a block of a job: its place in the job's JSON, and its file and line.
 *
 * @param pointer its place in the job's JSON, such as {@code /TaskGroups/0/Tasks/1}
 * @param file the name of the job's file; empty if the job has none
 * @param line where the block begins, or else the block around it; 0 if that is not known
 */
public record Origin(String pointer, String file, int line) {

    /** How the name of a job of Nonet's own begins. The user has no such file, so its blocks have no lines. */
    public static final String NONETS_OWN = "Nonet's own job ";

    /** A message about the block, after its line if that is known. */
    public String locate(String message) {
        return line == 0 ? message : "line " + line + ": " + message;
    }

    /** Whether it is inside another block. */
    public boolean isIn(Origin outer) {
        return pointer.startsWith(outer.pointer + "/");
    }
}
