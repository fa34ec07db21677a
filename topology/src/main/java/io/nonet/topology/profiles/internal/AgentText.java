package io.nonet.topology.profiles.internal;

import io.nonet.topology.settings.internal.MissingReason;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The text of a file that may configure a Consul or Nomad agent, after its Ansible, Terraform or shell template was rendered. A
 * {@link MissingValue} marks each place where the template lacked a value.
 *
 * @param file the user's file that has it, perhaps as a heredoc
 * @param path where it lies below the user's folder; where a machine gets it, if it is installed
 * @param kind of machine for which it was filled in; empty for all
 * @param unset the variables for which the template's own default was taken
 */
public record AgentText(String file, String path, String kind, Use use, List<Line> lines, Set<String> unset) {
    private static final Pattern OF_AN_AGENT = Pattern.compile(
            "(?m)^[ \\t{\uFEFF]*+\"?(data_dir|bootstrap_expect|retry_join|bind_addr|node_class)\"?[ \\t]*+(=|(?<=\"):)"
                    + "|^[ \\t{\uFEFF]*+\"?(server|client)\"?[ \\t=:\\[]*+\\{[^{}]{0,500}\\benabled\\b");

    /** What is known of the machines that get a text. */
    public enum Use {
        /** Only its content and its name tell. */
        FOUND,
        /** A script writes it. */
        WRITTEN,
        /** A playbook installs it on a kind of machine. */
        INSTALLED,
        /** A playbook installs it on one host of an inventory. */
        ON_HOST;

        public boolean isByPlaybook() {
            return this == INSTALLED || this == ON_HOST;
        }
    }

    /**
     * One line of the text.
     *
     * @param number in the user's file
     * @param conditions the missing variables that decide whether the line is there
     */
    public record Line(String text, int number, Set<String> conditions) {
        public Line {
            conditions = Set.copyOf(conditions);
        }

        public static List<Line> of(String text) {
            List<String> lines = text.lines().toList();
            return IntStream.range(0, lines.size())
                    .mapToObj(i -> new Line(lines.get(i), i + 1, Set.of()))
                    .toList();
        }

        public static String join(List<Line> lines) {
            return lines.stream().map(Line::text).collect(Collectors.joining("\n"));
        }

        public static List<Line> under(List<Line> lines, Set<String> more) {
            return lines.stream().map(line -> line.under(more)).toList();
        }

        public Line with(String other) {
            return new Line(other, number, conditions);
        }

        /** The line is there only under these conditions, too. */
        public Line under(Set<String> more) {
            return new Line(
                    text,
                    number,
                    Stream.concat(conditions.stream(), more.stream()).collect(Collectors.toSet()));
        }

        /** Leaves out the text, which may have a secret. */
        @Override
        public String toString() {
            return "line " + number;
        }
    }

    public AgentText {
        lines = List.copyOf(lines);
        unset = Set.copyOf(unset);
    }

    /** Whether a text has keys that hardly any other program has. It need not be valid. */
    public static boolean hasAgentsKeys(String text) {
        return OF_AN_AGENT.matcher(MissingValue.plain(text)).find();
    }

    public AgentText with(List<Line> other) {
        return new AgentText(file, path, kind, use, other, unset);
    }

    /** The same text with {@linkplain MissingValue#plain plain} placeholders. */
    public AgentText plain() {
        List<Line> plain = lines.stream()
                .map(line -> new Line(
                        MissingValue.plain(line.text),
                        line.number,
                        line.conditions.stream()
                                .map(name -> MissingReason.of(name).variable())
                                .collect(Collectors.toSet())))
                .toList();
        return new AgentText(file, MissingValue.plain(path), kind, use, plain, unset);
    }

    public String text() {
        return Line.join(lines);
    }

    /** By its number in {@link #text}. */
    public Line line(int number) {
        return lines.get(Math.min(number, lines.size()) - 1);
    }
}
