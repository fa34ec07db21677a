package io.nonet.trial.internal.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Finds values, such as passwords and ports, in the command lines and configuration files of a job's database. Each method accepts any
 * text, and skips what it does not understand.
 */
final class Words {
    private static final Pattern EXPANSION = Pattern.compile(
            "\\$(?:(?<plain>\\w+)|\\{(?<braced>\\w+)(?::?(?:-(?<otherwise>[^}]*)|\\?[^}]*))?}|\\((?:cat\\s|<)(?<file>[^()]*)\\))");

    private Words() {}

    /** The values of a Go program's option, which has one dash or two, and its value after a space or an equals sign. */
    static List<String> option(List<String> arguments, String... names) {
        List<String> values = new ArrayList<>();
        for (int at = 0; at < arguments.size(); at++) {
            String[] parts = arguments.get(at).split("=", 2);
            if (parts[0].startsWith("-") && List.of(names).contains(parts[0].replaceFirst("--?", ""))) {
                if (parts.length == 2) {
                    values.add(parts[1]);
                } else if (at + 1 < arguments.size()) {
                    values.add(arguments.get(at + 1));
                }
            }
        }
        return values;
    }

    /** The value below these keys of a YAML text, as it is written: a password such as 007 is no number. */
    static Optional<String> inYaml(String text, String... keys) {
        Optional<Node> node;
        try {
            node = new Compose(
                            LoadSettings.builder().setAllowNonScalarKeys(true).build())
                    .composeString(text);
        } catch (YamlEngineException quotesTheText) {
            return Optional.empty();
        }
        for (String key : keys) {
            node = node.flatMap(parent -> below(parent, key));
        }
        return node.orElse(null) instanceof ScalarNode value
                        && !value.getValue().isEmpty()
                ? Optional.of(value.getValue())
                : Optional.empty();
    }

    private static Optional<Node> below(Node parent, String key) {
        List<NodeTuple> entries = parent instanceof MappingNode map ? map.getValue() : List.of();
        return entries.stream()
                .filter(entry -> entry.getKeyNode() instanceof ScalarNode name
                        && name.getValue().equals(key))
                .map(NodeTuple::getValueNode)
                .findFirst();
    }

    /** The words of a shell script, with a task's variables and {@code $(cat FILE)} filled in. It runs nothing. */
    static List<String> ofShell(String script, RunningTask task) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        Matcher expansion = EXPANSION.matcher(script);
        boolean isInWord = false;
        char quote = ' ';
        int at = 0;
        while (at < script.length()) {
            char next = script.charAt(at++);
            if (quote == ' ' && (Character.isWhitespace(next) || ";&|".indexOf(next) >= 0)) {
                if (isInWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                isInWord = false;
                continue;
            }
            if (quote == ' ' && next == '#' && !isInWord) {
                int end = script.indexOf('\n', at);
                at = end < 0 ? script.length() : end;
                continue;
            }
            if (quote != '\'' && script.startsWith("\\\n", at - 1)) {
                at++;
                continue;
            }
            isInWord = true;
            if (quote == ' ' ? next == '"' || next == '\'' : next == quote) {
                quote = quote == ' ' ? next : ' ';
            } else if (quote == '\'') {
                word.append(next);
            } else if (next == '\\'
                    && at < script.length()
                    && (quote == ' ' || "\"\\$`".indexOf(script.charAt(at)) >= 0)) {
                word.append(script.charAt(at++));
            } else if (next == '$' && expansion.region(at - 1, script.length()).lookingAt()) {
                word.append(expanded(expansion, task));
                at = expansion.end();
            } else {
                word.append(next);
            }
        }
        if (isInWord) {
            words.add(word.toString());
        }
        return words;
    }

    private static String expanded(Matcher expansion, RunningTask task) {
        String file = expansion.group("file");
        if (file != null) {
            return ofShell(file, task).stream().findFirst().flatMap(task::value).orElse("");
        }
        return task.variable(Objects.requireNonNullElse(expansion.group("plain"), expansion.group("braced")))
                .orElse(Objects.requireNonNullElse(expansion.group("otherwise"), ""));
    }
}
