package io.nonet.pipeline.internal.terraform;

import static java.util.Objects.requireNonNull;

import io.nonet.jobs.internal.outline.HclText;
import io.nonet.pipeline.internal.host.Sources;
import io.nonet.topology.internal.HclLexer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A call of {@code templatefile}, or a data source {@code template_file}.
 *
 * @param module the folder of its file
 * @param roots the folders in which Terraform runs for that module
 * @param block the name of the block that has it
 * @param path the expression of the template's path
 * @param values the expression of the template's variables
 */
record TemplateUse(Path module, List<Path> roots, String block, String path, String values) {
    private static final Pattern CALL = Pattern.compile("\\btemplatefile *+\\(");
    private static final int MOST_IN_BLOCK = 50;
    private static final int LONGEST_PATH = 300;

    static List<TemplateUse> in(Sources sources, Function<Path, List<Path>> rootsOf) {
        List<TemplateUse> uses = new ArrayList<>();
        for (Path file : sources.in(sources.root, ".*\\.tf")) {
            Path module = requireNonNull(file.getParent());
            List<Path> roots = rootsOf.apply(module);
            HclText.entries(Sources.text(file)).forEach((name, body) -> {
                if (name.startsWith("data template_file ")) {
                    Map<String, String> source = HclText.entries(body);
                    String template = source.getOrDefault("template", "");
                    int read = HclText.code(template).indexOf("file(");
                    if (read >= 0) {
                        HclText.arguments(template, read + "file(".length()).stream()
                                .limit(1)
                                .forEach(path -> uses.add(new TemplateUse(
                                        module, roots, name, path, object(source.getOrDefault("vars", "{}")))));
                    }
                }
                CALL.matcher(HclText.code(body))
                        .results()
                        .limit(MOST_IN_BLOCK)
                        .map(call -> HclText.arguments(body, call.end()))
                        .filter(arguments -> arguments.size() == 2)
                        .forEach(arguments ->
                                uses.add(new TemplateUse(module, roots, name, arguments.get(0), arguments.get(1))));
            });
        }
        return uses;
    }

    /** Up to Terraform 0.11, {@code vars} was a block. */
    private static String object(String vars) {
        return !vars.startsWith("{") && HclLexer.find(vars, 0, "=") < vars.length() ? "{\n" + vars + "\n}" : vars;
    }

    /** The first that names a template, or else that in the nearest folder above it whose computed path fits. */
    private static Optional<TemplateUse> of(Path template, List<TemplateUse> uses) {
        return uses.stream()
                .filter(use -> use.fits(template))
                .min(Comparator.comparing(
                                (TemplateUse use) -> use.relativePath().contains("${"))
                        .thenComparing(use -> -use.module.getNameCount())
                        .thenComparing(use -> -use.ending().length()));
    }

    /** That one, and then the others that name it. Those of one block get numbers. */
    static List<TemplateUse> allOf(Path template, List<TemplateUse> uses) {
        List<TemplateUse> all = new ArrayList<>();
        Map<List<Object>, Integer> counts = new HashMap<>();
        Stream.concat(of(template, uses).stream(), uses.stream().filter(use -> use.names(template)))
                .distinct()
                .forEach(use -> {
                    int number = counts.merge(List.of(use.module, use.block), 1, Integer::sum);
                    String block = number == 1 ? use.block : "call " + number + " in " + use.block;
                    all.add(new TemplateUse(use.module, use.roots, block, use.path, use.values));
                });
        return all;
    }

    /** Whether its path is that of a file, and is not computed. */
    boolean names(Path file) {
        return fits(file) && !relativePath().contains("${");
    }

    /** The first of these roots from which its path leads to a template. */
    Optional<Path> rootFor(Path template, List<Path> candidates) {
        boolean startsAtRoot = !path.startsWith("\"${") || path.matches("\"\\$\\{path\\.(root|cwd)}.*");
        return candidates.stream()
                .filter(root -> (startsAtRoot && leadsTo(template, root)) || leadsTo(template, module))
                .findFirst();
    }

    private boolean fits(Path template) {
        return rootFor(template, roots).isPresent();
    }

    private boolean leadsTo(Path template, Path folder) {
        if (!path.matches("\"\\P{Cc}{1," + LONGEST_PATH + "}\"")) {
            return false;
        }
        String named = relativePath();
        if (!named.contains("${")) {
            // A path without path.module may start at a root that is not in this repository.
            return folder.resolve(named).normalize().equals(template)
                    || (template.startsWith(module)
                            && !path.contains("path.module")
                            && named.contains("/")
                            && template.endsWith(Path.of(named).normalize()));
        }
        String start = named.substring(0, named.indexOf("${"));
        return template.toString()
                        .startsWith(
                                folder.resolve(start).normalize() + (start.isEmpty() || start.endsWith("/") ? "/" : ""))
                && template.toString().endsWith(ending())
                && !(start.isEmpty() && ending().isEmpty());
    }

    private String relativePath() {
        return path.substring(1, path.length() - 1).replaceFirst("^\\$\\{path\\.\\w++}/", "");
    }

    private String ending() {
        return relativePath().substring(relativePath().lastIndexOf('}') + 1);
    }
}
