package io.nonet.cli.repository;

import io.nonet.cli.repository.JobKey.Shape;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

/**
 * What a key is set to.
 *
 * @param line in {@code nonet.yaml}; 0 if it is from the command line
 * @param values none if it takes back the default
 */
public record Setting(JobKey key, int line, List<Given> values) {
    public Setting {
        values = List.copyOf(values);
    }

    /** Where a value is. */
    public enum Source {
        TEXT,
        ENVIRONMENT,
        FILE
    }

    /**
     * One value.
     *
     * @param name its key in a mapping; else empty
     * @param text the value, or the name of its variable or file. Paths are absolute
     */
    public record Given(String name, Source source, String text) {
        @Override
        public String toString() {
            return "Given[" + name + "]";
        }
    }

    /** That of an option on the command line. */
    public static Setting of(OptionSpec option) {
        JobKey key = JobKey.of(option);
        List<String> texts = key.shape() == Shape.FLAG
                ? List.of(String.valueOf(option.<Object>getValue()))
                : option.originalStringValues();
        return new Setting(
                key,
                0,
                texts.stream()
                        .map(text -> {
                            int sign = key.shape() == Shape.NAMED ? text.indexOf('=') : -1;
                            return new Given(
                                    text.substring(0, Math.max(0, sign)), Source.TEXT, text.substring(sign + 1));
                        })
                        .toList());
    }

    /** This one on top of a more general one: lists and mappings add to it, and all else replaces it. */
    Setting over(Setting general) {
        if (values.isEmpty() || (key.shape() != Shape.NAMED && key.shape() != Shape.REPEATED)) {
            return this;
        }
        Stream<Given> kept = general.values.stream()
                .filter(old -> old.name().isEmpty()
                        || values.stream().noneMatch(own -> own.name().equals(old.name())));
        return new Setting(key, line, Stream.concat(kept, values.stream()).toList());
    }

    /** As words of a command line. */
    List<String> arguments(Function<Given, String> value) {
        String option = "--" + key.name();
        List<String> texts = values.stream()
                .map(one -> (one.name().isEmpty() ? "" : one.name() + "=") + value.apply(one))
                .toList();
        if (texts.isEmpty()) {
            return texts;
        }
        boolean isFlag = key.shape() == Shape.FLAG || key.shape() == Shape.FLAG_OR_TEXT;
        if (isFlag && texts.get(0).matches("(?i)true|false|")) {
            return texts.get(0).equalsIgnoreCase("false") ? List.of() : List.of(option);
        }
        return key.shape() == Shape.JOINED
                ? List.of(option + "=" + String.join(",", texts))
                : texts.stream().map(text -> option + "=" + text).toList();
    }

    /** The same with an ellipsis for each value that may be secret. */
    public List<String> shownArguments() {
        return arguments(one -> key.mayBeSecret() || key.name().matches("check|request") ? "…" : one.text());
    }

    /** The files and folders that it names. */
    List<String> paths() {
        return values.stream()
                .filter(one -> one.source() == Source.FILE
                        || (key.isPath() && !one.text().isEmpty()))
                .map(Given::text)
                .toList();
    }
}
