package io.nonet.pipeline.internal.repository;

import io.nonet.observe.FileErrors;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells the job files in folders from other files. It passes over hidden ones, {@code runs} and {@code node_modules}. */
public final class JobSearch {
    private static final int DEEPEST = 12;
    /** Larger ones in a folder are data. */
    private static final long LARGEST = 1 << 20;

    /** The beginning of a job in HCL, or in either form of JSON. */
    private static final Pattern JOB = Pattern.compile(
            "(?m)^\\s*job\\s+(?:\\S+|\"[^\\n]*\"|\\[\\[[^\\n]*]])\\s*\\{|\"TaskGroups\"\\s*:|\"job\"\\s*:\\s*[\\[{]");

    private static final Pattern TASK = Pattern.compile("(?m)^\\s*task\\s+\"[^\\n]*\"\\s*\\{");

    private static final String ENDINGS = "nomad|hcl|json|job";
    private static final String OF_TEMPLATES = "|j2|jinja2?|tpl|tftpl|tmpl|template";

    private JobSearch() {}

    /** Those directly in a folder. Templates only if there is nothing else: the rendered files often lie beside them. */
    public static List<Path> in(Path folder) {
        List<Path> files = found(folder, 1, file -> isJobFile(file, false));
        return files.isEmpty() ? found(folder, 1, file -> isJobFile(file, true)) : files;
    }

    /** The job files and their templates in a folder and in all below it. */
    public static List<Path> below(Path folder) {
        return found(folder, DEEPEST, file -> isJobFile(file, true));
    }

    /** The same, and those that have tasks but no job: a typing error there must not make a job disappear. */
    static List<Path> alsoDamaged(Path folder) {
        return found(folder, DEEPEST, file -> isJobFile(file, true) || has(file, ENDINGS, TASK));
    }

    /** A path without the endings of a job file, such as {@code .nomad.hcl}. */
    public static String withoutEndings(String path) {
        return path.replaceFirst("(?i)(?<=[^/])(\\.(" + ENDINGS + OF_TEMPLATES + "))+$", "");
    }

    private static List<Path> found(Path folder, int depth, Predicate<Path> isWanted) {
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> files = new ArrayList<>();
            for (Path entry : entries.map(Path::normalize).sorted().toList()) {
                if (name(entry).startsWith(".") || name(entry).matches("runs|node_modules")) {
                    continue;
                }
                if (depth > 1 && Files.isDirectory(entry) && !Files.isSymbolicLink(entry) && Files.isReadable(entry)) {
                    files.addAll(found(entry, depth - 1, isWanted));
                } else if (isWanted.test(entry)) {
                    files.add(entry);
                }
            }
            return files;
        } catch (IOException e) {
            throw new WrongFileException("Cannot read the folder " + folder + ": " + FileErrors.reason(e), e);
        }
    }

    public static boolean looksLikeJob(String fileName, String text) {
        return fileName.matches(".*\\.(" + ENDINGS + OF_TEMPLATES + ")")
                && JOB.matcher(text).find();
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    }

    /** Other HCL and JSON files hold variables, or the settings of agents. */
    public static boolean isJobFile(Path file, boolean withTemplates) {
        return has(file, ENDINGS + (withTemplates ? OF_TEMPLATES : ""), JOB);
    }

    private static boolean has(Path file, String endings, Pattern sign) {
        if (!Files.isRegularFile(file) || !name(file).matches("(?s).*\\.(" + endings + ")")) {
            return false;
        }
        try {
            return name(file).matches("(?s).*\\.nomad(\\.hcl)?")
                    || (Files.size(file) <= LARGEST
                            && sign.matcher(JobFile.read(file).hcl()).find());
        } catch (JobFileException | IOException e) {
            // Empty or binary.
            return false;
        }
    }
}
