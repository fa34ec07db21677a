package io.nonet.topology.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.internal.HclLexer;
import io.nonet.topology.internal.Hole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds where Terraform renders a template, and with which values: those of defaults, of {@code terraform.tfvars}, and of a module's callers. */
final class TerraformCalls {
    private static final Pattern CALL =
            Pattern.compile("\\btemplatefile\\s*+\\(|\"template_file\"\\s++\"[\\w-]++\"\\s*+\\{");
    private static final Pattern FILE = Pattern.compile("([\\w./-]++)\"[^\\w.]*+$");
    private static final int DEEPEST = 4;
    private static final int MOST_CALLERS = 10;

    private final Folder folder;
    /** The entries of each module's files, by its folder. */
    private final Map<String, List<Map.Entry<String, String>>> modules = new LinkedHashMap<>();

    private final Map<String, List<JsonNode>> calls = new HashMap<>();

    TerraformCalls(Folder folder) {
        this.folder = folder;
        List<String> files = folder.below("", ".*\\.tf");
        files.forEach(file -> modules.computeIfAbsent(Folder.of(file), any -> new ArrayList<>())
                .addAll(entries(code(file))));
        files.forEach(this::read);
    }

    /** The variables of each call of a template; none if nothing calls it. */
    List<JsonNode> of(String template) {
        return calls.getOrDefault(template, List.of()).stream().distinct().toList();
    }

    /** What <code>${var.x}</code> means in a module's own text, for each of its callers. */
    List<Scope.Source> sources(String module) {
        return sources(module, 0);
    }

    private String code(String file) {
        return HclLexer.withoutComments(folder.text(file));
    }

    private void read(String file) {
        String code = code(file);
        for (Matcher call = CALL.matcher(code); call.find(); ) {
            int end = HclLexer.find(code, call.end(), ")}");
            String inner = code.substring(call.end(), end);
            int comma = HclLexer.find(inner, 0, ",");
            boolean isFunction = call.group().endsWith("(");
            String path = isFunction
                    ? inner.substring(0, comma)
                    : value(entries(inner), "template").orElse("");
            String variables = isFunction
                    ? inner.substring(Math.min(comma + 1, inner.length())).replaceFirst(",\\s*+$", "")
                    : value(entries(inner), "vars").orElse("{}");
            template(path, Folder.of(file)).ifPresent(template -> sources(Folder.of(file))
                    .forEach(source -> calls.computeIfAbsent(template, any -> new ArrayList<>())
                            .add(variables(variables.strip(), source))));
        }
    }

    private Optional<String> template(String code, String module) {
        Matcher end = FILE.matcher(code.substring(Math.max(0, code.length() - 300)));
        return end.find()
                ? folder.find(end.group(1).replaceFirst("^/", ""), Folder.above(module).stream())
                : Optional.empty();
    }

    /** One by one, so that one which is not understood leaves the others known. */
    private static JsonNode variables(String code, Scope.Source source) {
        if (!code.startsWith("{")) {
            return compute(code, new Scope(Map.of(), source));
        }
        ObjectNode values = Values.map();
        entries(code.substring(1)).forEach(entry -> {
            JsonNode value = compute(entry.getValue(), new Scope(Map.of(), source));
            // The user knows the template's name for it.
            values.set(entry.getKey(), Values.isUnknown(value) ? Values.text(Hole.of(entry.getKey())) : value);
        });
        return values;
    }

    private List<Scope.Source> sources(String module, int depth) {
        List<Scope.Source> sources = new ArrayList<>();
        modules.forEach((caller, entries) -> entries.stream()
                .filter(entry -> depth < DEEPEST && entry.getKey().startsWith("module "))
                .map(entry -> entries(entry.getValue().substring(1)))
                .filter(arguments -> value(arguments, "source")
                        .filter(path -> path.startsWith("\".")
                                && Folder.resolveFolder(caller, path.replace("\"", ""))
                                        .equals(module))
                        .isPresent())
                .limit(MOST_CALLERS)
                .forEach(arguments ->
                        sources(caller, depth + 1).forEach(outer -> sources.add(source(module, arguments, outer)))));
        if (sources.isEmpty()) {
            String values = folder.below(module, "terraform\\.tfvars|[^/]*\\.auto\\.tfvars").stream()
                    .map(this::code)
                    .collect(Collectors.joining("\n"));
            sources.add(source(module, entries(values), (name, scope) -> Optional.empty()));
        }
        return sources.subList(0, Math.min(MOST_CALLERS, sources.size()));
    }

    private Scope.Source source(String module, List<Map.Entry<String, String>> arguments, Scope.Source outer) {
        List<Map.Entry<String, String>> own = modules.getOrDefault(module, List.of());
        return (name, scope) -> {
            String[] parts = name.split("\\.", -1);
            if (parts.length == 2 && parts[0].equals("var")) {
                return value(arguments, parts[1])
                        .map(code -> compute(code, new Scope(Map.of(), outer)))
                        .or(() -> value(own, "variable " + parts[1])
                                .flatMap(block -> value(entries(block.substring(1)), "default"))
                                .map(code -> compute(code, scope)));
            }
            if (parts.length == 2 && parts[0].equals("local")) {
                return own.stream()
                        .filter(entry -> entry.getKey().equals("locals"))
                        .flatMap(entry -> value(entries(entry.getValue().substring(1)), parts[1]).stream())
                        .findFirst()
                        .map(code -> compute(code, scope));
            }
            return parts.length == 1 ? Optional.of(Values.text(Hole.of(name))) : Optional.empty();
        };
    }

    private static JsonNode compute(String code, Scope scope) {
        return Expression.compute(code, Language.TERRAFORM, scope);
    }

    private static Optional<String> value(List<Map.Entry<String, String>> entries, String key) {
        return entries.stream()
                .filter(entry -> entry.getKey().equals(key))
                .map(Map.Entry::getValue)
                .reduce((earlier, later) -> later);
    }

    /** The code of each attribute by its name, and of each block by its type and labels. That of a block begins with its brace. */
    private static List<Map.Entry<String, String>> entries(String body) {
        List<Map.Entry<String, String>> entries = new ArrayList<>();
        for (int at = 0; at < body.length(); ) {
            int sign = HclLexer.find(body, at, "=:{}\n,");
            int end = sign;
            if (sign < body.length() && "=:{".indexOf(body.charAt(sign)) >= 0) {
                int start = body.charAt(sign) == '{' ? sign : sign + 1;
                end = HclLexer.find(body, start, "}\n,");
                String value = body.substring(start, end).strip();
                if (!value.isEmpty()) {
                    entries.add(Map.entry(
                            body.substring(at, sign).replace("\"", "").strip().replaceAll("\\s+", " "), value));
                }
            }
            at = end + 1;
        }
        return entries;
    }
}
