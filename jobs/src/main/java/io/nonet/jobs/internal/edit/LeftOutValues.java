package io.nonet.jobs.internal.edit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.Json;
import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclLexer.Dialect;
import io.nonet.topology.settings.internal.HclText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A rewritten job file that makes Nonet's default Nomad version evaluate the values of newer settings, which it does not know. Such a job
 * is only parsed, and never runs.
 *
 * <p>Each value becomes a {@code constraint} of its task, group or job, since these take any number of them, with any text. It is
 * the attribute there, because Nonet takes <code>${NAME}</code> in a constraint's value for the sign of a template.
 */
public final class LeftOutValues {
    private static final String MARK = "nonet-left-out";
    private static final Pattern TARGET = Pattern.compile(MARK + " (\\d{1,9}) (.+)");
    /** A variable with its name, a local value, or the iterator of a {@code dynamic} block. */
    private static final Pattern VARIABLE =
            Pattern.compile("\\bvar\\.([\\w-]+)|\\b(?:var|local)\\b|\\.(?:key|value)\\b");

    private final List<String> unset;
    private final StringBuilder text = new StringBuilder();
    /** This maps each line of the text to its line in the user's file. */
    private final List<Integer> lines = new ArrayList<>();

    /**
     * A setting as Nomad has evaluated it.
     *
     * @param path its block and its key, such as {@code action.args}; for the name of a block only that block
     */
    public record Value(String path, int line, JsonNode json) {
        /** Empty for all other parts of a job. */
        public static Optional<Value> of(JsonNode constraint) {
            Matcher target = TARGET.matcher(constraint.path("RTarget").asText());
            if (!target.matches()) {
                return Optional.empty();
            }
            try {
                return Optional.ofNullable(Json.parse(constraint.path("LTarget").asText(), JsonNode.class))
                        .map(json -> new Value(target.group(2), Integer.parseInt(target.group(1)), json));
            } catch (JsonProcessingException e) {
                return Optional.empty();
            }
        }
    }

    /** @param unset the variables that have made-up values, with which a correct expression may fail */
    public LeftOutValues(String hcl, List<String> unset) {
        this.unset = List.copyOf(unset);
        Map<Statement, String> replacements = new NewerSyntax(hcl).replacements;
        // The parser knows this one from CSI volumes.
        replacements.keySet().removeIf(one -> one.name.equals("access_mode"));
        Map<Integer, List<Statement>> byClosingBrace = replacements.keySet().stream()
                .collect(Collectors.groupingBy(one -> owner(one).end() - 1, TreeMap::new, Collectors.toList()));
        StringBuilder rest = new StringBuilder(hcl);
        replacements
                .keySet()
                .forEach(one -> rest.replace(
                        one.start,
                        one.end(),
                        HclLexer.blank(hcl.substring(one.start, one.end()), Dialect.HCL2, any -> true)));
        int at = 0;
        int line = 1;
        for (Map.Entry<Integer, List<Statement>> block : byClosingBrace.entrySet()) {
            line = append(rest.substring(at, block.getKey()), line, 1);
            block.getValue().forEach(this::appendValues);
            at = block.getKey();
        }
        append(rest.substring(at), line, 1);
    }

    public String text() {
        return text.toString();
    }

    /** An error of Nomad about that text, with the lines of the user's file. */
    public String withOriginalLines(String error, String file) {
        return Pattern.compile(Pattern.quote(file) + ":([1-9]\\d{0,8}),[\\d,-]+")
                .matcher(error)
                .replaceAll(place -> Matcher.quoteReplacement(
                        file + ":" + lines.get(Math.min(Integer.parseInt(place.group(1)), lines.size()) - 1) + ",1"));
    }

    /** Adds whole lines, and returns the original number of the last. */
    private int append(String part, int first, int step) {
        text.append(part).append('\n');
        IntStream.range(0, part.split("\n", -1).length).forEach(i -> lines.add(first + i * step));
        return lines.getLast();
    }

    private void appendValues(Statement one) {
        if (!one.isBlock()) {
            appendValue(one, around(one).findFirst().orElseThrow().kind() + "." + one.name, one.value());
            return;
        }
        if (one.isDynamic()) {
            one.attribute("labels").ifPresent(labels -> appendValue(labels, one.kind(), labels.value()));
        } else if (!one.label().isEmpty()) {
            appendValue(one, one.kind(), "\"" + one.label() + "\"");
        }
        one.content().body.forEach(this::appendValues);
    }

    private void appendValue(Statement one, String path, String expression) {
        String value = "(" + ended(expression) + ")";
        for (Statement block : around(one)
                .takeWhile(outer -> !isOwner(outer))
                .filter(Statement::isDynamic)
                .toList()) {
            value = "[for nonet_key, nonet_value in (%s) : [for %s in [{key = nonet_key, value = nonet_value}] : %s]]"
                    .formatted(
                            ended(block.attribute("for_each")
                                    .map(Statement::value)
                                    .orElse("[]")),
                            block.attribute("iterator").map(Statement::value).orElse(block.kind()),
                            value);
        }
        if (mayUsePlaceholder(value)) {
            value = "try(" + value + ", null)";
        }
        append(
                "constraint {\nvalue = \"%s %s %s\"\nattribute = jsonencode([%s])\n}"
                        .formatted(MARK, one.line(), path.replaceAll("[^\\w.]", ""), value),
                one.line(),
                0);
    }

    private boolean mayUsePlaceholder(String expression) {
        return !unset.isEmpty()
                && VARIABLE.matcher(HclText.code(expression))
                        .results()
                        .anyMatch(use -> use.group(1) == null || unset.contains(use.group(1)));
    }

    /** The marker of a heredoc needs a line to itself, which ends as the others do. */
    private static String ended(String expression) {
        return expression + (expression.contains("\r\n") ? "\r\n" : "\n");
    }

    /** The block that has the statements of its task, group or job. */
    private static Statement owner(Statement one) {
        return around(one)
                .filter(LeftOutValues::isOwner)
                .findFirst()
                .orElseThrow()
                .content();
    }

    private static boolean isOwner(Statement block) {
        return block.kind().matches("job|group|task");
    }

    private static Stream<Statement> around(Statement one) {
        return one.outwards().skip(1).filter(block -> !block.name.equals("content"));
    }
}
