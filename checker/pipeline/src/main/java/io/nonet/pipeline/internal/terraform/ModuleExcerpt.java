package io.nonet.pipeline.internal.terraform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.nonet.agentfiles.internal.template.TemplateUse;
import io.nonet.agentfiles.internal.template.TerraformModule;
import io.nonet.jobs.internal.model.TemplateLanguage;
import io.nonet.jobs.internal.render.MissingVariables;
import io.nonet.pipeline.internal.host.Sources;
import io.nonet.topology.settings.internal.HclText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * As much of a Terraform module as one template needs: its call, and the variables and locals in that.
 *
 * <p>The module itself would need its providers and its state. A value that depends on these, or on a variable that nothing sets, comes
 * from the variable {@code placeholders}. A name that the module does not declare stays as it is, so that Terraform refuses it.
 */
public final class ModuleExcerpt {
    private static final Pattern REFERENCE = Pattern.compile("(?<![\\w.-])([a-z][\\w-]*+)\\.([\\w-]++)");
    private static final Set<String> KNOWN_ON_APPLY = Set.of("data", "module", "each", "count", "self");
    private static final int MOST_STEPS = 200;

    private final TerraformModule module;
    /** The folder in which Terraform runs. Relative paths start there. */
    private final Path root;

    private final Path template;
    private final Map<String, String> locals;

    private final Map<String, String> declarations = new TreeMap<>();
    private final Set<String> unknown = new TreeSet<>();
    private final String values;
    private boolean hasUnknownNames;
    private int steps;

    ModuleExcerpt(TerraformModule module, Path root, TemplateUse use, Path template) {
        this.module = module;
        this.root = root;
        this.template = template;
        locals = module.entriesOf("locals");
        values = values(use.values());
    }

    /** Where its paths start: first the folder of its module, then that in which Terraform runs. */
    public List<Path> folders() {
        return List.of(pathOf(module.folder()), root);
    }

    /** Whether a variable of the template may need a placeholder. */
    public boolean lacks(String name) {
        return hasUnknownNames || unknown.contains(name);
    }

    /** Whether the names of the variables that the template gets are known. */
    boolean knowsAllNames() {
        return !hasUnknownNames;
    }

    /** The variables of the template whose values are not known. */
    public List<String> unknown() {
        return List.copyOf(unknown);
    }

    /** All that it has taken from the module, which may hold secrets. */
    public String text() {
        return String.join("", declarations.values()) + values;
    }

    /** Writes the module, and the file {@code job} with the line that makes its console print the job. */
    public void write(Path target) throws IOException {
        String code = String.join("", declarations.values()) + "locals {\nnonet_values = " + values + "\n}\n";
        Files.writeString(
                target.resolve("main.tf"),
                code.replaceAll("\\bpath\\.module\\b", "local.nonet_folder")
                                .replaceAll("\\bpath\\.(root|cwd)\\b", "local.nonet_root")
                                .replaceAll(
                                        "\\b((?:template)?file\\w{0,20}\\(\\s*+\")(?![$/~])",
                                        "$1\\${local.nonet_root}/")
                        + "locals {\nnonet_folder = " + literal(folders().get(0)) + "\nnonet_root = " + literal(root)
                        + "\nnonet_guesses = "
                        + escaped(MissingVariables.of(TemplateLanguage.TERRAFORM, Sources.text(template))) + "\n}\n"
                        + "variable \"placeholders\" {\ntype = any\ndefault = {}\n}\n");
        Files.writeString(
                target.resolve("job"),
                "nonsensitive(sensitive(templatefile(" + literal(template) + ", local.nonet_values)))\n");
    }

    private static String literal(Path path) {
        return escaped(TextNode.valueOf(path.toString()));
    }

    private static String escaped(JsonNode value) {
        return value.toString().replace("${", "$${").replace("%{", "%%{");
    }

    /** The expression of all variables, with placeholders for as few of them as can be. */
    private String values(String expression) {
        if (declare(expression)) {
            return "(" + expression + "\n)";
        }
        if (++steps < MOST_STEPS) {
            String local = expression.startsWith("local.") ? locals.get(expression.substring("local.".length())) : null;
            if (local != null) {
                return values(local);
            }
            if (expression.startsWith("merge(")) {
                return HclText.arguments(expression, "merge(".length()).stream()
                        .map(this::values)
                        .collect(Collectors.joining(", ", "merge(", ")"));
            }
            Optional<Map<String, String>> entries = HclText.object(expression);
            if (entries.isPresent()) {
                return object(entries.get());
            }
        }
        hasUnknownNames = true;
        return "var.placeholders";
    }

    private String object(Map<String, String> entries) {
        StringBuilder object = new StringBuilder("{\n");
        entries.forEach((name, value) -> {
            if (declare(value)) {
                object.append(name + " = " + value + "\n");
            } else {
                unknown.add(name);
                object.append(name + " = try(var.placeholders." + name + ", local.nonet_guesses." + name
                        + ", \"placeholder\")\n");
            }
        });
        return object + "}";
    }

    /** Takes over what an expression refers to. Returns false, and takes nothing, if its value cannot be known. */
    private boolean declare(String expression) {
        Map<String, String> needed = new HashMap<>();
        Deque<String> open = new ArrayDeque<>(List.of(expression));
        while (!open.isEmpty()) {
            for (MatchResult reference :
                    REFERENCE.matcher(HclText.code(open.pop())).results().toList()) {
                String kind = reference.group(1);
                String name = reference.group(2);
                if (KNOWN_ON_APPLY.contains(kind) || module.blocks().containsKey("resource " + kind + " " + name)) {
                    return false;
                }
                if (needed.containsKey(reference.group()) || declarations.containsKey(reference.group())) {
                    continue;
                }
                if (kind.equals("local") && locals.containsKey(name)) {
                    needed.put(reference.group(), "locals {\n" + name + " = " + locals.get(name) + "\n}\n");
                    open.push(locals.get(name));
                } else if (kind.equals("var") && module.blocks().containsKey("variable " + name)) {
                    Optional<String> variable = variable(name);
                    if (variable.isEmpty()) {
                        return false;
                    }
                    needed.put(reference.group(), variable.get());
                }
            }
        }
        declarations.putAll(needed);
        return true;
    }

    private Optional<String> variable(String name) {
        String type = module.typeOf(name);
        return module.valueOf(name)
                .map(value -> "variable \"" + name + "\" {\ntype = " + type + "\ndefault = " + value + "\n}\n");
    }

    static Path pathOf(String key) {
        return Path.of("/" + key);
    }
}
