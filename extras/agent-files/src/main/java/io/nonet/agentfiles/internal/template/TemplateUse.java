package io.nonet.agentfiles.internal.template;

import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A place in a Terraform module that renders a template: a call of {@code templatefile}, or a data source {@code template_file}.
 *
 * @param module the folder of its file
 * @param roots the folders in which Terraform runs for that module
 * @param block the name of the block that has it
 * @param path the expression of the template's path
 * @param values the expression of the template's variables
 */
public record TemplateUse(String module, List<String> roots, String block, String path, String values) {
    private static final Pattern CALL = Pattern.compile("\\btemplatefile *+\\(");
    private static final String OLD_FORM = "data template_file ";
    private static final int MOST_IN_BLOCK = 200;
    private static final int LONGEST_PATH = 300;

    static List<TemplateUse> in(TerraformModule module, List<String> roots) {
        List<TemplateUse> uses = new ArrayList<>();
        module.blocks().forEach((name, body) -> {
            if (name.startsWith(OLD_FORM)) {
                Map<String, String> source = HclText.entries(body);
                String template = source.getOrDefault("template", "");
                int read = HclText.code(template).indexOf("file(");
                if (read >= 0) {
                    HclText.arguments(template, read + "file(".length()).stream()
                            .limit(1)
                            .forEach(path -> uses.add(new TemplateUse(
                                    module.folder(), roots, name, path, object(source.getOrDefault("vars", "{}")))));
                }
            }
            CALL.matcher(HclText.code(body))
                    .results()
                    .limit(MOST_IN_BLOCK)
                    .map(call -> HclText.arguments(body, call.end()))
                    .filter(arguments -> arguments.size() == 2)
                    .forEach(arguments -> uses.add(
                            new TemplateUse(module.folder(), roots, name, arguments.get(0), arguments.get(1))));
        });
        return uses;
    }

    /** Whether it is a data source, which turns all values into texts. */
    boolean hasOnlyTexts() {
        return block.contains(OLD_FORM);
    }

    /** Up to Terraform 0.11, {@code vars} was a block. */
    private static String object(String vars) {
        return !vars.startsWith("{") && HclLexer.find(vars, 0, "=") < vars.length() ? "{\n" + vars + "\n}" : vars;
    }

    /** The first that names a template, or else that in the nearest folder above it whose computed path fits. */
    private static Optional<TemplateUse> of(String template, List<TemplateUse> uses) {
        return uses.stream()
                .filter(use -> use.fits(template))
                .min(Comparator.comparing(
                                (TemplateUse use) -> use.relativePath().contains("${"))
                        .thenComparingInt(use -> -use.module.length())
                        .thenComparingInt(use -> -use.ending().length()));
    }

    /** That one, and then the others that name it. Those of one block get numbers. */
    static List<TemplateUse> allOf(String template, List<TemplateUse> uses) {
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
    public boolean names(String file) {
        return fits(file) && !relativePath().contains("${");
    }

    /** The first of these roots from which its path leads to a template. */
    public Optional<String> rootFor(String template, List<String> candidates) {
        boolean startsAtRoot = !path.startsWith("\"${") || path.matches("\"\\$\\{path\\.(root|cwd)}.*");
        return candidates.stream()
                .filter(root -> (startsAtRoot && leadsTo(template, root)) || leadsTo(template, module))
                .findFirst();
    }

    private boolean fits(String template) {
        return rootFor(template, roots).isPresent();
    }

    private boolean leadsTo(String template, String folder) {
        if (!path.matches("\"\\P{Cc}{1," + LONGEST_PATH + "}\"")) {
            return false;
        }
        String named = relativePath();
        if (!named.contains("${")) {
            // A path without path.module may start at a root that is not in this repository.
            return Folder.resolve(folder, named).equals(template)
                    || (template.startsWith(module)
                            && !path.contains("path.module")
                            && named.matches("(?!\\.).*/.*")
                            && ("/" + template).endsWith("/" + named));
        }
        String start = named.substring(0, named.indexOf("${"));
        return template.startsWith(Folder.resolveFolder(folder, Folder.of(start)) + Folder.name(start))
                && template.endsWith(ending())
                && !(start.isEmpty() && ending().isEmpty());
    }

    private String relativePath() {
        return path.substring(1, path.length() - 1).replaceFirst("^\\$\\{path\\.\\w++}/", "");
    }

    private String ending() {
        return relativePath().substring(relativePath().lastIndexOf('}') + 1);
    }
}
