package io.nonet.histories.internal.history;

import static java.util.Objects.requireNonNull;

/**
 * A defect in a recorded history of client calls, with its line in the file.
 *
 * @param line counted from 1
 * @param words what was expected and what was found
 */
public record Problem(int line, String words) {
    public Problem {
        requireNonNull(words, "words");
    }

    @Override
    public String toString() {
        return "line " + line + ": " + words;
    }
}
