package io.nonet.cli.trial;

import io.nonet.cli.command.InputFile.WrongFileException;
import io.nonet.cli.command.Terminal;
import io.nonet.observe.FileErrors;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the job files that the command line names. */
final class JobPaths {
    /** More jobs than that, each with its clients, overload a computer before any disturbance does. */
    private static final int MOST_JOBS = 30;

    private static final int MOST_IN_DRY_RUN = 2000;
    private static final int DEEPEST = 12;
    /** Larger ones in a folder are data. */
    private static final long LARGEST = 1 << 20;

    /** Stands for standard input. */
    static final Path INPUT = Path.of("-");

    /** The beginning of a job in HCL, or in either form of JSON. */
    private static final Pattern JOB =
            Pattern.compile("(?m)^\\s*job\\s+(?:\\S+|\"[^\\n]*\"|\\[\\[[^\\n]*]])\\s*\\{|\"(?:job|TaskGroups)\"\\s*:");

    private JobPaths() {}

    /**
     * The files, each once, and in place of a folder the job files directly in it.
     *
     * @throws JobFileException if a folder has none, or there are too many
     */
    static List<Path> expand(Path workingDirectory, List<Path> given) {
        return expand(workingDirectory, given, JobPaths::inFolder, MOST_JOBS);
    }

    /** The same with the job files and their templates in all folders below. */
    static List<Path> search(Path workingDirectory, List<Path> given) {
        return expand(workingDirectory, given, folder -> found(folder, DEEPEST, true), MOST_IN_DRY_RUN);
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
    static JobFile read(Path workingDirectory, Path file) {
        if (!file.equals(INPUT)) {
            return JobFile.read(file);
        }
        return JobFile.read("standard input", Terminal.input(), workingDirectory);
    }

    /** Templates only if there is nothing else: the rendered files often lie beside them. */
    private static List<Path> inFolder(Path folder) {
        List<Path> files = found(folder, 1, false);
        return files.isEmpty() ? found(folder, 1, true) : files;
    }

    private static List<Path> requireSome(Path folder, List<Path> files) {
        if (files.isEmpty()) {
            throw new JobFileException(
                    folder + ": expected a job file or a folder with some (*.nomad, *.hcl, *.json), found none");
        }
        return files;
    }

    private static List<Path> found(Path folder, int depth, boolean withTemplates) {
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> files = new ArrayList<>();
            for (Path entry : entries.map(Path::normalize).sorted().toList()) {
                String name = String.valueOf(entry.getFileName()).toLowerCase(Locale.ROOT);
                if (name.startsWith(".") || name.matches("runs|node_modules")) {
                    continue;
                }
                if (depth > 1 && Files.isDirectory(entry) && !Files.isSymbolicLink(entry) && Files.isReadable(entry)) {
                    files.addAll(found(entry, depth - 1, withTemplates));
                } else if (isJobFile(entry, name, withTemplates)) {
                    files.add(entry);
                }
            }
            return files;
        } catch (IOException e) {
            throw new WrongFileException("Cannot read the folder " + folder + ": " + FileErrors.reason(e), e);
        }
    }

    /** Other HCL and JSON files hold variables, or the settings of agents. */
    private static boolean isJobFile(Path file, String name, boolean withTemplates) throws IOException {
        String endings = "nomad|hcl|json|job" + (withTemplates ? "|j2|jinja2?|tpl|tftpl|tmpl|template" : "");
        if (!Files.isRegularFile(file) || !name.matches(".*\\.(" + endings + ")")) {
            return false;
        }
        try {
            return name.matches(".*\\.nomad(\\.hcl)?")
                    || (Files.size(file) <= LARGEST
                            && JOB.matcher(JobFile.read(file).hcl()).find());
        } catch (JobFileException e) {
            // Empty or binary.
            return false;
        }
    }
}
