package io.nonet.agentfiles.internal.template;

import static io.nonet.agentfiles.internal.template.Values.print;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import io.nonet.agentfiles.internal.template.Tag.Kind;
import io.nonet.topology.profiles.internal.AgentText.Line;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a template in one of the supported languages, such as Jinja or Terraform. Where a condition is unknown, it keeps all branches,
 * and marks their lines.
 */
final class Template {
    static final NestedTemplates NESTED = new NestedTemplates() {
        @Override
        public JsonNode value(String text, Language language, Scope scope) {
            return Template.value(text, language, scope);
        }

        @Override
        public JsonNode file(List<JsonNode> arguments, Scope scope) {
            return Template.file(arguments, scope);
        }

        @Override
        public JsonNode text(String file, String text, Language language, Scope scope) {
            return printedValue(file, text, language, scope);
        }
    };

    private static final String BY_VERSION = "a result whose type differs between versions of Ansible";
    private static final int STEPS_OF_CALL = 50;
    private static final Pattern LOOP =
            Pattern.compile("(?s)\\(?(\\w++)(?:\\s*+,\\s*+(\\w++))?\\)?\\s++in\\s++(.*?)(?:\\sif\\s(.*))?");
    private static final Pattern CHANGE = Pattern.compile("(\\w++)\\.(append|extend|update|insert|pop)\\(");
    private static final Pattern WORD = Pattern.compile("\\w++");
    private static final Map<String, JsonNode> UNKNOWN_OF_LOOP = Stream.of("previtem", "nextitem", "depth", "depth0")
            .collect(Collectors.toUnmodifiableMap(name -> name, name -> Values.doubtful("loop." + name)));

    /** Empty for a text that is a value, whose place only its user knows. */
    private final String file;

    private final Language language;
    /** It differs from the language where Ansible is told to keep the line feed after a statement. */
    private final Language syntax;

    private final Scope scope;
    private final List<Line> lines;
    private final List<Tag> tags;
    private final Output output;

    private Template(String file, List<Line> lines, Language language, Language syntax, Scope scope) {
        this.file = file;
        this.lines = lines;
        this.language = language;
        this.syntax = syntax;
        this.scope = scope;
        this.tags = Tag.in(Line.join(lines), syntax);
        this.output = new Output(lines);
    }

    /** The same template with an output of its own. */
    private Template(Template other) {
        this.file = other.file;
        this.lines = other.lines;
        this.language = other.language;
        this.syntax = other.syntax;
        this.scope = other.scope;
        this.tags = other.tags;
        this.output = new Output(lines);
    }

    static List<Line> fill(String file, List<Line> lines, Language language, Scope scope) {
        String header = lines.isEmpty() ? "" : lines.get(0).text();
        boolean hasHeader = language == Language.ANSIBLE && header.startsWith("#jinja2:");
        // Blanks before a line mean nothing to an agent.
        if (hasHeader && !header.matches("#jinja2:(\\s*+(lstrip|trim)_blocks\\s*+:\\s*+(True|False)\\s*+,?)*+\\s*+")) {
            return List.of(lines.get(0).with(MissingValue.because("the options after #jinja2")));
        }
        Language syntax = hasHeader && header.matches(".*trim_blocks\\s*+:\\s*+False.*") ? Language.JINJA : language;
        return new Template(file, lines.subList(hasHeader ? 1 : 0, lines.size()), language, syntax, scope).filled();
    }

    private List<Line> filled() {
        run(0, tags.size(), Set.of());
        return output.lines();
    }

    /** All that a template prints. */
    static JsonNode text(String file, String template, Language language, Scope scope) {
        Map<String, JsonNode> before = new HashMap<>(scope.own);
        List<Line> lines =
                fill(file, Line.of(language == Language.TERRAFORM ? template + "\n" : template), language, scope);
        restore(scope, before);
        if (!undecided(lines).isEmpty()) {
            return Values.text(undecided(lines));
        }
        // Ansible gives the result at least the line feeds with which the template ends.
        String text = Line.join(lines);
        int lost = language == Language.TERRAFORM ? 0 : lastLineFeeds(template) - lastLineFeeds(text);
        return Values.text(text + "\n".repeat(Math.max(0, lost)));
    }

    /** The placeholders of the unknown conditions among some lines; empty if there are none. */
    private static String undecided(List<Line> lines) {
        return MissingValue.oneForEachVariable(lines.stream()
                        .flatMap(line -> line.conditions().stream())
                        .toList())
                .map(MissingValue::doubtful)
                .collect(Collectors.joining());
    }

    private static int lastLineFeeds(String text) {
        int count = 0;
        while (text.startsWith("\n", text.length() - 1 - count)) {
            count++;
        }
        return count;
    }

    /** The text of a Jinja template as a value. Since 2.19, Ansible keeps the type if it prints only one value, and has none for nothing. */
    static JsonNode printedValue(String file, String template, Language language, Scope scope) {
        JsonNode value = text(file, template, language, scope);
        String word = template.contains("{{") ? "(True|False|-?\\d[\\d.]*+)?" : "";
        if (value.asText().matches(word)) {
            return new Values.Loose(value.asText());
        }
        return value.asText().matches(word + "\n") ? Values.beyond(BY_VERSION) : inAnyVersion(value, "");
    }

    /** In a value, unlike in a file, Ansible takes a backslash within double braces as it is. */
    static boolean hasBackslashInExpression(String text) {
        return text.contains("\\")
                && Tag.in(text, Language.ANSIBLE).stream()
                        .anyMatch(tag -> tag.kind() == Kind.VALUE && tag.code().contains("\\"));
    }

    /** The result of Terraform's {@code templatefile}, as a value of another template. */
    static JsonNode file(List<JsonNode> arguments, Scope scope) {
        if (arguments.size() != 2 || !arguments.get(1).isObject()) {
            return Values.beyond("the function templatefile with these arguments");
        }
        Scope inner = scope.reading((name, any) -> Optional.ofNullable(
                        arguments.get(1).get(name))
                .map(value ->
                        Values.isUnknown(value) ? Values.text(MissingValue.of(Values.nameAs(name, value))) : value));
        String path = print(arguments.get(0));
        return scope.source
                .template(path)
                .map(template -> text(Folder.resolve("", path), template, Language.TERRAFORM, inner))
                .orElseGet(() -> Values.beyond(Values.absent("the function templatefile", path)));
    }

    /** A template that is the value of a variable. In Terraform one that is only an expression keeps its type. */
    static JsonNode value(String text, Language language, Scope scope) {
        List<Tag> tags = Tag.in(text, language).stream()
                .filter(tag -> tag.kind() != Kind.TEXT || !tag.code().isEmpty())
                .toList();
        if (tags.size() == 1 && tags.get(0).code().equals(text)) {
            return Values.text(text);
        }
        boolean isExpression = tags.size() == 1 && tags.get(0).kind() == Kind.VALUE;
        if (language == Language.TERRAFORM) {
            return isExpression
                    ? Expression.compute(tags.get(0).code(), language, scope, NESTED)
                    : text("", text, language, scope);
        }
        if (hasBackslashInExpression(text)) {
            return Values.beyond("a backslash in an expression");
        }
        return isExpression
                ? inAnyVersion(
                        Expression.compute(tags.get(0).code(), language, scope, NESTED),
                        tags.get(0).code())
                : printedValue("", text, language, scope);
    }

    /**
     * Before 2.19, Ansible prints a variable's value, and reads lists, maps and truth values back from that. Later it keeps the type.
     *
     * @param code empty unless the value is one expression
     */
    private static JsonNode inAnyVersion(JsonNode value, String code) {
        if (value.isNull() || value instanceof Values.Sequence) {
            return Values.beyond(BY_VERSION);
        }
        if (value.isNumber()) {
            return code.matches("\\w++") && !code.matches("\\d++")
                    ? value
                    : new Values.Loose(PythonSemantics.str(value));
        }
        if (!value.isTextual() || code.matches("(?s).*\\|\\s*+(string|to_json|to_nice_json)")) {
            return value;
        }
        if (value.asText().matches("True|False")) {
            return new Values.Loose(value.asText());
        }
        return value.asText().matches("(?s)(\\[|\\{(?!\\{)).*")
                ? Values.because(BY_VERSION, Values.unknown(value))
                : value;
    }

    private static void restore(Scope scope, Map<String, JsonNode> own) {
        scope.own.clear();
        scope.own.putAll(own);
    }

    private void run(int from, int to, Set<String> conditions) {
        boolean isAllowed = scope.enter();
        for (int at = from; at < to; at++) {
            Tag tag = tags.get(at);
            if (!isAllowed || !scope.allows(1 + tag.code().length() / 100)) {
                giveUp(Scope.TOO_MUCH, tag, conditions);
                break;
            }
            List<Integer> parts = tag.opens() ? parts(at, to) : List.of(at);
            // The tools refuse a block that does not end.
            if (parts.getLast() == tags.size()) {
                giveUp("a block without an end", tag, conditions);
            }
            switch (tag.kind()) {
                case TEXT -> output.text(tag, conditions);
                case VALUE, NAME -> value(tag, conditions);
                case UNKNOWN -> giveUp("the statement " + tag.code(), tag, conditions);
                case IF -> choose(parts, conditions);
                case FOR -> loop(parts, conditions);
                case INCLUDE -> include(tag, conditions);
                case IMPORT -> forgetImported(tag);
                case MACRO -> define(parts, conditions);
                default -> set(tag, conditions);
            }
            at = parts.getLast();
        }
        scope.leave();
    }

    /** Prints a placeholder for whole settings. */
    private void giveUp(String construct, Tag tag, Set<String> conditions) {
        output.value("\n" + print(located(Values.beyond(construct), tag)) + "\n", tag, conditions);
    }

    /** The positions of a block's first tag, of those that begin its other branches, and of its end. */
    private List<Integer> parts(int first, int to) {
        List<Integer> parts = new ArrayList<>(List.of(first));
        int depth = 0;
        int at = first + 1;
        for (; at < to && (depth > 0 || tags.get(at).kind() != Kind.END); at++) {
            Kind kind = tags.get(at).kind();
            if (depth == 0 && (kind == Kind.ELSE || kind == Kind.ELSE_IF)) {
                parts.add(at);
            }
            depth += tags.get(at).opens() ? 1 : kind == Kind.END ? -1 : 0;
        }
        parts.add(at);
        return parts;
    }

    private void value(Tag tag, Set<String> conditions) {
        if (forgetChanged(tag)) {
            return;
        }
        JsonNode value = compute(tag.code(), tag);
        String text;
        if (language == Language.TERRAFORM) {
            text = TerraformValues.print(value).asText();
        } else if (tag.kind() == Kind.NAME || value.isTextual() || (value.isNull() && language == Language.ANSIBLE)) {
            text = print(value);
        } else {
            text = PythonSemantics.str(value);
        }
        JsonNode printed = scope.allows(text.length() / 100) ? Values.text(text) : Values.beyond(Scope.TOO_MUCH);
        output.value(print(located(Values.because("the text of such a value", printed), tag)), tag, conditions);
    }

    private void choose(List<Integer> parts, Set<String> outer) {
        Set<String> conditions = new HashSet<>(outer);
        for (int i = 0; i + 1 < parts.size(); i++) {
            Tag branch = tags.get(parts.get(i));
            JsonNode condition = branch.kind() == Kind.ELSE ? Values.truth(true) : condition(branch.code(), branch);
            Optional<Boolean> holds = Values.holds(condition);
            if (holds.isEmpty() && becomesMissingValue(parts, condition, outer)) {
                return;
            }
            if (holds.isEmpty()) {
                conditions.addAll(MissingValue.namesIn(Values.unknown(condition).asText()));
            }
            if (holds.orElse(true)) {
                run(parts.get(i) + 1, parts.get(i + 1), Set.copyOf(conditions));
            }
            if (holds.orElse(false)) {
                return;
            }
        }
    }

    /** Prints one placeholder for a block that is part of a value, whose branches cannot stand side by side. */
    private boolean becomesMissingValue(List<Integer> parts, JsonNode cause, Set<String> conditions) {
        Tag first = tags.get(Math.min(parts.get(0) + 1, tags.size() - 1));
        boolean beginsWithComma =
                first.kind() == Kind.TEXT && first.code().stripLeading().startsWith(",");
        if (!output.isInString() && (beginsWithComma || !output.awaitsValue())) {
            return false;
        }
        output.value(print(Values.unknown(cause)), tags.get(parts.get(0)), conditions);
        return true;
    }

    private void loop(List<Integer> parts, Set<String> outer) {
        Tag tag = tags.get(parts.get(0));
        Matcher loop = LOOP.matcher(tag.code());
        boolean isUsual = loop.matches();
        JsonNode items = isUsual ? compute(loop.group(3), tag) : Values.beyond("a loop in this form");
        JsonNode all = items.isContainerNode()
                ? items
                : located(Values.because("a loop over a single value", Values.unknown(items)), tag);
        if (!all.isContainerNode() && becomesMissingValue(parts, all, outer)) {
            return;
        }
        Map<String, JsonNode> before = new HashMap<>(scope.own);
        Set<String> conditions = new HashSet<>(outer);
        List<Round> rounds = new ArrayList<>();
        Map<String, JsonNode> within = setLater(parts.getLast());
        within.putAll(before);
        restore(scope, within);
        for (Round round : isUsual ? rounds(loop, all) : List.of(new Round(Map.of(), all))) {
            scope.own.putAll(round.variables);
            JsonNode isThere = isUsual && loop.group(4) != null && all.isContainerNode()
                    ? condition(loop.group(4), tag)
                    : round.isThere;
            if (Values.holds(isThere).orElse(true) && scope.allows(1)) {
                rounds.add(new Round(round.variables, isThere));
            }
        }
        for (int i = 0; i < rounds.size() && scope.allows(1); i++) {
            // What a round sets is gone after it.
            restore(scope, within);
            scope.own.putAll(rounds.get(i).variables);
            if (language != Language.TERRAFORM) {
                scope.own.put("loop", position(i, rounds.size()));
            }
            Set<String> own = new HashSet<>(outer);
            if (Values.holds(rounds.get(i).isThere).isEmpty()) {
                own.addAll(MissingValue.namesIn(
                        Values.unknown(rounds.get(i).isThere).asText()));
            }
            conditions.addAll(own);
            run(parts.get(0) + 1, parts.get(1), own);
        }
        restore(scope, within);
        if (parts.size() > 2
                && rounds.stream().allMatch(round -> Values.holds(round.isThere).isEmpty())) {
            run(parts.get(1) + 1, parts.get(2), conditions);
        }
        restore(scope, before);
    }

    /** Within a loop, Jinja may take a variable as undefined that the template sets after it. */
    private Map<String, JsonNode> setLater(int end) {
        Map<String, JsonNode> variables = new HashMap<>();
        tags.stream()
                .skip(end)
                .filter(tag -> tag.kind() == Kind.SET && scope.allows(1))
                .forEach(tag -> variables.put(
                        tag.code().replaceFirst("(?s)\\W.*", ""),
                        Values.doubtful("a variable that the template sets further down")));
        return variables;
    }

    /** @param isThere unknown if the round may not take place */
    private record Round(Map<String, JsonNode> variables, JsonNode isThere) {}

    private static JsonNode position(int index, int length) {
        ObjectNode position = Values.map().setAll(UNKNOWN_OF_LOOP);
        return position.put("index", index + 1)
                .put("revindex0", length - index - 1)
                .put("index0", index)
                .put("revindex", length - index)
                .put("length", length)
                .put("first", index == 0)
                .put("last", index + 1 == length);
    }

    /** Jinja goes through the keys of a map, and unpacks pairs. Terraform has the key or the index before the value. */
    private List<Round> rounds(Matcher loop, JsonNode given) {
        boolean isTerraform = language == Language.TERRAFORM;
        JsonNode all = isTerraform && given.isObject() ? TerraformValues.each(given, same -> same) : given;
        List<JsonNode> items = all.isContainerNode() ? Values.items(all) : List.of(Values.unknown(all));
        List<JsonNode> keys = Values.keys(all);
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            JsonNode key = all.isObject() ? keys.get(i) : all.isArray() ? Values.number(i) : items.get(i);
            JsonNode item = all.isObject() && !isTerraform ? key : items.get(i);
            Map<String, JsonNode> variables = new HashMap<>(Map.of(loop.group(1), item));
            if (loop.group(2) != null) {
                boolean isPair = item.isArray() && item.size() == 2;
                variables.put(loop.group(1), isTerraform ? key : isPair ? item.get(0) : Values.unknown(item));
                variables.put(loop.group(2), isTerraform ? item : isPair ? item.get(1) : Values.unknown(item));
            }
            rounds.add(new Round(variables, all.isContainerNode() ? Values.truth(true) : item));
        }
        return rounds;
    }

    /** Jinja drops the last line feed of the other template. */
    private void include(Tag tag, Set<String> conditions) {
        JsonNode name = compute(tag.code().replaceFirst("( ignore missing)?( with context)?$", ""), tag);
        Optional<String> text = scope.source.template(print(name));
        Map<String, JsonNode> before = new HashMap<>(scope.own);
        String lineFeed = "";
        JsonNode missing =
                located(Values.because(Values.absent("the include", print(name)), Values.unknown(name)), tag);
        List<Line> other = Line.of(text.orElse(print(missing) + "\n\n"));
        for (Line line : new Template(print(name), other, language, syntax, scope).filled()) {
            output.value(lineFeed + line.text(), tag, line.under(conditions).conditions());
            lineFeed = "\n";
        }
        restore(scope, before);
    }

    private void set(Tag tag, Set<String> conditions) {
        if (forgetChanged(tag) || (tag.kind() != Kind.SET && tag.kind() != Kind.SET_BLOCK)) {
            return;
        }
        String[] sides = tag.code().split("=", 2);

        // Of a namespace, the whole is unknown then.
        for (String target : sides[0].split(",", -1)) {
            String name = target.strip().replaceFirst("(?s)\\W.*", "");
            if (tag.kind() == Kind.SET_BLOCK || sides.length == 1) {
                scope.own.put(name, located(Values.beyond("the statement set with a block"), tag));
            } else if (!name.equals(sides[0].strip())) {
                scope.own.put(name, located(Values.beyond("the statement set for " + sides[0].strip()), tag));
            } else {
                scope.own.put(
                        name, conditions.isEmpty() ? compute(sides[1], tag) : Values.text(MissingValue.of(conditions)));
            }
        }
    }

    private void forgetImported(Tag tag) {
        JsonNode unknown = located(Values.beyond("the statement import"), tag);
        WORD.matcher(tag.code().replaceFirst("(?s)^.*?\\s(import|as)\\s", ""))
                .results()
                .forEach(name -> scope.own.put(name.group(), unknown));
    }

    /** A macro sees the variables around its definition, and not those of its caller. */
    private void define(List<Integer> parts, Set<String> conditions) {
        Tag tag = tags.get(parts.get(0));
        String name = tag.code().replaceFirst("(?s)\\W.*", "");
        Map<String, JsonNode> around = new HashMap<>(scope.own);
        around.putAll(setLater(parts.getLast()));
        tags.stream()
                .skip(parts.getLast())
                .filter(later -> later.kind() == Kind.MACRO && scope.allows(1))
                .map(later -> later.code().replaceFirst("(?s)\\W.*", ""))
                .forEach(later -> around.put(later, Values.beyond("the macro " + later + " before its definition")));
        Macro macro = new Macro(
                name, tag.code().substring(name.length()).strip(), Template::defaultOfParameter, variables -> {
                    if (!scope.allows(STEPS_OF_CALL + lines.size() / 10)) {
                        return Values.beyond(Scope.TOO_MUCH);
                    }
                    Map<String, JsonNode> callers = new HashMap<>(scope.own);
                    restore(scope, around);
                    scope.own.putAll(variables);
                    JsonNode text = new Template(this).printed(parts.get(0) + 1, parts.getLast());
                    restore(scope, callers);
                    return text;
                });
        around.put(name, new POJONode(macro));
        scope.own.put(name, conditions.isEmpty() ? new POJONode(macro) : Values.text(MissingValue.of(conditions)));
    }

    /** What the body of a macro prints. Since 2.19, Ansible keeps the type if that is only one value. */
    private JsonNode printed(int from, int to) {
        run(from, to, Set.of());
        List<Line> printed = output.lines();
        if (!undecided(printed).isEmpty()) {
            return Values.text(undecided(printed));
        }
        return printed.size() == 1 ? new Values.Loose(Line.join(printed)) : Values.text(Line.join(printed));
    }

    /** A list that a template changes is unknown from then on. */
    private boolean forgetChanged(Tag tag) {
        Matcher change = CHANGE.matcher(tag.code());
        boolean changes = change.find();
        if (changes) {
            scope.own.put(change.group(1), located(Values.beyond("the method " + change.group(2)), tag));
        }
        return changes;
    }

    private JsonNode compute(String code, Tag tag) {
        return located(Expression.compute(code, language, scope, NESTED), tag);
    }

    private JsonNode condition(String code, Tag tag) {
        return located(Expression.condition(code, language, scope, NESTED), tag);
    }

    private JsonNode located(JsonNode value, Tag tag) {
        return file.isEmpty() ? value : Values.explained(value, reason -> reason.at(file + ":" + output.lineOf(tag)));
    }

    /** A value is a template, too. */
    static JsonNode filled(JsonNode value, Scope scope) {
        if (value.isArray()) {
            return Values.list(Values.items(value).stream()
                    .map(item -> filled(item, scope))
                    .toList());
        }
        if (value.isObject()) {
            ObjectNode map = Values.map();
            value.properties().forEach(entry -> map.set(entry.getKey(), filled(entry.getValue(), scope)));
            return map;
        }
        if (!scope.allows(1)) {
            return Values.beyond(Scope.TOO_MUCH);
        }
        boolean isTemplate = value.isTextual() && value.asText().contains("{");
        return scope.located(isTemplate ? Template.value(value.asText(), Language.ANSIBLE, scope) : value, value);
    }

    private static JsonNode defaultOfParameter(String code) {
        return Expression.compute(code, Language.JINJA, new Scope(Map.of(), (_, _) -> Optional.empty()), NESTED);
    }
}
