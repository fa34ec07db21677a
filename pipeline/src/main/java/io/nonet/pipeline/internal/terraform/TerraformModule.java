package io.nonet.pipeline.internal.terraform;

import io.nonet.jobs.internal.outline.HclText;
import io.nonet.pipeline.internal.host.Sources;
import java.nio.file.Path;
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
 * @param blocks their bodies, by names such as {@code variable count}
 * @param given the expressions that its variables get; empty for one that only Terraform can compute
 */
record TerraformModule(Path folder, Map<String, String> blocks, Map<String, Optional<String>> given) {
    private static final Pattern REFERENCE = Pattern.compile("(var|local)\\.([\\w-]++)");
    private static final Pattern COMPUTED = Pattern.compile("\\(|[A-Za-z_][\\w-]*+[.\\[]");
    private static final Set<String> META_ARGUMENTS =
            Set.of("source", "version", "count", "for_each", "providers", "depends_on");
    private static final int MOST_STEPS = 10;

    /** With the files of values that Terraform loads by itself, or else with the first other one. */
    static TerraformModule read(Sources sources, Path folder) {
        String code =
                sources.in(folder, "[^/]*\\.tf").stream().map(Sources::text).collect(Collectors.joining("\n"));
        return new TerraformModule(folder, HclText.entries(code), valuesIn(usualValues(sources, folder).stream()));
    }

    static List<Path> usualValues(Sources sources, Path folder) {
        List<Path> files = automaticValues(sources, folder).toList();
        return files.isEmpty()
                ? sources.in(folder, "[^/]*\\.tfvars").stream().limit(1).toList()
                : files;
    }

    private static Stream<Path> automaticValues(Sources sources, Path folder) {
        return Stream.of("terraform", "[^/]*\\.auto").flatMap(name -> sources.in(folder, name + "\\.tfvars").stream());
    }

    private static Map<String, Optional<String>> valuesIn(Stream<Path> files) {
        Map<String, Optional<String>> all = new HashMap<>();
        files.forEach(file ->
                HclText.entries(Sources.text(file)).forEach((name, value) -> all.put(name, Optional.of(value))));
        return all;
    }

    /** As with {@code -var-file}, and so without the values of any other environment. */
    TerraformModule withValuesOf(Sources sources, Path tfvars) {
        return new TerraformModule(
                folder, blocks, valuesIn(Stream.concat(automaticValues(sources, folder), Stream.of(tfvars))));
    }

    /** The folder of the module that a block {@code module} calls; empty unless that is a local one. */
    Optional<Path> sourceOf(String block) {
        return Optional.ofNullable(entriesOf(block).get("source"))
                .filter(source -> source.matches("\"\\.[\\w ./-]*\""))
                .map(source -> folder.resolve(source.replace("\"", "")).normalize());
    }

    /** With the arguments in a block {@code module} of another one. */
    TerraformModule calledBy(TerraformModule caller, String block) {
        Map<String, Optional<String>> arguments = new TreeMap<>();
        caller.entriesOf(block).forEach((name, value) -> arguments.put(name, caller.literal(value)));
        arguments.keySet().removeAll(META_ARGUMENTS);
        return new TerraformModule(folder, blocks, arguments);
    }

    /** Why Terraform refuses the arguments of {@link #calledBy}. */
    Optional<String> wrongArgument() {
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
    Stream<String> blocksOf(String kind) {
        return blocks.keySet().stream().filter(name -> name.startsWith(kind + " "));
    }

    Map<String, String> entriesOf(String block) {
        return HclText.entries(blocks.getOrDefault(block, ""));
    }

    Optional<String> valueOf(String variable) {
        return given.getOrDefault(
                variable, Optional.ofNullable(entriesOf("variable " + variable).get("default")));
    }

    /** The literal that an expression is, or names by variables and locals. Empty if it must be computed, or is null. */
    Optional<String> literal(String expression) {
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
