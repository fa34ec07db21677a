package io.nonet.pipeline.internal.repository;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What identifies a job file after it was moved and edited.
 *
 * @param job its job's name; empty if that is computed, or the file is damaged
 * @param lines those with a word, without white space
 */
record JobText(Path path, String job, Set<String> lines) {
    private static final Pattern NAME =
            Pattern.compile("(?m)(?:^[ \\t]*+job[ \\t]++\"?|\"ID\"\\s*+:\\s*+\")([\\w.-]++)[\"\\s{]");

    /** Git's default for renames. */
    private static final double SIMILAR = 0.5;

    static JobText of(Path path, String text) {
        Matcher name = NAME.matcher(text);
        return new JobText(
                path,
                name.find() ? name.group(1) : "",
                text.lines()
                        .filter(line -> line.chars().anyMatch(Character::isLetter))
                        .map(line -> line.replaceAll("\\s", ""))
                        .collect(Collectors.toSet()));
    }

    /** The file's name without its endings. */
    String stem() {
        return JobSearch.withoutEndings(String.valueOf(path.getFileName()));
    }

    boolean hasJobOf(JobText other) {
        return (!job.isEmpty() && job.equals(other.job)) || lines.equals(other.lines);
    }

    boolean resembles(JobText other) {
        return stem().equals(other.stem()) || commonLines(other) >= SIMILAR;
    }

    /** Higher for the file that more likely is this one. */
    double likeness(JobText other) {
        boolean hasSameFolderName = Objects.equals(
                path.resolveSibling("").getFileName(),
                other.path.resolveSibling("").getFileName());
        return commonLines(other)
                + (hasJobOf(other) ? 1 : 0)
                + (stem().equals(other.stem()) ? 0.1 : 0)
                + (hasSameFolderName ? 0.01 : 0);
    }

    private double commonLines(JobText other) {
        return (double) lines.stream().filter(other.lines::contains).count()
                / Math.max(1, Math.max(lines.size(), other.lines.size()));
    }
}
