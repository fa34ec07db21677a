package io.nonet.jobs.internal.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.jobs.internal.template.Lexer.Token;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Parses the actions of a task's Go template in order, and tracks strings and the results of calls through blocks, variables, pipes and
 * {@code index}. It visits each branch and each loop once.
 */
final class TemplateWalk {
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_]*");
    private static final Set<String> BLOCKS = Set.of("with", "if", "range", "define", "block");
    private static final Value UNKNOWN = new Text(TemplateCall.UNKNOWN);

    /** The limit of nesting for parentheses, and for the fields of an answer. */
    private static final int DEEPEST = 50;

    private sealed interface Value {}

    private record Text(String text) implements Value {}

    private record Numeral(String digits) implements Value {}

    private record Answer(CallSite call, List<String> fields) implements Value {}

    /**
     * @param variables those that it declares
     * @param isCertain whether it is always rendered
     */
    private record Scope(Value dot, Map<String, Value> variables, boolean isCertain) {}

    /** Each after those in its arguments. */
    final List<CallSite> calls = new ArrayList<>();

    /** The names that it asks {@code env} for. */
    final Set<String> environmentNames = new LinkedHashSet<>();

    /** The fields of values that could not be followed, each with a value that the template accepts. */
    final Map<String, String> otherFields = new TreeMap<>();

    private final Map<String, String> environment;
    private final Deque<Scope> scopes = new ArrayDeque<>(List.of(new Scope(UNKNOWN, new HashMap<>(), true)));

    /** The variables that get a second value somewhere. Only the running template knows which text they have when. */
    private final Set<String> changing = new HashSet<>();

    /** @param beginsVariable whether what an action prints may have to be a whole line {@code NAME=VALUE} */
    TemplateWalk(List<List<Token>> actions, Predicate<List<Token>> beginsVariable, Map<String, String> environment) {
        this.environment = environment;
        for (List<Token> tokens : actions) {
            IntStream.range(1, tokens.size())
                    .filter(i -> tokens.get(i).text().equals("="))
                    .forEach(i -> changing.add(tokens.get(i - 1).text()));
        }
        actions.forEach(tokens -> new Action(tokens, beginsVariable.test(tokens)).run());
    }

    private static String textOf(Value value) {
        return value instanceof Text known
                ? known.text()
                : value instanceof Numeral number ? number.digits() : TemplateCall.UNKNOWN;
    }

    private static Value string(String quoted) {
        String inner = quoted.substring(1, Math.max(1, quoted.length() - 1));
        try {
            return new Text(quoted.startsWith("`") ? inner : inner.translateEscapes());
        } catch (IllegalArgumentException e) {
            // Go has some escapes that Java lacks.
            return UNKNOWN;
        }
    }

    /** The variables of the innermost block that has this one; else those of the whole template. */
    private Map<String, Value> declaring(String variable) {
        return scopes.stream()
                .map(Scope::variables)
                .filter(variables -> variables.containsKey(variable))
                .findFirst()
                .orElse(scopes.getLast().variables());
    }

    /** What stands between two delimiters. */
    private final class Action {
        private final List<Token> tokens;
        private final Set<String> words;

        /** A value of a key, item or secret with which it does not fail. */
        private final String accepted;

        private boolean prints;
        private int at;

        /** @param beginsVariable whether what it prints must be a whole line {@code NAME=VALUE} */
        Action(List<Token> tokens, boolean beginsVariable) {
            this.tokens = tokens;
            this.words = tokens.stream().map(Token::text).collect(Collectors.toSet());
            this.accepted = accepted(beginsVariable);
        }

        private String accepted(boolean beginsVariable) {
            if (has("parseInt", "parseUint", "parseFloat")) {
                return "1";
            }
            if (has("parseJSON", "parseYAML")) {
                return "{}";
            }
            if (has("parseBool")) {
                return "true";
            }
            String plain = beginsVariable && !has(":=", "=", "with", "if", "range")
                    ? EnvironmentLines.NAME + "1"
                    : TemplateValues.PLACEHOLDER;
            return has("base64Decode", "base64URLDecode")
                    ? Base64.getEncoder().encodeToString(plain.getBytes(UTF_8))
                    : plain;
        }

        private boolean has(String... any) {
            return Stream.of(any).anyMatch(words::contains);
        }

        void run() {
            boolean isElse = skip("else");
            if ((isElse || skip("end")) && scopes.size() > 1) {
                scopes.pop();
            }
            String keyword = BLOCKS.contains(token(0)) ? next() : "";
            Scope outer = scopes.element();
            if (keyword.isEmpty() && !isElse) {
                prints = !token(1).endsWith("=") && !has("or", "and", "sprig_default", "sprig_coalesce");
                statement(false, 0);
                return;
            }
            Map<String, Value> variables = new HashMap<>();
            scopes.push(new Scope(outer.dot(), variables, outer.isCertain() && !isElse));
            Value value = statement(keyword.equals("range"), 0);
            boolean isAlwaysTrue = value instanceof Answer answer
                    && answer.call().secret.isPresent()
                    && Set.of("Data", "data").containsAll(answer.fields());
            boolean isCertain = scopes.pop().isCertain() && isAlwaysTrue;
            Value dot = switch (keyword) {
                case "with", "range" -> value;
                case "define", "block" -> UNKNOWN;
                default -> outer.dot();
            };
            scopes.push(new Scope(dot, variables, isCertain));
        }

        /** A pipeline, which may set a variable. In a loop its value is an element. */
        private Value statement(boolean isLoop, int depth) {
            if (token(1).equals(",")) {
                scopes.element().variables().put(token(0), UNKNOWN);
                at += 2;
            }
            String variable = token(0);
            String operator = token(1);
            boolean assigns = operator.equals(":=") || operator.equals("=");
            at += assigns ? 2 : 0;
            Value whole = pipeline(depth);
            Value value = isLoop ? field(whole, List.of(CallSite.ELEMENT)) : whole;
            if (assigns) {
                (operator.equals("=") ? declaring(variable) : scopes.element().variables())
                        .put(variable, value instanceof Answer || !changing.contains(variable) ? value : UNKNOWN);
            }
            return value;
        }

        private Value pipeline(int depth) {
            int first = at;
            List<Value> piped = List.of();
            do {
                String function = NAME.matcher(token(0)).matches() && !isChained(at + 1) ? next() : "";
                List<Value> arguments = new ArrayList<>();
                while (at < tokens.size() && !token(0).equals("|") && !token(0).equals(")")) {
                    arguments.add(operand(depth));
                }
                arguments.addAll(piped);
                piped = List.of(call(function, arguments, first));
            } while (skip("|"));
            return piped.get(0);
        }

        private Value operand(int depth) {
            String word = next();
            if (word.startsWith(".")) {
                return fields(scopes.element().dot(), word);
            }
            Value value = switch (word.charAt(0)) {
                case '"', '`' -> string(word);
                case '$' -> declaring(word).getOrDefault(word, UNKNOWN);
                case '(' -> depth < DEEPEST ? inParentheses(depth + 1) : UNKNOWN;
                default -> word.matches("0|[1-9]\\d*") ? new Numeral(word) : call(word, List.of(), at - 1);
            };
            return isChained(at) ? fields(value, next()) : word.startsWith("$") ? field(value, List.of()) : value;
        }

        private Value inParentheses(int depth) {
            Value inner = statement(false, depth);
            skip(")");
            return inner;
        }

        /** Whether this token names fields of the one before it. */
        private boolean isChained(int token) {
            return token < tokens.size()
                    && tokens.get(token).text().startsWith(".")
                    && tokens.get(token).start() == tokens.get(token - 1).end();
        }

        /** @param chain such as {@code .Data.password} */
        private Value fields(Value value, String chain) {
            return field(
                    value,
                    Stream.of(chain.split("\\.", -1))
                            .filter(name -> !name.isEmpty())
                            .toList());
        }

        private Value field(Value value, List<String> names) {
            if (names.stream().anyMatch(name -> name.contains(TemplateCall.UNKNOWN))) {
                return UNKNOWN;
            }
            if (!(value instanceof Answer answer) || answer.fields().size() + names.size() > DEEPEST) {
                names.stream()
                        .filter(name -> !name.equals(CallSite.ELEMENT) && name.matches("[\\w.-]+"))
                        .forEach(name -> otherFields.merge(name, accepted, TemplateValues::typed));
                return names.isEmpty() ? value : UNKNOWN;
            }
            List<String> all =
                    Stream.concat(answer.fields().stream(), names.stream()).toList();
            answer.call().takes(all, prints && scopes.element().isCertain(), accepted);
            return new Answer(answer.call(), all);
        }

        /** @param first the token with which the pipeline begins */
        private Value call(String function, List<Value> arguments, int first) {
            List<String> texts = arguments.stream().map(TemplateWalk::textOf).toList();
            Optional<TemplateCall.Source> source = CallSite.sourceOf(function);
            if (source.isPresent()) {
                CallSite call = new CallSite(
                        source.get(),
                        function,
                        texts,
                        scopes.element().isCertain(),
                        tokens.get(first).start(),
                        tokens.get(at - 1).end());
                calls.add(call);
                return field(new Answer(call, List.of()), List.of());
            }
            if (arguments.isEmpty()) {
                return UNKNOWN;
            }
            return switch (function) {
                case "" -> arguments.get(0);
                case "index" ->
                    arguments.stream().anyMatch(Numeral.class::isInstance)
                            ? UNKNOWN
                            : field(arguments.get(0), texts.subList(1, texts.size()));
                case "env", "mustEnv", "envOrDefault" -> {
                    environmentNames.add(texts.get(0));
                    yield new Text(environment.getOrDefault(texts.get(0), TemplateCall.UNKNOWN));
                }
                default -> new Text(TextFunctions.apply(function, texts));
            };
        }

        /** Empty after the last. */
        private String token(int ahead) {
            return at + ahead < tokens.size() ? tokens.get(at + ahead).text() : "";
        }

        private String next() {
            return tokens.get(at++).text();
        }

        private boolean skip(String word) {
            boolean isThere = token(0).equals(word);
            at += isThere ? 1 : 0;
            return isThere;
        }
    }
}
