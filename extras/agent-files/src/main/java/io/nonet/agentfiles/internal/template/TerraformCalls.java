package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.settings.internal.HclText;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the values with which Terraform renders a template: those of defaults, of files of values, and of a module's callers. */
final class TerraformCalls {
    private static final Pattern HEREDOC = Pattern.compile("(?s)<<-?+(\\w++)\\R(.*\\n)\\s*+\\1");
    private static final Pattern INDENT = Pattern.compile("(?m)^(?<!~}\\n)([ \\t]*+)(?=\\S)([$%]\\{~)?");
    private static final int DEEPEST = 6;
    private static final int MOST_CALLERS = 26;

    private final Folder folder;
    private final TerraformModules modules;

    TerraformCalls(Folder folder) {
        this.folder = folder;
        this.modules = new TerraformModules(folder);
    }

    /** The variables of each call of a template; none if nothing calls it. */
    List<JsonNode> of(String template, Map<String, JsonNode> given) {
        return modules.usesOf(template).stream()
                .flatMap(use -> sources(use.module()).stream().map(source -> variables(use, new Scope(given, source))))
                .collect(Collectors.toMap(
                        values -> MissingValue.plain(values.toString()),
                        values -> values,
                        (first, same) -> first,
                        LinkedHashMap::new))
                .values()
                .stream()
                .toList();
    }

    /** What <code>${var.x}</code> means in a module's own text, for each of its callers. */
    List<Scope.Source> sources(String module) {
        return sources(modules.in(module), 0);
    }

    /** They are computed one by one, so that one which is not understood leaves the others known. */
    private static JsonNode variables(TemplateUse use, Scope scope) {
        JsonNode all = compute(use.values(), scope);
        ObjectNode values = Values.map();
        all.properties().forEach(entry -> {
            JsonNode value = use.hasOnlyTexts() ? TerraformValues.print(entry.getValue()) : entry.getValue();
            // The user knows the template's name for it.
            boolean isText = value.asText().contains("\n");
            values.set(
                    entry.getKey(),
                    Values.isUnknown(value) && !isText
                            ? Values.text(MissingValue.of(Values.nameAs(entry.getKey(), value)))
                            : value);
        });
        return values;
    }

    private List<Scope.Source> sources(TerraformModule module, int depth) {
        List<Scope.Source> sources = new ArrayList<>();
        for (TerraformModules.Caller caller : modules.callersOf(module)) {
            Map<String, String> arguments = caller.module().entriesOf(caller.block());
            List<Scope.Source> outers = depth < DEEPEST && sources.size() < MOST_CALLERS
                    ? sources(caller.module(), depth + 1)
                    : List.of((name, scope) -> Optional.of(Values.unknown()));
            outers.forEach(outer -> sources.add(source(
                    module,
                    scope -> outer.find("path.root", scope),
                    (name, scope) -> Optional.ofNullable(arguments.get(name))
                            .map(code -> compute(code, scope.reading(outer))))));
        }
        return sources.isEmpty()
                ? List.of(source(module, scope -> Optional.of(pathOf(module)), ofRoot(module)))
                : sources;
    }

    /** Nothing tells which file a user names with {@code -var-file}, so a value is unknown if that would change it. */
    private Scope.Source ofRoot(TerraformModule module) {
        List<TerraformModule> environments = new ArrayList<>(List.of(module));
        modules.environmentsOf(module).stream()
                .filter(file -> !Folder.name(file).matches("(?i).*(example|sample|template).*"))
                .forEach(file -> environments.add(modules.withValuesOf(module, file)));
        return (name, scope) -> {
            List<JsonNode> values = environments.stream()
                    .flatMap(one -> one.valueOf(name).stream())
                    .map(code -> compute(code, scope))
                    .distinct()
                    .toList();
            return values.size() > 1
                    ? Optional.of(Values.text(MissingValue.of("var." + name)))
                    : values.stream().findFirst().map(value -> asDefault("var." + name, value));
        };
    }

    private static JsonNode pathOf(TerraformModule module) {
        return Values.text("/" + module.folder());
    }

    /**
     * @param root has the path of the module in which Terraform runs
     * @param given has the values of the module's variables by their own names
     */
    private Scope.Source source(TerraformModule module, Function<Scope, Optional<JsonNode>> root, Scope.Source given) {
        Scope.Source names = names(module, given);
        return new Scope.Source() {
            @Override
            public Optional<JsonNode> find(String name, Scope scope) {
                return switch (name) {
                    case "path.module" -> Optional.of(pathOf(module));
                    case "path.root", "path.cwd" -> root.apply(scope);
                    default -> names.find(name, scope);
                };
            }

            @Override
            public String placeOf(JsonNode written) {
                for (String file : module.files()) {
                    int at = folder.text(file).indexOf(written.asText());
                    if (at >= 0) {
                        return file + ":"
                                + (folder.text(file).substring(0, at) + ".")
                                        .lines()
                                        .count();
                    }
                }
                return "";
            }

            @Override
            public Optional<String> template(String name) {
                return folder.find(name, Stream.of(module.folder())).map(folder::include);
            }
        };
    }

    private JsonNode asDefault(String name, JsonNode value) {
        folder.defaults.putIfAbsent(name, value);
        return value;
    }

    private Scope.Source names(TerraformModule module, Scope.Source given) {
        Map<String, String> locals = module.entriesOf("locals");
        return (name, scope) -> {
            String[] parts = name.split("\\.", -1);
            if (parts.length == 2 && parts[0].equals("var")) {
                Map<String, String> declared = module.entriesOf("variable " + parts[1]);
                return given.find(parts[1], scope)
                        .filter(value -> !value.isNull() || !"false".equals(declared.get("nullable")))
                        .or(() -> Optional.ofNullable(declared.get("default"))
                                .map(code -> asDefault(name, compute(code, scope))))
                        .map(value -> Values.because(
                                "the type of var." + parts[1],
                                TerraformValues.converted(value, module.typeOf(parts[1]))));
            }
            if (parts.length == 2 && parts[0].equals("local")) {
                return Optional.ofNullable(locals.get(parts[1])).map(code -> compute(code, scope));
            }
            return parts.length == 1 ? Optional.of(Values.text(MissingValue.of(name))) : Optional.empty();
        };
    }

    /** Terraform strips at each tilde first. So a line after one keeps its blanks, and one that begins with one has none. */
    private static String unindented(String text) {
        int least = INDENT.matcher(text)
                .results()
                .mapToInt(found -> found.group(2) == null ? found.group(1).length() : 0)
                .min()
                .orElse(0);
        return INDENT.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(found.group().substring(least)));
    }

    private static JsonNode compute(String code, Scope scope) {
        JsonNode value = scope.located(valueOf(code, scope), Values.text(code));
        // The entries of an object have lines of their own.
        if (value instanceof ObjectNode map && !Values.isExact(map)) {
            HclText.object(code).orElse(Map.of()).forEach((name, inner) -> {
                if (map.has(name)) {
                    map.set(name, scope.located(map.get(name), Values.text(inner)));
                }
            });
        }
        return value;
    }

    private static JsonNode valueOf(String code, Scope scope) {
        Matcher heredoc = HEREDOC.matcher(code);
        if (heredoc.matches()) {
            return Template.text(
                    "",
                    code.startsWith("<<-") ? unindented(heredoc.group(2)) : heredoc.group(2),
                    Language.TERRAFORM,
                    scope);
        }
        JsonNode value = Expression.compute(code, Language.TERRAFORM, scope, Template.NESTED);
        Optional<Map<String, String>> entries = Values.isUnknown(value) && code.endsWith("}") && scope.allows(1)
                ? HclText.object(code)
                : Optional.empty();
        if (entries.isEmpty()) {
            return value;
        }
        ObjectNode map = Values.map();
        entries.get().forEach((name, inner) -> map.set(name, compute(inner, scope)));
        return map;
    }
}
