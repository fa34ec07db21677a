package io.nonet.cli.internal.trial;

import io.nonet.pipeline.internal.read.JobPaths;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.support.internal.NearestWord;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The arguments of {@code nonet try}: either files and folders, or the names of jobs in {@code nonet.yaml}. */
record JobArguments(Path folder, List<String> words) {
    boolean areJobsOf(JobsFile file) {
        return names(file).containsAll(words);
    }

    boolean areFiles() {
        return !words.isEmpty() && words.stream().allMatch(this::isFile);
    }

    private boolean isFile(String word) {
        try {
            return word.equals(JobPaths.INPUT.toString()) || Files.exists(folder.resolve(word));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** What is wrong with arguments that are not all jobs of this file; empty if they are files. */
    Optional<String> problem(JobsFile file) {
        List<String> names = names(file);
        return words.stream()
                .filter(word -> !isFile(word))
                .min(Comparator.comparing(names::contains))
                .map(word -> names.contains(word)
                        ? "expected either files or the names of jobs, found the job " + word + " among files"
                        : "there is no file '" + word + "', and " + file.name() + " has no such job"
                                + NearestWord.to(word, names)
                                        .map(meant -> "; did you mean " + meant + "?")
                                        .orElse(""));
    }

    /** The first job that has one of these files. */
    Optional<String> jobOfAFile(JobsFile file) {
        List<Path> paths =
                words.stream().map(word -> folder.resolve(word).normalize()).toList();
        return file.jobs().stream()
                .filter(job -> !Collections.disjoint(job.files(), paths))
                .map(JobEntry::name)
                .findFirst();
    }

    private static List<String> names(JobsFile file) {
        return file.jobs().stream().map(JobEntry::name).toList();
    }
}
