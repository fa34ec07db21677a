package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows the {@code if} and {@code case} of a script, line by line. A test without a variable, such as one for a file, holds. Not thread-safe. */
final class ShellConditions {
    private static final Pattern IF =
            Pattern.compile("(el)?if\\s++((?:!\\s|\\[|test\\s|\\w|\\$|\").*?)(?:;\\s*+then\\b.*)?");
    private static final Pattern TEST = Pattern.compile(
            "(?:\\[\\[?|test)\\s++(?:(-[nz])\\s++(\\S++)|(\\S++)\\s++(==?|!=|-eq|-ne)\\s++(\\S++))(?:\\s++]]?)?");
    private static final Pattern CASE = Pattern.compile("case\\s++(\\S++)\\s++in");
    private static final Pattern PATTERN = Pattern.compile("\\(?([^\\s()=$][^()=$]{0,200}+)\\).*");

    private final Scope scope;
    private final Deque<Block> open = new ArrayDeque<>();

    private static final class Block {
        /** Empty for an {@code if}. */
        String subject = "";

        final Set<String> unknown = new HashSet<>();
        boolean isTaken;
        boolean wasTaken;
    }

    ShellConditions(Scope scope) {
        this.scope = scope;
    }

    /** Returns the rest of the line, which may be a command. */
    String read(String line) {
        Matcher test = IF.matcher(line);
        Matcher choice = CASE.matcher(line);
        Matcher pattern = PATTERN.matcher(line);
        if (test.matches() && !line.matches(".*;\\s*+fi\\b.*")) {
            if (test.group(1) == null) {
                open.push(new Block());
            }
            branch(holds(test.group(2)));
        } else if (line.equals("else")) {
            branch(Values.truth(true));
        } else if (line.matches("(fi|esac|end)\\b[^=]*+")) {
            open.poll();
        } else if (choice.matches()) {
            open.push(new Block());
            open.element().subject = word(choice.group(1)).asText() + "\n";
        } else if (pattern.matches()
                && !open.isEmpty()
                && !open.element().subject.isEmpty()) {
            String subject = open.element().subject.strip();
            branch(
                    MissingValue.isIn(subject)
                            ? Values.text(subject)
                            : Values.truth(Stream.of(pattern.group(1).split("\\|", -1))
                                    .map(one -> word(one.strip()).asText())
                                    .anyMatch(one -> one.equals("*") || one.equals(subject))));
            return line.substring(pattern.end(1) + 1).strip();
        }
        return line;
    }

    private void branch(JsonNode condition) {
        Block block = open.peek();
        if (block != null) {
            block.isTaken = !block.wasTaken && Values.holds(condition).orElse(true);
            block.wasTaken |= Values.holds(condition).orElse(false);
            if (block.isTaken) {
                block.unknown.addAll(MissingValue.namesIn(condition.asText()));
            }
        }
    }

    private JsonNode holds(String code) {
        Matcher test = TEST.matcher(code.strip());
        if (test.matches() && test.group(1) != null) {
            return test.group(1).equals("-z") ? Values.not(word(test.group(2))) : word(test.group(2));
        }
        if (test.matches()) {
            return PythonSemantics.apply(
                    test.group(4).matches("!=|-ne") ? "!=" : "==", word(test.group(3)), word(test.group(5)));
        }
        if (word(code).asText().matches("true|false")) {
            return Values.truth(Boolean.parseBoolean(word(code).asText()));
        }
        boolean isOfValues = code.contains("$")
                && !code.matches(".*\\s-[defsx]\\s.*")
                && code.matches("(?:!\\s++)?(\\[|test|\\$|\").*");
        return isOfValues ? Values.unknown(word(code)) : Values.truth(true);
    }

    private JsonNode word(String written) {
        return Values.text(ShellWords.expand(written, scope).replaceAll("[\"']", ""));
    }

    boolean isSkipped() {
        return open.stream().anyMatch(block -> !block.isTaken);
    }

    /** The missing variables that decide whether the line runs. */
    Set<String> unknown() {
        Set<String> names = new HashSet<>();
        open.forEach(block -> names.addAll(block.unknown));
        return names;
    }
}
