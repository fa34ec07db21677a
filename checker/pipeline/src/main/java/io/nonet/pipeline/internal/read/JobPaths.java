package io.nonet.pipeline.internal.read;

import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.junit.internal.FailureWords;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.repository.JobSearch;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the job files that the command line names. */
public final class JobPaths {
    /** More jobs than that, each with its clients, overload a computer before any disturbance does. */
    static final int MOST_JOBS = 30;

    /** For jobs that are only examined, or only started. */
    private static final int MOST_WITHOUT_TRIAL = 2000;

    /** Stands for standard input. */
    public static final Path INPUT = Path.of("-");

    static final String INPUT_NAME = "standard input";

    private JobPaths() {}

    /**
     * The files, each once, and in place of a folder the job files directly in it.
     *
     * @throws JobFileException if a folder has none, or there are too many
     */
    public static List<Path> expand(Path workingDirectory, List<Path> given) {
        return expand(workingDirectory, given, JobSearch::in, MOST_JOBS);
    }

    /** Like {@link #expand(Path, List)}, for jobs that are started and not tried. */
    static List<Path> expandLasting(Path workingDirectory, List<Path> given) {
        return expand(workingDirectory, given, JobSearch::in, MOST_WITHOUT_TRIAL);
    }

    /** Returns the files, and in place of a folder the job files and their templates in all folders below it. */
    public static List<Path> search(Path workingDirectory, List<Path> given) {
        return expand(workingDirectory, given, JobSearch::below, MOST_WITHOUT_TRIAL);
    }

    private static List<Path> expand(
            Path workingDirectory, List<Path> given, Function<Path, List<Path>> inFolder, int most) {
        List<Path> files = given.stream()
                .map(path -> path.equals(INPUT) ? path : workingDirectory.resolve(path))
                .flatMap(path -> !path.equals(INPUT) && Files.isDirectory(path)
                        ? requireSome(path, inFolder.apply(path)).stream()
                        : Stream.of(path))
                .distinct()
                .toList();
        if (files.size() > most) {
            throw new JobFileException("Expected at most " + most + " job files, found " + files.size()
                    + "; name those that belong together");
        }
        return files;
    }

    /** Reads one of the results. */
    static JobFile read(Path workingDirectory, Path file, Frontend frontend) {
        if (!file.equals(INPUT)) {
            return JobFile.read(file);
        }
        return JobFile.read(INPUT_NAME, frontend.input(), workingDirectory);
    }

    /** Reads a file under another name, which all messages then have. */
    public static JobFile read(Path file, String name) {
        try {
            JobFile read = JobFile.read(file);
            return JobSource.of(read).withFiles(name, read.hcl(), read.path(), List.of());
        } catch (JobFileException e) {
            throw new JobFileException(FailureWords.reason(e).replace(file.toString(), name));
        }
    }

    private static List<Path> requireSome(Path folder, List<Path> files) {
        if (files.isEmpty()) {
            throw new JobFileException(
                    folder + ": expected a job file or a folder with some (*.nomad, *.hcl, *.json), found none");
        }
        return files;
    }

    /** The path by which results know a file. */
    public static Path named(Path file) {
        return file.equals(INPUT) ? Path.of(INPUT_NAME) : file;
    }
}
