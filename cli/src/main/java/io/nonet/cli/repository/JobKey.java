package io.nonet.cli.repository;

import io.nonet.cli.command.HumanText;
import io.nonet.scenarios.workload.JobNeeds;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The key in {@code nonet.yaml} for an option of {@code nonet try}. All of it follows from the option's own definition.
 *
 * @param name the option's, without its dashes
 * @param label what the help calls its value, such as {@code NAME=FILE}
 * @param choices all values that it takes; none if they cannot be listed
 */
public record JobKey(String name, Shape shape, String label, String description, List<String> choices) {
    /** How its value is written in YAML. */
    public enum Shape {
        FLAG,
        TEXT,
        FLAG_OR_TEXT,
        /** One text or a list, each for an option of its own. */
        REPEATED,
        /** One text or a list, for one option with commas. */
        JOINED,
        /** A mapping, of which each entry is for an option of its own. */
        NAMED
    }

    public static JobKey of(OptionSpec option) {
        return new JobKey(
                option.longestName().substring(2),
                shape(option),
                option.paramLabel(),
                String.join(" ", option.description()),
                choices(option));
    }

    private static Shape shape(OptionSpec option) {
        if (option.arity().min() == 0) {
            return option.arity().max() == 0 ? Shape.FLAG : Shape.FLAG_OR_TEXT;
        }
        if (option.isMultiValue()) {
            return option.paramLabel().matches("[A-Z/]+=[A-Z]+") ? Shape.NAMED : Shape.REPEATED;
        }
        return option.paramLabel().equals("LIST") ? Shape.JOINED : Shape.TEXT;
    }

    private static List<String> choices(OptionSpec option) {
        Class<?> type = option.paramLabel().equals("NAME=WHERE") ? JobNeeds.Sharing.class : option.type();
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(constant -> HumanText.word((Enum<?>) constant))
                    .toList();
        }
        return option.longestName().equals("--against")
                ? Stream.concat(Stream.of("all", "none"), Accepted.DISTURBANCES.stream())
                        .toList()
                : List.of();
    }

    /** Whether its values are files or folders. */
    boolean isPath() {
        return label.matches("(.*=)?(FILE|FOLDER|DIR|SCRIPT)");
    }

    /** Whether a value may come from the environment or from a file. An address may have a password. */
    boolean mayBeSecret() {
        return label.matches(".*=VALUE|URL");
    }

    /** Whether it must. */
    boolean isSecret() {
        return name.equals("secret");
    }
}
