package io.nonet.topology.internal.template;

import static io.nonet.topology.internal.template.Values.holds;
import static io.nonet.topology.internal.template.Values.isUnknown;
import static io.nonet.topology.internal.template.Values.print;
import static io.nonet.topology.internal.template.Values.text;
import static io.nonet.topology.internal.template.Values.truth;
import static io.nonet.topology.internal.template.Values.unknown;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.internal.HclLexer;
import io.nonet.topology.internal.Hole;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Computes an expression of Jinja or Terraform while it reads it. Whatever it does not understand is unknown. */
final class Expression {
    private static final String SIGNS = "|\\d++(?:\\.\\d++)?|[=!<>]=|&&|\\|\\||//|\\S)";
    private static final Pattern OF_JINJA = Pattern.compile("\\s*+([A-Za-z_]\\w*+" + SIGNS);
    private static final Pattern OF_TERRAFORM = Pattern.compile("(?:\\s++|#[^\\n]*+)*+([A-Za-z_][\\w-]*+" + SIGNS);

    private final String code;
    private final Language language;
    private final Scope scope;
    private final Matcher tokens;
    private String token = "";
    private int end;

    private static final class NotUnderstood extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private Expression(String code, Language language, Scope scope) {
        this.code = code;
        this.language = language;
        this.scope = scope;
        this.tokens = (language == Language.JINJA ? OF_JINJA : OF_TERRAFORM).matcher(code);
        next();
    }

    static JsonNode compute(String code, Language language, Scope scope) {
        try {
            Expression reader = new Expression(code, language, scope);
            JsonNode value = reader.choice();
            return reader.token.isEmpty() ? value : unknown();
        } catch (NotUnderstood e) {
            return unknown();
        }
    }

    private JsonNode nested(Supplier<JsonNode> part) {
        try {
            require(scope.enter());
            return part.get();
        } finally {
            scope.leave();
        }
    }

    private JsonNode choice() {
        return nested(() -> {
            JsonNode first = either();
            if (skip("if")) {
                JsonNode condition = either();
                return choose(condition, first, skip("else") ? choice() : text(""));
            }
            if (skip("?")) {
                JsonNode then = choice();
                require(skip(":"));
                return choose(first, then, choice());
            }
            return first;
        });
    }

    static JsonNode choose(JsonNode condition, JsonNode then, JsonNode otherwise) {
        return holds(condition).map(holds -> holds ? then : otherwise).orElseGet(() -> unknown(condition));
    }

    private JsonNode either() {
        JsonNode value = both();
        while (skip("or") || skip("||")) {
            value = decided(value, both(), true);
        }
        return value;
    }

    private JsonNode both() {
        JsonNode value = negation();
        while (skip("and") || skip("&&")) {
            value = decided(value, negation(), false);
        }
        return value;
    }

    /** @param decisive the truth value of one side that makes the other one irrelevant */
    private static JsonNode decided(JsonNode left, JsonNode right, boolean decisive) {
        if (!isUnknown(left)) {
            return holds(left).equals(Optional.of(decisive)) ? left : right;
        }
        return right.equals(truth(decisive)) ? right : unknown(left, right);
    }

    private JsonNode negation() {
        return skip("not") ? Values.not(nested(this::negation)) : comparison();
    }

    private JsonNode comparison() {
        JsonNode left = sum();
        if (skip("not")) {
            require(skip("in"));
            return Values.not(Values.contains(sum(), left));
        }
        if (skip("in")) {
            return Values.contains(sum(), left);
        }
        return token.matches("[=!<>]=|[<>]") ? Operators.apply(next(), left, sum()) : left;
    }

    private JsonNode sum() {
        JsonNode value = product();
        while (token.matches("[-+~]")) {
            value = limited(Operators.apply(next(), value, product()));
        }
        return value;
    }

    private JsonNode product() {
        JsonNode value = filtered();
        while (token.matches("[*/%]|//")) {
            value = Operators.apply(next(), value, filtered());
        }
        return value;
    }

    private JsonNode filtered() {
        if (skip("!")) {
            return Values.not(nested(this::filtered));
        }
        if (skip("-")) {
            return Operators.apply("-", Values.number(0), nested(this::filtered));
        }
        JsonNode value = parts(primary());
        while (token.equals("|") || token.equals("is")) {
            boolean isTest = next().equals("is");
            boolean isNegated = isTest && skip("not");
            String name = next();
            while (skip(".")) {
                // Such as ansible.builtin.bool.
                name = next();
            }
            value = call(name, List.of(value), skip("(") ? items(")") : List.of());
            value = isNegated ? Values.not(value) : value;
        }
        return value;
    }

    private JsonNode call(String function, List<JsonNode> first, List<JsonNode> more) {
        List<JsonNode> arguments = new ArrayList<>(first);
        arguments.addAll(more);
        return limited(Functions.call(function, arguments, language, scope));
    }

    private JsonNode limited(JsonNode value) {
        require(scope.allows(1 + print(value).length() / 100));
        return value;
    }

    private JsonNode parts(JsonNode whole) {
        JsonNode value = whole;
        while (token.equals(".") || token.equals("[")) {
            if (next().equals("[")) {
                JsonNode key = choice();
                require(skip("]"));
                value = isUnknown(key) ? unknown(key, value) : part(value, print(key));
            } else {
                String name = next();
                value = skip("(") ? call(name, List.of(value), items(")")) : part(value, name);
            }
        }
        return value;
    }

    private JsonNode part(JsonNode whole, String key) {
        if (isUnknown(whole)) {
            if (!Hole.isAllOf(whole.asText()) || whole.equals(unknown())) {
                return unknown(whole);
            }
            String name = Hole.namesIn(whole.asText()).iterator().next() + "." + key;
            return scope.find(name)
                    .orElseGet(() -> text(Values.isUndefined(whole) ? Hole.undefined(name) : Hole.of(name)));
        }
        JsonNode found = whole.isArray() && key.matches("-?\\d{1,9}")
                ? whole.path(Integer.parseInt(key) + (key.startsWith("-") ? whole.size() : 0))
                : whole.path(key);
        return found.isMissingNode() ? text(Hole.undefined(key)) : found;
    }

    private JsonNode primary() {
        if (token.equals("\"") || token.equals("'")) {
            return string();
        }
        String word = next();
        if (word.matches("\\d{1,18}(\\.\\d++)?")) {
            return word.contains(".") ? new DoubleNode(Double.parseDouble(word)) : Values.number(Long.parseLong(word));
        }
        switch (word.toLowerCase(Locale.ROOT)) {
            case "(" -> {
                List<JsonNode> items = items(")");
                return items.size() == 1 ? items.get(0) : Values.list(items);
            }
            case "[" -> {
                return limited(Values.list(items("]")));
            }
            case "{" -> {
                return limited(map());
            }
            case "true", "false" -> {
                return truth(Boolean.parseBoolean(word));
            }
            case "none", "null" -> {
                return NullNode.getInstance();
            }
            default -> {
                require(word.matches("[A-Za-z_].*"));
                return skip("(") ? call(word, List.of(), items(")")) : scope.get(word);
            }
        }
    }

    /** The name of an argument is dropped. */
    private List<JsonNode> items(String closing) {
        List<JsonNode> items = new ArrayList<>();
        while (!skip(closing)) {
            JsonNode item = choice();
            items.add(skip("=") ? choice() : item);
            require(skip(",") || token.equals(closing));
        }
        return items;
    }

    private JsonNode map() {
        ObjectNode map = Values.map();
        while (!skip("}")) {
            String key = language == Language.TERRAFORM && token.matches("[\\w-]++") ? next() : print(choice());
            require(skip(":") || skip("="));
            map.set(key, choice());
            skip(",");
        }
        return map;
    }

    private JsonNode string() {
        int start = end;
        int stop = endOfString(code, start - 1, language);
        require(stop < code.length());
        end = stop + 1;
        next();
        String written = code.substring(start, stop);
        if (language == Language.TERRAFORM && (written.contains("${") || written.contains("%{"))) {
            return Template.value(written.replace("\\\"", "\""), language, scope);
        }
        return text(written.replace("\\n", "\n").replaceAll("\\\\([\"'\\\\])", "$1"));
    }

    /** The position of the quotation mark that closes this one; at least the length of the text if there is none. */
    static int endOfString(String code, int opening, Language language) {
        if (language == Language.TERRAFORM && code.charAt(opening) == '"') {
            return HclLexer.find(code, opening, token -> token.kind() == HclLexer.Kind.CLOSING && token.depth() == 1);
        }
        int at = opening + 1;
        while (at < code.length() && code.charAt(at) != code.charAt(opening)) {
            at += code.charAt(at) == '\\' ? 2 : 1;
        }
        return at;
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

    private static void require(boolean holds) {
        if (!holds) {
            throw new NotUnderstood();
        }
    }
}
