package io.nonet.pipeline.internal.repository;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.pipeline.internal.repository.JobsReader.Block;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The jobs that a {@code nonet.yaml} describes.
 *
 * @param path absolute
 * @param name for messages
 * @param keys those that it was read with
 * @param jobs in their order
 * @param defaults a job without a name and without files
 */
public record JobsFile(
        Path path,
        String name,
        List<Key> keys,
        List<JobEntry> jobs,
        JobEntry defaults,
        List<Exclusion> exclusions,
        List<EmptyPattern> emptyPatterns) {
    public static final int MOST_JOBS = 2000;

    /** A pattern of {@code each} that matches no job file, with the name and the line of its entry. */
    public record EmptyPattern(String text, String entry, int line) {}

    public JobsFile {
        keys = List.copyOf(keys);
        jobs = List.copyOf(jobs);
        exclusions = List.copyOf(exclusions);
        emptyPatterns = List.copyOf(emptyPatterns);
    }

    /**
     * Reads a file. It does not look at the keys of its topology.
     *
     * @throws WrongFileException for the first error, with its line
     */
    public static JobsFile read(Path path, String name, List<Key> keys) {
        String text = InputFile.text(path);
        try {
            // Git knows no other name of its folder.
            Path real = path.resolveSibling("").toRealPath().resolve(String.valueOf(path.getFileName()));
            JobEntry none = new JobEntry("", 1, List.of(), Optional.empty(), List.of(), List.of(), Settings.NONE);
            JobsFile file = new JobsFile(real, name, keys, List.of(), none, List.of(), List.of()).withText(text);
            file.refuseEmptyPatternsUnless(file::mayHaveLostItsFiles);
            return file;
        } catch (IOException e) {
            throw new WrongFileException("Cannot read " + name + ": " + FileErrors.reason(e), e);
        }
    }

    /** Returns the folder from which its paths start. */
    public Path folder() {
        return requireNonNull(path.getParent());
    }

    /** Returns this file as it would be with this text. */
    JobsFile withText(String text) {
        JobsReader read = new JobsReader(name, text, folder(), keys);
        Set<Path> taken =
                read.jobs.stream().flatMap(job -> job.files.stream()).collect(Collectors.toCollection(HashSet::new));
        Set<String> names = read.jobs.stream()
                .filter(job -> job.each.isEmpty())
                .map(job -> job.name)
                .collect(Collectors.toCollection(HashSet::new));
        List<JobEntry> all = new ArrayList<>();
        List<EmptyPattern> empty = new ArrayList<>();
        for (Block job : read.jobs) {
            if (job.each.isEmpty()) {
                all.add(entry(job.name, job.files.stream().distinct().toList(), read.defaults, job));
            }
            for (Path file : found(job, empty::add)) {
                if (read.exclusions.stream().noneMatch(excluded -> excluded.has(file)) && taken.add(file)) {
                    String relative = folder().relativize(file).toString();
                    String shorter = JobSearch.withoutEndings(relative);
                    all.add(entry(names.add(shorter) ? shorter : "./" + relative, List.of(file), read.defaults, job));
                }
            }
            if (all.size() > MOST_JOBS) {
                throw wrong(job.line, "jobs: expected at most " + MOST_JOBS + ", found more");
            }
        }
        return new JobsFile(
                path, name, keys, all, entry("", List.of(), read.defaults, new Block("", 1)), read.exclusions, empty);
    }

    boolean excludes(Path file) {
        return exclusions.stream().anyMatch(excluded -> excluded.has(file));
    }

    /** A path from its folder. */
    String shown(Path file) {
        return folder().relativize(file).toString();
    }

    Set<Path> jobFiles() {
        return jobs.stream()
                .flatMap(job -> job.files().stream())
                .flatMap(file -> namesOf(file).stream())
                .collect(Collectors.toSet());
    }

    /** The job files in and below its folder that it neither has in a job nor excludes. */
    public List<Path> unlisted() {
        Set<Path> listed = jobFiles();
        return JobSearch.below(folder()).stream()
                .filter(file -> !listed.contains(file) && !excludes(file))
                .toList();
    }

    private List<Path> found(Block job, Consumer<EmptyPattern> empty) {
        List<Path> files = new ArrayList<>();
        for (String pattern : job.each) {
            List<Path> some = new FilePattern(folder(), pattern).jobFiles();
            if (some.isEmpty()) {
                empty.accept(new EmptyPattern(pattern, job.name, job.line));
            }
            files.addAll(some);
        }
        return files;
    }

    void refuseEmptyPatternsUnless(Predicate<String> isExcused) {
        for (EmptyPattern pattern : emptyPatterns) {
            if (!isExcused.test(pattern.text)) {
                throw wrong(
                        pattern.line,
                        "jobs." + pattern.entry + ".each: expected job files at " + pattern.text + ", found none");
            }
        }
    }

    private boolean mayHaveLostItsFiles(String pattern) {
        RemovedFiles removed = new RemovedFiles(folder());
        // Without the history, the pattern's folder must do as a sign that it is no typing error.
        FilePattern files = new FilePattern(folder(), pattern);
        return removed.include(files) || (removed.mayBeIncomplete() && Files.isDirectory(files.start));
    }

    private static JobEntry entry(String name, List<Path> files, Block defaults, Block job) {
        return new JobEntry(
                        name,
                        job.line,
                        files,
                        job.render.or(() -> defaults.render).filter(command -> !command.isBlank()),
                        Stream.concat(defaults.reads.stream(), job.reads.stream())
                                .toList(),
                        Stream.concat(job.accepted.stream(), defaults.accepted.stream())
                                .toList(),
                        Settings.NONE)
                .with(defaults.settings)
                .with(job.settings);
    }

    /** The error for one of its lines. */
    public WrongFileException wrong(int line, String problem) {
        return new WrongFileException(name + ":" + line + ": " + problem);
    }

    /** A path, and where its links lead. */
    static List<Path> namesOf(Path path) {
        Path plain = path.toAbsolutePath().normalize();
        try {
            boolean dangles = Files.isSymbolicLink(plain) && !Files.exists(plain);
            return List.of(
                    plain,
                    dangles
                            ? plain.resolveSibling(Files.readSymbolicLink(plain))
                                    .normalize()
                            : path.toRealPath());
        } catch (IOException e) {
            // It was removed, or is a word that names no file.
            return List.of(plain);
        }
    }
}
