package io.nonet.pipeline.internal.fix;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.junit.internal.FailureWords;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The user's job files on disk as they were when {@code nonet try --fix} began. It makes the diff to the fixed texts, and writes them. */
public final class FixedFiles {
    private final List<JobFile> files;
    private final Map<Integer, OriginalFile> originals = new HashMap<>();
    private final Map<Integer, String> refusals = new HashMap<>();

    /**
     * Remembers what they are like.
     *
     * @throws JobFileException if one is to be written, and is read-only
     */
    public FixedFiles(List<JobFile> files, boolean areWritten) {
        this.files = List.copyOf(files);
        for (int i = 0; i < files.size(); i++) {
            try {
                originals.put(i, OriginalFile.of(files.get(i)));
            } catch (NotEditableException e) {
                refusals.put(i, FailureWords.reason(e));
            }
        }
        if (areWritten) {
            originals.values().forEach(OriginalFile::requireWritable);
        }
    }

    /** Why files cannot be changed, by their numbers. */
    public Map<Integer, String> refusals() {
        return Map.copyOf(refusals);
    }

    /**
     * What turns the files into their copies.
     *
     * @param folder where to apply it
     * @param files those that differ, without symbolic links
     */
    public record Diff(Supplier<byte[]> bytes, Path folder, List<Path> files) {}

    /** The diff for a user whose working directory, without symbolic links, is here. */
    public Diff diff(List<JobFile> copies, Path here) {
        List<Path> paths = changed(copies).mapToObj(i -> original(i).path()).toList();
        GitDiff diff = new GitDiff(here, paths);
        changed(copies)
                .forEach(i -> diff.add(
                        original(i).path(),
                        original(i).encode(files.get(i).hcl()),
                        original(i).encode(copies.get(i).hcl())));
        return new Diff(diff::bytes, diff.folder(), paths);
    }

    /** Gives the files the texts of their copies. Returns why not all were written. */
    public Optional<String> write(List<JobFile> copies) {
        StringBuilder done = new StringBuilder();
        try {
            // The changes were tried together.
            changed(copies).forEach(i -> original(i).requireUnchanged());
            changed(copies).forEach(i -> {
                original(i).replace(copies.get(i).hcl());
                done.append("\nAlready written: ").append(original(i).path());
            });
            return Optional.empty();
        } catch (JobFileException | WrongFileException e) {
            return Optional.of(FailureWords.reason(e) + done);
        }
    }

    private IntStream changed(List<JobFile> copies) {
        return IntStream.range(0, files.size())
                .filter(i -> !files.get(i).hcl().equals(copies.get(i).hcl()));
    }

    private OriginalFile original(int number) {
        return requireNonNull(originals.get(number));
    }
}
