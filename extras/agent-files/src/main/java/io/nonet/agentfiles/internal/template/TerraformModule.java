package io.nonet.agentfiles.internal.template;

import io.nonet.topology.settings.internal.HclText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of the {@code .tf} files in one folder.
 *
 * @param folder ends with a slash, unless it is empty
 * @param files those of its code and of its values
 * @param blocks their bodies, by names such as {@code variable count}
 * @param given the expressions that its variables get; empty for one that only Terraform can compute
 */
public record TerraformModule(
        String folder, List<String> files, Map<String, String> blocks, Map<String, Optional<String>> given) {
    private static final Pattern REFERENCE = Pattern.compile("(var|local)\\.([\\w-]++)");
    private static final Pattern COMPUTED = Pattern.compile("\\(|[A-Za-z_][\\w-]*+[.\\[]");
    private static final Set<String> META_ARGUMENTS =
            Set.of("source", "version", "count", "for_each", "providers", "depends_on");
    private static final int MOST_STEPS = 10;

    /** Reads a module with the files of values that Terraform loads by itself, in its order. */
    static TerraformModule read(Folder all, String folder) {
        List<String> files = all.below(folder, "[^/]*\\.tf").stream()
                .sorted(Comparator.comparing(file -> Folder.name(file).matches("(.*_)?override\\.tf")))
                .toList();
        String code = files.stream().map(all::text).collect(Collectors.joining("\n"));
        TerraformModule module = new TerraformModule(folder, files, HclText.entries(code), Map.of());
        for (String name : List.of("terraform", "[^/]*\\.auto")) {
            for (String file : all.below(folder, name + "\\.tfvars(\\.json)?")) {
                module = module.withValuesOf(all, file);
            }
        }
        return module;
    }

    TerraformModule withValuesOf(Folder all, String file) {
        Map<String, Optional<String>> values = new HashMap<>(given);
        String text = all.text(file).strip();
        // In JSON, no text is a template.
        (file.endsWith(".json") ? HclText.object(text.replace("${", "$${")).orElse(Map.of()) : HclText.entries(text))
                .forEach((name, value) -> values.put(name, Optional.of(value)));
        return new TerraformModule(
                folder, Stream.concat(files.stream(), Stream.of(file)).toList(), blocks, values);
    }

    /** The folder of the module that a block {@code module} calls; empty unless that is a local one. */
    Optional<String> sourceOf(String block) {
        return Optional.ofNullable(entriesOf(block).get("source"))
                .filter(source -> source.matches("\"\\.[\\w ./-]*\""))
                .map(source -> Folder.resolveFolder(folder, source.replace("\"", "")));
    }

    /** Returns this module with the arguments in a block {@code module} of another one. */
    public TerraformModule calledBy(TerraformModule caller, String block) {
        Map<String, Optional<String>> arguments = new TreeMap<>();
        caller.entriesOf(block).forEach((name, value) -> arguments.put(name, caller.literal(value)));
        arguments.keySet().removeAll(META_ARGUMENTS);
        return new TerraformModule(folder, files, blocks, arguments);
    }

    /** Why Terraform refuses the arguments of {@link #calledBy}. */
    public Optional<String> wrongArgument() {
        Stream<String> unknown = given.keySet().stream()
                .filter(name -> !blocks.containsKey("variable " + name))
                .map(name -> "its module has no variable " + name);
        Stream<String> missing = blocksOf("variable")
                .filter(block -> !entriesOf(block).containsKey("default")
                        && !given.containsKey(block.substring("variable ".length())))
                .map(block -> "its module gets no value for the " + block);
        return Stream.concat(unknown, missing).findFirst();
    }

    /** The names of its blocks that begin with these words. */
    public Stream<String> blocksOf(String kind) {
        return blocks.keySet().stream().filter(name -> name.startsWith(kind + " "));
    }

    public Map<String, String> entriesOf(String block) {
        return HclText.entries(blocks.getOrDefault(block, ""));
    }

    /** The expression of a variable's type. Up to Terraform 0.11, it was in quotation marks. */
    public String typeOf(String variable) {
        return entriesOf("variable " + variable).getOrDefault("type", "any").replaceFirst("^\".*", "any");
    }

    public Optional<String> valueOf(String variable) {
        return given.getOrDefault(
                variable, Optional.ofNullable(entriesOf("variable " + variable).get("default")));
    }

    /** The literal that an expression is, or names by variables and locals. Empty if it must be computed, or is null. */
    public Optional<String> literal(String expression) {
        Optional<String> value = Optional.of(expression);
        for (int step = 0; step < MOST_STEPS; step++) {
            value = value.flatMap(this::dereferenced);
        }
        return value.filter(text ->
                !text.equals("null") && !COMPUTED.matcher(HclText.code(text)).find());
    }

    private Optional<String> dereferenced(String expression) {
        Matcher reference = REFERENCE.matcher(expression);
        if (!reference.matches()) {
            return Optional.of(expression);
        }
        return reference.group(1).equals("var")
                ? valueOf(reference.group(2))
                : Optional.ofNullable(entriesOf("locals").get(reference.group(2)));
    }
}
