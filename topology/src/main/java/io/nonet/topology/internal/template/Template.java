package io.nonet.topology.internal.template;

import static io.nonet.topology.internal.template.Values.print;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.internal.AgentText.Line;
import io.nonet.topology.internal.Hole;
import io.nonet.topology.internal.template.Tag.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills in a template. Where a condition is unknown, it keeps all branches, and marks their lines. */
final class Template {
    private static final Pattern LOOP =
            Pattern.compile("(?s)\\(?(\\w++)(?:\\s*+,\\s*+(\\w++))?\\)?\\s++in\\s++(.*?)(?:\\sif\\s(.*))?");
    private static final Pattern CHANGE = Pattern.compile("(\\w++)\\.(?:append|extend|update|insert|pop)\\(");

    private final Language language;
    private final Scope scope;
    private final List<Tag> tags;
    private final Output output;

    private Template(List<Line> lines, Language language, Scope scope) {
        this.language = language;
        this.scope = scope;
        this.tags = Tag.in(Line.join(lines), language);
        this.output = new Output(lines);
    }

    static List<Line> fill(List<Line> lines, Language language, Scope scope) {
        Template template = new Template(lines, language, scope);
        template.run(0, template.tags.size(), Set.of());
        return template.output.lines();
    }

    /** A template that is the value of a variable. One that is only an expression keeps its type. */
    static JsonNode value(String text, Language language, Scope scope) {
        List<Tag> tags = Tag.in(text, language).stream()
                .filter(tag -> tag.kind() != Kind.TEXT || !tag.code().isBlank())
                .toList();
        if (tags.stream().allMatch(tag -> tag.kind() == Kind.TEXT)) {
            return Values.text(text);
        }
        if (tags.size() == 1 && tags.get(0).kind() == Kind.VALUE) {
            return Expression.compute(tags.get(0).code(), language, scope);
        }
        List<Line> lines = fill(Line.of(text), language, scope);
        List<String> conditions = lines.stream()
                .flatMap(line -> line.conditions().stream())
                .distinct()
                .toList();
        String filled = conditions.isEmpty() ? Line.join(lines).strip() : Hole.of(conditions);
        return filled.matches("(?i)true|false") ? Values.truth(Boolean.parseBoolean(filled)) : Values.text(filled);
    }

    private void run(int from, int to, Set<String> conditions) {
        boolean isAllowed = scope.enter();
        for (int at = from; at < to; at++) {
            Tag tag = tags.get(at);
            if (!isAllowed || !scope.allows(1 + tag.code().length() / 100)) {
                output.value("\n" + Hole.of("") + "\n", tag, conditions);
                break;
            }
            List<Integer> parts = tag.opens() ? parts(at, to) : List.of(at);
            switch (tag.kind()) {
                case TEXT -> output.text(tag, conditions);
                case VALUE -> value(tag, conditions);
                case IF -> choose(parts, conditions);
                case FOR -> loop(parts, conditions);
                case INCLUDE -> include(tag, conditions);
                default -> set(tag, conditions);
            }
            at = parts.get(parts.size() - 1);
        }
        scope.leave();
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
        JsonNode value = compute(tag.code());
        String text = print(value);
        if (value.isBoolean() && language == Language.JINJA && output.isInString()) {
            text = value.asBoolean() ? "True" : "False";
        }
        output.value(scope.allows(text.length() / 100) ? text : Hole.of(""), tag, conditions);
    }

    private void choose(List<Integer> parts, Set<String> outer) {
        Set<String> conditions = new HashSet<>(outer);
        for (int i = 0; i + 1 < parts.size(); i++) {
            Tag branch = tags.get(parts.get(i));
            JsonNode condition = branch.kind() == Kind.ELSE ? Values.truth(true) : compute(branch.code());
            Optional<Boolean> holds = Values.holds(condition);
            if (holds.isEmpty() && becomesHole(parts, condition, outer)) {
                return;
            }
            if (holds.isEmpty()) {
                conditions.addAll(Hole.namesIn(condition.asText()));
            }
            if (holds.orElse(true)) {
                run(parts.get(i) + 1, parts.get(i + 1), Set.copyOf(conditions));
            }
            if (holds.orElse(false)) {
                return;
            }
        }
    }

    /** Prints one hole for a block that is part of a value, whose branches cannot stand side by side. */
    private boolean becomesHole(List<Integer> parts, JsonNode cause, Set<String> conditions) {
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
        String code = tags.get(parts.get(0)).code();
        Matcher loop = LOOP.matcher(code);
        boolean isUsual = loop.matches();
        JsonNode all = isUsual ? compute(loop.group(3)) : Values.unknown(compute(code));
        boolean isKnown = all.isContainerNode() || all.isNull();
        if (!isKnown && becomesHole(parts, all, outer)) {
            return;
        }
        List<JsonNode> items = isKnown ? Values.items(all) : List.of(Values.unknown(all));
        Map<String, JsonNode> before = new HashMap<>(scope.own);
        for (int i = 0; i < items.size() && scope.allows(1); i++) {
            JsonNode key = all.isObject() ? Values.keys(all).get(i) : isKnown ? Values.number(i) : items.get(i);
            JsonNode isThere = isKnown ? Values.truth(true) : items.get(i);
            if (isUsual) {
                bind(
                        loop,
                        all.isObject() || language == Language.TERRAFORM ? Optional.of(key) : Optional.empty(),
                        items.get(i));
                isThere = isKnown && loop.group(4) != null ? compute(loop.group(4)) : isThere;
            }
            scope.own.put(
                    "loop",
                    Values.map()
                            .put("index", i + 1)
                            .put("index0", i)
                            .put("first", i == 0)
                            .put("last", i + 1 == items.size()));
            Set<String> conditions = new HashSet<>(outer);
            conditions.addAll(Hole.namesIn(isThere.asText()));
            if (Values.holds(isThere).orElse(true)) {
                run(parts.get(0) + 1, parts.get(1), conditions);
            }
        }
        scope.own.keySet().retainAll(before.keySet());
        before.computeIfPresent("loop", scope.own::put);
    }

    /** Jinja goes through the keys of a map, and unpacks pairs. Terraform has the key or the index before the value. */
    private void bind(Matcher loop, Optional<JsonNode> key, JsonNode item) {
        if (loop.group(2) == null) {
            scope.own.put(loop.group(1), language == Language.JINJA ? key.orElse(item) : item);
        } else {
            boolean isPair = key.isEmpty() && item.size() == 2 && item.isArray();
            scope.own.put(loop.group(1), key.orElseGet(() -> isPair ? item.get(0) : Values.unknown(item)));
            scope.own.put(loop.group(2), isPair ? item.get(1) : item);
        }
    }

    private void include(Tag tag, Set<String> conditions) {
        Optional<String> text = scope.source.template(
                print(compute(tag.code().replaceFirst(" (ignore missing|with(out)? context).*", ""))));
        for (Line line : fill(Line.of(text.orElse(Hole.of(""))), language, scope)) {
            Set<String> all = new HashSet<>(conditions);
            all.addAll(line.conditions());
            output.value(line.text() + "\n", tag, all);
        }
    }

    private void set(Tag tag, Set<String> conditions) {
        if (forgetChanged(tag) || (tag.kind() != Kind.SET && tag.kind() != Kind.SILENT)) {
            return;
        }
        String[] sides = tag.code().split("=", 2);
        boolean isKnown = tag.kind() == Kind.SET && conditions.isEmpty() && sides.length == 2;
        // Of a namespace, the whole is unknown then.
        String name = sides[0].strip().replaceFirst("(?s)\\W.*", "");
        scope.own.put(
                name, isKnown && name.equals(sides[0].strip()) ? compute(sides[1]) : Values.text(Hole.of(conditions)));
    }

    /** A list that a template changes is unknown from then on. */
    private boolean forgetChanged(Tag tag) {
        Matcher change = CHANGE.matcher(tag.code());
        boolean changes = change.find();
        if (changes) {
            scope.own.put(change.group(1), Values.unknown());
        }
        return changes;
    }

    private JsonNode compute(String code) {
        return Expression.compute(code, language, scope);
    }
}
