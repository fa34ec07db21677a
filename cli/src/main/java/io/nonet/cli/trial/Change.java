package io.nonet.cli.trial;

import io.nonet.observe.Observation.JobTried.Advice;
import java.util.Set;

/**
 * A piece of advice for one file.
 *
 * @param file its number among the trial's files, from 0
 * @param disturbances the labels of those that led to it
 */
record Change(int file, Advice advice, Set<String> disturbances) {
    Change {
        disturbances = Set.copyOf(disturbances);
    }

    boolean hasLinesOf(Change other) {
        return file == other.file && advice.lines().equals(other.advice.lines());
    }

    /** Whether the two differ at most in their numbers, so that one would overwrite the other. */
    boolean competesWith(Change other) {
        return file == other.file && withoutNumbers().equals(other.withoutNumbers());
    }

    private String withoutNumbers() {
        return advice.lines().replaceAll("(?<== \"?)\\d+", "");
    }
}
