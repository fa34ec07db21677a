package io.nonet.cli.test;

import io.nonet.cli.command.InputFile.WrongFileException;
import io.nonet.observe.FileErrors;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the job files that the command line names. */
final class JobPaths {
    /** More jobs than that, each with its clients, overload a computer before any disturbance does. */
    private static final int MOST_JOBS = 30;

    /** The beginning of a job in HCL, or in either form of JSON. */
    private static final Pattern JOB = Pattern.compile("(?m)^\\s*job\\s+\\S+\\s*\\{|\"(?:job|TaskGroups)\"\\s*:");

    private JobPaths() {}

    /**
     * The files, each once, and in place of a folder the job files directly in it.
     *
     * @throws JobFileException if a folder has none, or there are too many
     */
    static List<Path> expand(Path workingDirectory, List<Path> given) {
        List<Path> files = given.stream()
                .map(workingDirectory::resolve)
                .flatMap(path -> Files.isDirectory(path) ? inFolder(path).stream() : Stream.of(path))
                .distinct()
                .toList();
        if (files.size() > MOST_JOBS) {
            throw new JobFileException("Expected at most " + MOST_JOBS + " job files, found " + files.size()
                    + "; name those that belong together");
        }
        return files;
    }

    private static List<Path> inFolder(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> files = entries.filter(JobPaths::isJobFile)
                    .map(Path::normalize)
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new JobFileException(
                        folder + ": expected a job file or a folder with some (*.nomad, *.hcl, *.json), found none");
            }
            return files;
        } catch (IOException e) {
            throw new WrongFileException("Cannot read the folder " + folder + ": " + FileErrors.reason(e), e);
        }
    }

    /** Other HCL and JSON files hold variables, or the settings of agents. */
    private static boolean isJobFile(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        if (name.startsWith(".") || !Files.isRegularFile(file) || !name.matches(".*\\.(nomad|hcl|json)")) {
            return false;
        }
        try {
            return name.matches(".*\\.nomad(\\.hcl)?")
                    || JOB.matcher(JobFile.read(file).hcl()).find();
        } catch (JobFileException e) {
            // Empty or binary.
            return false;
        }
    }
}
