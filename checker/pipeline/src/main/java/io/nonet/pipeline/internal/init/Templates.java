package io.nonet.pipeline.internal.init;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.jobs.internal.model.TemplateLanguage;
import io.nonet.jobs.internal.render.MissingVariables;
import io.nonet.jobs.internal.render.Program;
import io.nonet.jobs.internal.render.Recipe;
import io.nonet.jobs.internal.render.TemplateLine;
import io.nonet.pipeline.internal.host.Sources;
import io.nonet.pipeline.internal.repository.JobSearch;
import io.nonet.pipeline.internal.repository.TemplateInputs;
import io.nonet.pipeline.internal.terraform.ModuleExcerpt;
import io.nonet.pipeline.internal.terraform.TerraformCode;
import io.nonet.topology.settings.internal.HclText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells how the templates of a repository are rendered, from the files around them. It runs nothing. Thread-safe. */
final class Templates {

    private static final Set<String> SET_BY_ANSIBLE =
            Set.of("ansible_managed", "inventory_hostname", "playbook_dir", "hostvars", "omit");

    private final Sources sources;
    private final ValueFiles values;
    private final TerraformCode terraform;
    private final Map<String, String> environment;

    Templates(Sources sources, Map<String, String> environment) {
        this.sources = sources;
        this.values = new ValueFiles(sources);
        this.terraform = new TerraformCode(sources);
        this.environment = environment;
    }

    /** The language that the name or the surroundings of a file show, even if Nomad can parse it as it is. */
    Optional<TemplateLanguage> language(Path file) {
        String name = sources.name(file);
        if (name.endsWith(".tpl") && Files.exists(pack(file).resolve("metadata.hcl"))) {
            return Optional.of(TemplateLanguage.PACK);
        }
        if (!terraform.calls(file).isEmpty()) {
            return Optional.of(TemplateLanguage.TERRAFORM);
        }
        String text = Sources.text(file);
        if (name.matches(".*\\.(j2|jinja2?)(\\.\\w+)?")
                || (name.matches("(.*/)?templates/.*") && values.isOfAnsible(file))) {
            return TemplateLanguage.JINJA.isIn(text) ? Optional.of(TemplateLanguage.JINJA) : Optional.empty();
        }
        if (name.endsWith(".tftpl")) {
            return Optional.of(TemplateLanguage.TERRAFORM);
        }
        List<String> lines = TemplateLine.hcl(text);
        if (lines.stream().anyMatch(TemplateLanguage.LEVANT::isIn)) {
            return Optional.of(TemplateLanguage.LEVANT);
        }
        return JobSearch.hasEndingOfTemplate(name) ? TemplateLanguage.of(lines) : Optional.empty();
    }

    /** One command for all of these, with the files of values that the first finds. Empty if Nonet knows none. */
    Optional<Rendering> rendering(TemplateLanguage language, List<Path> templates) {
        Path first = templates.get(0);
        Set<Path> parts = new LinkedHashSet<>();
        templates.forEach(template -> parts.addAll(named(Sources.text(template), sources.above(template))));
        Stream<Path> included = language == TemplateLanguage.JINJA ? parts.stream() : Stream.empty();
        String text = text(Stream.concat(templates.stream(), included).toList());
        ObjectNode gaps = MissingVariables.of(language, text);
        List<String> reads = new ArrayList<>(patterns(parts));
        Optional<Recipe> recipe = switch (language) {
            case GO -> Optional.empty();
            case PACK -> Optional.of(pack(templates, reads));
            case TERRAFORM -> Optional.of(terraform(templates, gaps, reads));
            case LEVANT -> {
                List<Path> files = values.near(first, "levant\\.(ya?ml|json|tf)", names(gaps));
                List<String> names = take(files, gaps, reads);
                yield Optional.of(
                        Recipe.levant(text, gaps, names, Recipe.levantCheck(text, names, text(files) + gaps)));
            }
            case JINJA ->
                Optional.of(
                        values.isOfAnsible(first)
                                ? ansible(templates, gaps, reads)
                                : jinja(
                                        gaps,
                                        take(
                                                values.near(first, "(values|vars)\\.(ya?ml|json)", names(gaps)),
                                                gaps,
                                                reads)));
            case ENVSUBST ->
                Optional.of(Recipe.envsubst(text, gaps, take(values.ofEnvironment(first, names(gaps)), gaps, reads)));
        };
        return recipe.map(found -> new Rendering(language, found, reads));
    }

    /** Takes the values of files out of the gaps, adds the files to what is read, and returns their names. */
    private List<String> take(List<Path> files, ObjectNode gaps, List<String> reads) {
        files.forEach(file -> gaps.remove(ValueFiles.entries(file).keySet()));
        reads.addAll(patterns(files));
        return files.stream().map(sources::name).toList();
    }

    private Recipe jinja(ObjectNode gaps, List<String> files) {
        return Program.ANSIBLE.isIn(environment) && !Program.JINJA2.isIn(environment)
                ? Recipe.ansible(gaps, files)
                : Recipe.jinja(gaps, files);
    }

    private Recipe terraform(List<Path> templates, ObjectNode gaps, List<String> reads) {
        Set<String> lacking = new HashSet<>();
        for (Path template : templates) {
            List<TerraformCode.Call> calls = terraform.calls(template);
            if (calls.isEmpty()) {
                return Recipe.terraform(Program.terraform(environment), gaps);
            }
            ModuleExcerpt excerpt = calls.get(0).excerpt();
            names(gaps).stream().filter(excerpt::lacks).forEach(lacking::add);
            reads.add(Globs.in(sources.name(excerpt.folders().get(0)), "*.{tf,tfvars}"));
            reads.addAll(patterns(named(excerpt.text(), excerpt.folders())));
        }
        return Recipe.terraformCall(Program.terraform(environment), gaps.retain(lacking));
    }

    private Recipe ansible(List<Path> templates, ObjectNode gaps, List<String> reads) {
        List<Path> defaults = templates.stream()
                .flatMap(template -> values.ofRole(template, "defaults").stream())
                .toList();
        List<Path> vars = templates.stream()
                .flatMap(template -> values.ofRole(template, "vars").stream())
                .toList();
        List<Path> inventory = values.ofInventory(templates.get(0), names(gaps));
        Map<String, String> known = new HashMap<>();
        for (List<Path> files : List.of(defaults, inventory, vars)) {
            files.forEach(file -> known.putAll(ValueFiles.entries(file)));
            reads.addAll(patterns(files));
        }
        // These would need a password, or ask another system.
        known.values()
                .removeIf(value ->
                        Stream.of("!vault", "lookup(", "query(", "hostvars").anyMatch(value::contains));
        // A value is a template, too.
        Deque<String> open = new ArrayDeque<>(names(gaps));
        while (!open.isEmpty()) {
            for (Map.Entry<String, JsonNode> gap : MissingVariables.of(
                            TemplateLanguage.JINJA, known.getOrDefault(open.pop(), ""))
                    .properties()) {
                if (gaps.putIfAbsent(gap.getKey(), gap.getValue()) == null) {
                    open.push(gap.getKey());
                }
            }
        }
        return Recipe.ansible(
                gaps.remove(known.keySet()).remove(SET_BY_ANSIBLE),
                inventory.stream().map(sources::name).toList());
    }

    private Recipe pack(List<Path> templates, List<String> reads) {
        List<Path> packs = templates.stream().map(Templates::pack).distinct().toList();
        packs.forEach(pack -> reads.add(Globs.in(sources.name(pack), "**")));
        String text = text(packs.stream()
                .flatMap(pack -> sources.in(pack, "templates/.*").stream())
                .toList());
        String variables =
                text(packs.stream().map(pack -> pack.resolve("variables.hcl")).toList());
        ObjectNode gaps = JsonNodeFactory.instance.objectNode();
        List<String> names = new ArrayList<>();
        // nomad-pack refuses the variables of another pack.
        if (packs.size() == 1) {
            String metadata = HclText.entries(Sources.text(packs.get(0).resolve("metadata.hcl")))
                    .getOrDefault("pack", "");
            names.add(HclText.entries(metadata).getOrDefault("name", "").replace("\"", ""));
            Set<String> tested = Pattern.compile("\\b(?:if(?! not)|with|default|coalesce) [^\\]\\n]*+")
                    .matcher(text)
                    .results()
                    .flatMap(condition -> Stream.of(condition.group().split("\\W++", -1)))
                    .collect(Collectors.toSet());
            HclText.entries(variables).forEach((block, body) -> {
                String name = block.replaceFirst("^variable ", "");
                Map<String, String> variable = HclText.entries(body);
                String value = Map.of("string", "placeholder", "number", "100", "bool", "false")
                        .get(variable.getOrDefault("type", ""));
                if (value != null
                        && name.matches("\\w+")
                        && !variable.containsKey("default")
                        && !tested.contains(name)) {
                    gaps.put(name, value);
                }
            });
        }
        return Recipe.pack(text, gaps, Recipe.packCheck(text, names, variables));
    }

    private static Path pack(Path template) {
        return template.resolveSibling("..").normalize();
    }

    private Set<Path> named(String text, List<Path> folders) {
        return TemplateInputs.named(text, folders, file -> Collections.binarySearch(sources.files, file) >= 0);
    }

    private List<String> patterns(Collection<Path> files) {
        return files.stream().map(sources::name).map(Globs::literal).toList();
    }

    private static Set<String> names(ObjectNode gaps) {
        return gaps.properties().stream().map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    private static String text(List<Path> files) {
        return files.stream().map(Sources::text).collect(Collectors.joining("\n"));
    }
}
