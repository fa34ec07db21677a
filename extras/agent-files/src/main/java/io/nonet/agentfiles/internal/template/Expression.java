package io.nonet.agentfiles.internal.template;

import static io.nonet.agentfiles.internal.template.Values.holds;
import static io.nonet.agentfiles.internal.template.Values.isExact;
import static io.nonet.agentfiles.internal.template.Values.isUnknown;
import static io.nonet.agentfiles.internal.template.Values.print;
import static io.nonet.agentfiles.internal.template.Values.text;
import static io.nonet.agentfiles.internal.template.Values.truth;
import static io.nonet.agentfiles.internal.template.Values.unknown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.settings.internal.MissingReason;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and evaluates an expression of Jinja or Terraform in one pass. Whatever it does not understand evaluates to an unknown value. */
final class Expression {
    private static final String SIGNS = "|\\d++(?:\\.\\d++)?|[=!<>]=|&&|\\|\\||//|\\S)";
    private static final Pattern OF_JINJA = Pattern.compile("\\s*+([A-Za-z_]\\w*+" + SIGNS);
    private static final Pattern OF_TERRAFORM = Pattern.compile("(?:\\s++|#[^\\n]*+)*+([A-Za-z_][\\w-]*+" + SIGNS);

    /** What follows the name of an argument. */
    private static final Pattern NAMED = Pattern.compile("\\s*+=(?!=)");

    /** After a dot, Jinja finds these before the keys of a map. */
    private static final Set<String> METHODS =
            Set.of("items", "keys", "values", "get", "update", "copy", "pop", "clear");

    private final String code;
    private final Language language;
    private final boolean isJinja;
    private final boolean isCondition;
    private final Scope scope;
    private final NestedTemplates nested;
    private final Matcher tokens;
    private String token = "";
    private int end;

    private static final class NotUnderstood extends RuntimeException {
        private static final long serialVersionUID = 1;

        final String construct;

        NotUnderstood(String construct) {
            this.construct = construct;
        }
    }

    private Expression(String code, Language language, Scope scope, NestedTemplates nested, boolean isCondition) {
        this.nested = nested;
        this.code = code;
        this.language = language;
        this.isJinja = language != Language.TERRAFORM;
        this.isCondition = isCondition;
        this.scope = scope;
        this.tokens = (isJinja ? OF_JINJA : OF_TERRAFORM).matcher(code);
        next();
    }

    static JsonNode compute(String code, Language language, Scope scope, NestedTemplates nested) {
        return new Expression(code, language, scope, nested, false).whole();
    }

    /** Evaluates an expression of which only its truth counts, which {@link Values#holds} tells. */
    static JsonNode condition(String code, Language language, Scope scope, NestedTemplates nested) {
        JsonNode value = new Expression(code, language, scope, nested, true).whole();
        JsonNode truth = language == Language.TERRAFORM ? TerraformValues.condition(value) : value;
        return holds(truth).isPresent()
                ? truth
                : Values.because("such a value as a condition", isUnknown(truth) ? truth : unknown());
    }

    private JsonNode whole() {
        try {
            JsonNode value = choice();
            // Go's templates call a function without parentheses.
            require(
                    token.isEmpty(),
                    code.matches("(?s)\\w++ ++[\"`.$].*") ? "the function " + code.split(" ", 2)[0] : syntaxAt(token));
            return Values.because("this expression", value);
        } catch (NotUnderstood e) {
            return Values.doubtful(e.construct);
        }
    }

    private JsonNode nested(Supplier<JsonNode> part) {
        try {
            require(scope.enter(), Scope.TOO_MUCH);
            return part.get();
        } finally {
            scope.leave();
        }
    }

    private JsonNode choice() {
        return nested(() -> {
            JsonNode first = either();
            if (isJinja && skip("if")) {
                JsonNode condition = either();
                return Values.choose(
                        condition, first, skip("else") ? choice() : isPrinted() ? new Values.Loose("") : unknown());
            }
            if (!isJinja && skip("?")) {
                JsonNode then = choice();
                require(skip(":"));
                JsonNode otherwise = choice();
                JsonNode chosen = TerraformValues.choose(first, then, otherwise);
                return isUnknown(chosen) ? Values.checked(chosen, List.of(first, then, otherwise)) : chosen;
            }
            return first;
        });
    }

    /** Whether the whole expression has been read. Within another one, a missing {@code else} is no empty text. */
    private boolean isPrinted() {
        return token.isEmpty();
    }

    private JsonNode either() {
        JsonNode value = both();
        while (skip(isJinja ? "or" : "||")) {
            value = decided(value, both(), true);
        }
        return value;
    }

    private JsonNode both() {
        JsonNode value = negation();
        while (skip(isJinja ? "and" : "&&")) {
            value = decided(value, negation(), false);
        }
        return value;
    }

    /** @param decisive the truth value of one side that makes the other one irrelevant */
    private JsonNode decided(JsonNode first, JsonNode second, boolean decisive) {
        JsonNode left = isJinja ? first : Values.checked(TerraformValues.condition(first), List.of(first));
        JsonNode right = isJinja ? second : Values.checked(TerraformValues.condition(second), List.of(second));
        // Only Jinja is sure to leave out the second side.
        if (left instanceof Values.Failed || (!isJinja && right instanceof Values.Failed && isExact(second))) {
            return left instanceof Values.Failed ? left : right;
        }
        return holds(left)
                .map(holds -> holds == decisive ? left : right)
                // Jinja's result is one of both sides, so only that of a condition is known then.
                .orElseGet(() ->
                        (isCondition || !isJinja) && right.equals(truth(decisive)) ? right : unknown(left, right));
    }

    private JsonNode not(JsonNode value) {
        return Values.checked(Values.not(isJinja ? value : TerraformValues.condition(value)), List.of(value));
    }

    private JsonNode negation() {
        return isJinja && skip("not") ? not(nested(this::negation)) : comparison();
    }

    private JsonNode comparison() {
        if (!isJinja) {
            return operations("[=!]=", () -> operations("[<>]=?", this::sum));
        }
        JsonNode left = sum();
        if (skip("not")) {
            require(skip("in"));
            return not(apply("in", left, sum()));
        }
        return token.matches("[=!<>]=|[<>]|in") ? apply(next(), left, sum()) : left;
    }

    private JsonNode sum() {
        return isJinja
                ? operations("[-+]", () -> operations("~", () -> operations("[*/%]|//", this::filtered)))
                : operations("[-+]", () -> operations("[*/%]", this::signed));
    }

    /** Operands with these signs between them, from left to right. */
    private JsonNode operations(String signs, Supplier<JsonNode> operand) {
        JsonNode value = operand.get();
        while (token.length() <= 2 && token.matches(signs)) {
            value = limited(apply(next(), value, operand.get()));
        }
        return value;
    }

    private JsonNode apply(String sign, JsonNode left, JsonNode right) {
        JsonNode result = sign.equals("in")
                ? PythonSemantics.contains(right, left)
                : isJinja ? PythonSemantics.apply(sign, left, right) : TerraformValues.apply(sign, left, right);
        return Values.checked(
                Values.because("the operator " + sign + " with these values", result), List.of(left, right));
    }

    private JsonNode signed() {
        if (!isJinja && skip("!")) {
            return not(nested(this::signed));
        }
        return skip("-") ? apply("*", Values.number(-1), nested(this::signed)) : parts(primary());
    }

    private JsonNode filtered() {
        JsonNode value = signed();
        while (token.equals("|") || token.equals("is")) {
            boolean isTest = next().equals("is");
            boolean isNegated = isTest && skip("not");
            StringBuilder whole = new StringBuilder(next());
            while (skip(".")) {
                whole.append('.').append(next());
            }
            String name = Task.shortName(whole.toString());
            // Jinja would take such a word as the argument of a test.
            require(!isTest || !token.matches("is|if|in|not"));
            JinjaFunctions call = skip("(")
                    ? arguments(value)
                    : new JinjaFunctions(
                            value,
                            isTest && token.matches("(?i)true|false") ? List.of(primary()) : List.of(),
                            Map.of(),
                            scope,
                            nested);
            value = limited(Values.checked(isTest ? call.test(name) : call.filter(name), call.operands()));
            value = isNegated ? not(value) : value;
        }
        return value;
    }

    /** Reads those after the opening parenthesis. */
    private JinjaFunctions arguments(JsonNode value) {
        List<JsonNode> plain = new ArrayList<>();
        Map<String, JsonNode> named = new HashMap<>();
        while (!skip(")")) {
            if (NAMED.matcher(code).region(end, code.length()).lookingAt()) {
                String name = next();
                next();
                named.put(name, choice());
            } else {
                plain.add(choice());
            }
            require(skip(",") || token.equals(")"));
        }
        return new JinjaFunctions(value, plain, named, scope, nested);
    }

    private JsonNode limited(JsonNode value) {
        require(scope.allows(1 + print(value).length() / 100), Scope.TOO_MUCH);
        return value;
    }

    private JsonNode parts(JsonNode whole) {
        JsonNode value = whole;
        while (token.equals(".") || token.equals("[")) {
            if (next().equals("[")) {
                require(!token.equals("*"), "a splat expression");
                require(!token.equals(":"), "a slice");
                JsonNode key = choice();
                require(!token.equals(":"), "a slice");
                require(skip("]"));
                value = isExact(key)
                        ? part(value, key)
                        : Values.checked(unknown(key, isTable(value) ? key : value), List.of(key, value));
            } else {
                String name = next();
                require(!name.equals("*"), "a splat expression");
                if (isJinja && skip("(")) {
                    JinjaFunctions call = arguments(value);
                    value = limited(Values.checked(call.method(name), call.operands()));
                } else {
                    value = part(value, name.matches("\\d{1,9}") ? Values.number(Long.parseLong(name)) : text(name));
                }
            }
        }
        return value;
    }

    /** Whether it stands for Ansible's variables, of which each can be looked up once its name is known. */
    private static boolean isTable(JsonNode value) {
        return isUnknown(value) && MissingValue.plain(value.asText()).matches(".(hostvars|vars|ansible_facts).");
    }

    private JsonNode part(JsonNode whole, JsonNode key) {
        if (isUnknown(whole)) {
            if (!MissingValue.isAllOf(whole.asText()) || Values.lacksVariable(whole)) {
                return Values.checked(unknown(whole), List.of(whole));
            }
            MissingReason reason = Values.reasons(whole).findFirst().orElseThrow();
            String name = reason.variable() + "." + print(key);
            String own = isTable(whole) ? name : reason.ofPart(name).name();
            // The user gives it under the name of its placeholder.
            return scope.find(name)
                    .or(() -> scope.given(MissingValue.namesIn(MissingValue.of(name))
                            .iterator()
                            .next()))
                    .orElseGet(() -> text(
                            Values.isUndefined(whole) ? MissingValue.undefined(name) : MissingValue.doubtful(own)));
        }
        JsonNode found;
        if (whole.isArray() && key.isIntegralNumber() && (isJinja || key.asLong() >= 0)) {
            int index = key.asInt() + (key.asInt() < 0 ? whole.size() : 0);
            found = index > 0 && Values.items(whole).contains(Values.OTHER_HOSTS)
                    ? Values.OTHER_HOSTS
                    : whole.path(index);
        } else {
            require(
                    whole.isObject() && key.isTextual() && !(isJinja && METHODS.contains(key.asText())),
                    "the part " + print(key) + " of such a value");
            found = whole.path(key.asText());
        }
        if (found.isMissingNode()) {
            String absent = "the part " + print(key) + " of a value that lacks it";
            return isJinja
                    ? Values.because(absent, text(MissingValue.undefined("")))
                    : new Values.Failed(MissingValue.because(absent));
        }
        return found;
    }

    private JsonNode primary() {
        if (token.equals("\"") || (isJinja && token.equals("'"))) {
            return string();
        }
        String word = next();
        require(isJinja || !word.matches("[\\[{]") || !token.equals("for"), "a for expression");
        if (word.matches("(0|[1-9]\\d{0,14})(\\.\\d{1,15})?")) {
            return isJinja && word.contains(".")
                    ? new DoubleNode(Double.parseDouble(word))
                    : TerraformValues.number(text(word));
        }
        if (word.matches(isJinja ? "[Tt]rue|[Ff]alse" : "true|false")) {
            return truth(Boolean.parseBoolean(word));
        }
        if (word.matches(isJinja ? "[Nn]one" : "null")) {
            return NullNode.getInstance();
        }
        return switch (word) {
            case "(" -> {
                JsonNode inner = choice();
                // Else it is a tuple, which is printed unlike a list.
                require(!token.equals(","), "a tuple");
                require(skip(")"));
                yield inner;
            }
            case "[" -> collection(Values.list(items("]")));
            case "{" -> collection(map());
            default -> {
                require(word.matches("[A-Za-z_].*"), syntaxAt(word));
                if (!skip("(")) {
                    yield scope.get(word);
                }
                if (!isJinja && word.equals("templatefile")) {
                    yield limited(nested.file(items(")"), scope));
                }
                yield limited(isJinja ? arguments(unknown()).function(word) : call(word, items(")")));
            }
        };
    }

    /** Some of Ansible's filters refuse a list or a map with an undefined element. */
    private JsonNode collection(JsonNode all) {
        List<JsonNode> items = Values.items(all);
        return limited(
                Values.checked(isJinja && items.stream().anyMatch(Values::isUndefined) ? unknown(all) : all, items));
    }

    private static JsonNode call(String function, List<JsonNode> arguments) {
        JsonNode result = TerraformValues.call(function, arguments);
        return TerraformValues.knows(function)
                ? Values.checked(Values.because("the function " + function + " with these values", result), arguments)
                : Values.beyond("the function " + function, result);
    }

    private List<JsonNode> items(String closing) {
        List<JsonNode> items = new ArrayList<>();
        while (!skip(closing)) {
            items.add(choice());
            require(skip(",") || token.equals(closing));
        }
        return items;
    }

    private JsonNode map() {
        ObjectNode map = Values.map();
        while (!skip("}")) {
            JsonNode key = !isJinja && token.matches("[\\w-]++") ? text(next()) : choice();
            require(key.isTextual() && (skip(":") || (!isJinja && skip("="))));
            map.set(key.asText(), choice());
            skip(",");
        }
        return map;
    }

    private JsonNode string() {
        int start = end;
        int stop = Tag.endOfString(code, start - 1, language);
        require(stop < code.length());
        end = stop + 1;
        next();
        String written = code.substring(start, stop);
        if (!isJinja && (written.contains("${") || written.contains("%{"))) {
            require(!written.replace("\\\"", "").contains("\\"), "a backslash in a string");
            return nested.value(written.replace("\\\"", "\""), language, scope);
        }
        // What another escape means to Ansible depends on where the expression stands.
        require(!written.replaceAll("\\\\[\"'n]", "").contains("\\"), "a backslash in a string");
        return text(written.replace("\\n", "\n").replaceAll("\\\\([\"'])", "$1"));
    }

    /** Returns the token that was the current one. */
    private String next() {
        String current = token;
        boolean isThere =
                tokens.region(Math.min(end, code.length()), code.length()).lookingAt();
        token = isThere ? tokens.group(1) : "";
        end = isThere ? tokens.end() : code.length();
        return current;
    }

    private boolean skip(String expected) {
        boolean isNext = token.equals(expected);
        if (isNext) {
            next();
        }
        return isNext;
    }

    private void require(boolean holds) {
        if (!holds) {
            throw new NotUnderstood(syntaxAt(token));
        }
    }

    private static void require(boolean holds, String construct) {
        if (!holds) {
            throw new NotUnderstood(construct);
        }
    }

    /** It shows no number, which may be a secret. A string is only its quotation mark here. */
    private static String syntaxAt(String token) {
        return token.matches("|\\d.*") ? "the syntax of this expression" : "the syntax at " + token;
    }
}
