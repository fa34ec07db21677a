package io.nonet.pipeline.internal.repository;

import io.nonet.pipeline.internal.host.Sources;
import io.nonet.topology.settings.internal.HclText;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what feeds a template, without its program: the parts that it includes, and files of values. */
public final class TemplateInputs {
    private static final Pattern FILE_NAME =
            Pattern.compile("[\"'](?:\\$\\{path\\.\\w++}/)?([\\w./-]{1,200}+)(?=[\"'$])");
    private static final Pattern READS_FILE =
            Pattern.compile("\\b(include|import|extends|lookup|fileContents|(template)?file\\w{0,20}\\()");
    private static final Pattern KEY = Pattern.compile("(?:export |variable )?[\"']?(\\w++)[\"']? *+[:={]");

    private TemplateInputs() {}

    /** The files that a text includes or reads by a path from one of these folders, and those that they name in turn. */
    public static Set<Path> named(String text, List<Path> folders, Predicate<Path> exists) {
        Set<Path> found = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(text));
        while (!open.isEmpty()) {
            List<Path> files = open.pop()
                    .lines()
                    .filter(READS_FILE.asPredicate())
                    .flatMap(line -> FILE_NAME.matcher(line).results())
                    .flatMap(name -> Stream.of(name.group(1), "files/" + name.group(1)))
                    .flatMap(name ->
                            folders.stream().map(folder -> folder.resolve(name).normalize()))
                    .filter(exists)
                    .toList();
            files.stream().filter(found::add).map(Sources::text).forEach(open::push);
        }
        return found;
    }

    /** The text of each variable in a file of values, by its name. In YAML, HCL and {@code .env} alike, a variable begins in the first column. */
    public static Map<String, String> values(String text) {
        Map<String, String> entries = new HashMap<>();

        if (text.stripLeading().startsWith("{")) {
            return HclText.entries(text.stripLeading().substring(1));
        }
        for (String part : text.split("\\n(?=[\\w\"'])", -1)) {
            Matcher key = KEY.matcher(part);
            if (key.lookingAt()) {
                entries.put(key.group(1), part.substring(key.end()));
            }
        }
        return entries;
    }
}
