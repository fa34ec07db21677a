package io.nonet.scenarios.workload.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Follows the answers of Vault through a template in Go's language: through {@code with}, variables, pipes and {@code index}. It reads any
 * text; of a wrong one it finds what it can.
 */
final class TemplateWalk {
    private static final Pattern TOKEN =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*`|:=|[=|(),]|[^\\s\"`:=|(),]+");
    private static final Pattern VERB = Pattern.compile("%[-+#\\d.]*[a-z]");
    private static final Pattern HAS_FALLBACK = Pattern.compile("(?<![\\w.$])(or|and|sprig_default|sprig_coalesce)\\s");
    private static final Value UNKNOWN = new Text(SecretRead.UNKNOWN);
    private static final int DEEPEST = 50;

    private sealed interface Value {}

    private record Text(String text) implements Value {}

    private record Answer(SecretRead read, List<String> fields) implements Value {}

    /** @param isCertain whether it is always rendered */
    private record Block(Value dot, Map<String, Value> variables, boolean isCertain) {}

    private final JsonNode template;
    private final Map<String, String> environment;
    private final List<SecretRead> reads = new ArrayList<>();
    private final Deque<Block> blocks = new ArrayDeque<>(List.of(new Block(UNKNOWN, new HashMap<>(), true)));

    private TemplateWalk(JsonNode template, Map<String, String> environment) {
        this.template = template;
        this.environment = environment;
    }

    /** @param environment the task's variables, as far as they are known */
    static List<SecretRead> secretsOf(JsonNode template, Map<String, String> environment) {
        TemplateWalk walk = new TemplateWalk(template, environment);
        JobParts.actions(template)
                .results()
                .filter(action -> !action.group(1).matches("(?s)-?\\s*/\\*.*"))
                .forEach(action -> walk.new Action(action).run());
        return walk.reads;
    }

    private static String textOf(Value value) {
        return value instanceof Text known ? known.text() : SecretRead.UNKNOWN;
    }

    /** What stands between two delimiters. */
    private final class Action {
        private final MatchResult source;
        private final List<MatchResult> tokens;
        private boolean prints;
        private int at;

        Action(MatchResult source) {
            this.source = source;
            this.tokens = TOKEN.matcher(source.group(1))
                    .results()
                    .filter(token -> !token.group().equals("-"))
                    .toList();
        }

        void run() {
            boolean isElse = skip("else");
            if ((isElse || skip("end")) && blocks.size() > 1) {
                blocks.pop();
            }
            String keyword = token(0).matches("with|if|range|define|block")
                    ? tokens.get(at++).group()
                    : "";
            Block outer = blocks.element();
            if (keyword.isEmpty() && !isElse) {
                prints = !token(1).endsWith("=")
                        && !HAS_FALLBACK.matcher(source.group(1)).find();
                statement(false);
                return;
            }
            Map<String, Value> variables = new HashMap<>(outer.variables());
            blocks.push(new Block(outer.dot(), variables, outer.isCertain() && !isElse));
            Value value = statement(keyword.equals("range"));
            boolean isAlwaysTrue =
                    value instanceof Answer answer && Set.of("Data", "data").containsAll(answer.fields());
            boolean isCertain = blocks.pop().isCertain() && isAlwaysTrue;
            blocks.push(new Block(keyword.matches("|if") ? outer.dot() : value, variables, isCertain));
        }

        /** A pipeline, which may set a variable. In a loop its value is an element. */
        private Value statement(boolean isLoop) {
            at += token(1).equals(",") ? 2 : 0;
            String variable = token(0);
            String operator = token(1);
            at += operator.matches(":?=") ? 2 : 0;
            Value whole = pipeline(0);
            Value value = isLoop ? field(whole, List.of(TemplateData.PLACEHOLDER)) : whole;
            if (operator.equals(":=")) {
                blocks.element().variables().put(variable, value);
            } else if (operator.equals("=")) {
                blocks.forEach(block -> block.variables().put(variable, value instanceof Answer ? value : UNKNOWN));
            }
            return value;
        }

        private Value pipeline(int depth) {
            int first = at;
            List<Value> piped = List.of();
            do {
                String function =
                        token(0).matches("[A-Za-z_]\\w*") ? tokens.get(at++).group() : "";
                List<Value> arguments = new ArrayList<>();
                while (!token(0).matches("[|)]?")) {
                    arguments.add(operand(depth));
                }
                arguments.addAll(piped);
                piped = List.of(arguments.isEmpty() ? UNKNOWN : call(function, arguments, first));
            } while (skip("|"));
            return piped.get(0);
        }

        private Value operand(int depth) {
            String word = tokens.get(at++).group();
            if (word.equals("(") && depth < DEEPEST) {
                Value inner = pipeline(depth + 1);
                boolean hasFields = skip(")")
                        && token(0).startsWith(".")
                        && tokens.get(at).start() == tokens.get(at - 1).end();
                return hasFields ? fields(inner, tokens.get(at++).group()) : inner;
            }
            return switch (word.charAt(0)) {
                case '"', '`' -> new Text(word.substring(1, word.length() - 1));
                case '.' -> fields(blocks.element().dot(), word);
                case '$' ->
                    fields(blocks.element().variables().getOrDefault(word.replaceFirst("\\..*", ""), UNKNOWN), word);
                default -> UNKNOWN;
            };
        }

        /** @param word such as {@code $secret.Data.password} */
        private Value fields(Value value, String word) {
            return field(
                    value,
                    Stream.of(word.split("\\.", -1))
                            .skip(1)
                            .filter(name -> !name.isEmpty())
                            .toList());
        }

        private Value field(Value value, List<String> names) {
            if (!(value instanceof Answer answer)
                    || names.stream().anyMatch(name -> name.contains(SecretRead.UNKNOWN))) {
                return names.isEmpty() ? value : UNKNOWN;
            }
            List<String> all =
                    Stream.concat(answer.fields().stream(), names.stream()).toList();
            answer.read().takes(all, prints && blocks.element().isCertain(), TemplateData.value(template, source));
            return new Answer(answer.read(), all);
        }

        /** @param first the token with which the pipeline begins */
        private Value call(String function, List<Value> arguments, int first) {
            String head = textOf(arguments.get(0));
            List<String> rest =
                    arguments.stream().skip(1).map(TemplateWalk::textOf).toList();
            return switch (function) {
                case "" -> arguments.get(0);
                case "index" -> field(arguments.get(0), rest);
                case "env", "mustEnv" -> new Text(environment.getOrDefault(head, SecretRead.UNKNOWN));
                case "print" -> new Text(head + String.join("", rest));
                case "printf" -> {
                    Iterator<String> values = rest.iterator();
                    yield new Text(VERB.matcher(head)
                            .replaceAll(verb ->
                                    Matcher.quoteReplacement(values.hasNext() ? values.next() : SecretRead.UNKNOWN)));
                }
                case "secret", "secrets", "pkiCert" -> {
                    SecretRead read = new SecretRead(
                            template,
                            function,
                            head,
                            !rest.isEmpty(),
                            blocks.element().isCertain(),
                            source.start(1) + tokens.get(first).start(),
                            source.start(1) + tokens.get(at - 1).end());
                    reads.add(read);
                    yield new Answer(read, List.of());
                }
                default -> UNKNOWN;
            };
        }

        /** Empty after the last. */
        private String token(int ahead) {
            return at + ahead < tokens.size() ? tokens.get(at + ahead).group() : "";
        }

        private boolean skip(String word) {
            boolean isThere = token(0).equals(word);
            at += isThere ? 1 : 0;
            return isThere;
        }
    }
}
