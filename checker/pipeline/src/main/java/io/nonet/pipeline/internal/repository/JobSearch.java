package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.pipeline.internal.host.Sources;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells the job files in folders from other files. It passes over hidden ones, {@code runs} and {@code node_modules}. */
public final class JobSearch {
    private static final int DEEPEST = 12;
    /** How much of a file counts. */
    private static final int READ = 1 << 20;
    /** How much of a file counts if its name is not that of a job file. */
    private static final int READ_OF_OTHERS = 16 << 10;

    private static final String ENDINGS = "nomad|nmd|hcl2?|json|job";
    private static final String OF_TEMPLATES =
            "|j2|jinja2?|tpl|tftpl|tmpl|template|in|levant|ctmpl|gotmpl|envsubst|erb";
    private static final Pattern USUAL_NAME = Pattern.compile("(?s).*\\.(" + ENDINGS + OF_TEMPLATES + ")");
    private static final Pattern JOB_NAME = Pattern.compile("(?s).*\\.(nomad|nmd)(\\.(hcl" + OF_TEMPLATES + ")){0,3}");
    private static final Pattern TEXT_OR_COPY = Pattern.compile(
            "(?s).*(\\.(mdx?|rst|adoc|txt|tf|bak|backup|old|orig|rej|disabled|golden|log)|~)|(docker|container|make|vagrant)file\\..*");

    private static final Pattern JOB =
            Pattern.compile("(?m)^[ \\t]*+job[ \\t]++(?:[\\w-]++\\s*+\\{|[\"\\[{$][^\\n]{0,300}\\{)");
    private static final Pattern JOB_IN_JSON =
            Pattern.compile("\"TaskGroups\"\\s*+:|\\A\\s*+\\{\\s*+\"job\"\\s*+:\\s*+[\\[{](?s:.*)\"(group|task)\"");
    private static final Pattern TASK_IN_JSON = Pattern.compile("\"task\"\\s*+:\\s*+[\\[{]");
    private static final Pattern TASK = Pattern.compile("(?m)^[ \\t]*+task[ \\t]++\"[^\\n]{0,300}\"[ \\t]*+\\{");
    private static final Pattern FIRST_STATEMENT = Pattern.compile("(?m)^[ \\t]*+\\w.*");

    private JobSearch() {}

    /** Returns the job files directly in a folder. Templates only if there is nothing else: the rendered files often lie beside them. */
    public static List<Path> in(Path folder) {
        List<Path> files = found(folder, 1, file -> isJobFile(file, false));
        return files.isEmpty() ? found(folder, 1, file -> isJobFile(file, true)) : files;
    }

    /** All that {@linkplain #looksLikeJob look like jobs} in a folder and in all below it. */
    public static List<Path> below(Path folder) {
        return found(folder, DEEPEST, file -> isJobFile(file, true));
    }

    public static boolean hasEndingOfTemplate(String path) {
        return path.matches("(?is).*\\.(" + OF_TEMPLATES.substring(1) + ")");
    }

    /** A path without the endings of a job file, such as {@code .nomad.hcl}. */
    public static String withoutEndings(String path) {
        return path.replaceFirst("(?i)(?<=[^/])(\\.(" + ENDINGS + OF_TEMPLATES + "))+$", "");
    }

    private static List<Path> found(Path folder, int depth, Predicate<Path> isWanted) {
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> files = new ArrayList<>();
            for (Path entry : entries.map(Path::normalize).sorted().toList()) {
                if (passesOver(entry)) {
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

    static boolean passesOver(Path entry) {
        return name(entry).startsWith(".") || name(entry).matches("runs|node_modules");
    }

    /** Whether a file is a job, even if it is named like a text or a copy. */
    static boolean isJobUnderAnyName(Path file) {
        return isJobFile(file, true) || looksLikeJob("", Sources.text(file, READ_OF_OTHERS));
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    }

    /** Whether a file {@linkplain #looksLikeJob looks like a job}. One that cannot be read counts as empty. */
    public static boolean isJobFile(Path file, boolean withTemplates) {
        String name = name(file);
        return Files.isRegularFile(file)
                && (withTemplates || name.matches("(?s).*\\.(" + ENDINGS + ")"))
                && looksLikeJob(
                        name, Sources.text(file, USUAL_NAME.matcher(name).matches() ? READ : READ_OF_OTHERS));
    }

    /**
     * Whether a file is a job, the template of one, or a damaged one: a typing error must not make a job disappear.
     *
     * <p>Files of variables, the settings of agents and the parts that templates include are none. An empty file is one only if its name
     * says so, as {@code web.nomad.j2} does and {@code web.hcl} does not.
     *
     * @param fileName with or without its folders
     */
    public static boolean looksLikeJob(String fileName, String text) {
        String name = fileName.substring(fileName.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        if (TEXT_OR_COPY.matcher(name).matches() || (name.startsWith("_") && name.endsWith(".tpl"))) {
            return false;
        }
        boolean isUsual = USUAL_NAME.matcher(name).matches();
        String start = text.substring(0, Math.min(text.length(), isUsual ? READ : READ_OF_OTHERS))
                .replaceFirst("(?s)\\A\\s*+/\\*.*?\\*/", "");
        String first = FIRST_STATEMENT
                .matcher(start)
                .results()
                .findFirst()
                .map(MatchResult::group)
                .orElse("");
        boolean hasTask = TASK.matcher(start).find();
        if (!isUsual) {
            // Scripts and tests have jobs inside them, but do not begin with a block.
            return hasTask && first.matches("(?!group|task)\\w++ ++\".*\\{\\s*+|locals \\{");
        }
        boolean isJson = name.contains(".json") || start.stripLeading().startsWith("{");
        if (JOB.matcher(start).find()
                || (isJson && JOB_IN_JSON.matcher(start).find())
                || (isJson && TASK_IN_JSON.matcher(start).find() && start.contains("\"driver\""))) {
            return true;
        }
        if (hasTask) {
            // In a job file that has lost its first line, the group is indented.
            return !(hasEndingOfTemplate(name) ? first.stripLeading() : first).matches("(group|task)\\b.*")
                    || (JOB_NAME.matcher(name).matches() && !name.startsWith("_"));
        }
        boolean hasVariables = first.isEmpty()
                ? name.matches("(?s)(.*[._-])?var(iable)?s\\..*")
                : first.matches("\\s*+[\\w.-]++\\s*+=.*");
        return JOB_NAME.matcher(name).matches() && !hasVariables;
    }
}
