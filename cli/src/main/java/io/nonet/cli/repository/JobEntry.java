package io.nonet.cli.repository;

import io.nonet.cli.command.InputFile;
import io.nonet.cli.command.InputFile.WrongFileException;
import io.nonet.cli.repository.Setting.Given;
import io.nonet.cli.repository.Setting.Source;
import io.nonet.scenarios.workload.JobFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A job in {@code nonet.yaml}, with the defaults that it does not replace.
 *
 * @param files absolute; they run together
 * @param render the shell command that prints the job of such a file
 * @param reads patterns of more files that it depends on
 * @param settings by their keys
 */
public record JobEntry(
        String name,
        int line,
        List<Path> files,
        Optional<String> render,
        List<String> reads,
        List<Accepted> accepted,
        Map<String, Setting> settings) {
    public JobEntry {
        files = List.copyOf(files);
        reads = List.copyOf(reads);
        accepted = List.copyOf(accepted);
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** With these settings on top of its own. */
    public JobEntry with(Collection<Setting> particular) {
        Map<String, Setting> all = new HashMap<>(settings);
        particular.forEach(one -> all.merge(one.key().name(), one, (general, own) -> own.over(general)));
        all.values().removeIf(one -> one.values().isEmpty());
        return new JobEntry(name, line, files, render, reads, accepted, all);
    }

    public JobEntry without(Collection<String> keys) {
        Map<String, Setting> rest = new HashMap<>(settings);
        rest.keySet().removeAll(keys);
        return new JobEntry(name, line, files, render, reads, accepted, rest);
    }

    /** The texts of a key, without those from the environment and from files. */
    public List<String> texts(String key) {
        return Stream.ofNullable(settings.get(key))
                .flatMap(setting -> setting.values().stream())
                .filter(given -> given.source() == Source.TEXT)
                .map(Given::text)
                .toList();
    }

    /** Its settings as options of {@code nonet try}, with a placeholder for each value from the environment or a file. */
    public List<String> argumentsToCheck() {
        return arguments((setting, given) -> given.source() == Source.TEXT ? given.text() : "…");
    }

    /**
     * The same with those values.
     *
     * @throws JobFileException if a variable is not set
     * @throws WrongFileException if a file cannot be read
     */
    public List<String> arguments(Map<String, String> environment) {
        return arguments((setting, given) -> value(given, environment)
                .orElseThrow(() -> new JobFileException("The environment variable " + given.text()
                        + " is not set. Line " + setting.line() + " of nonet.yaml takes a value from it.")));
    }

    private static Optional<String> value(Given given, Map<String, String> environment) {
        return switch (given.source()) {
            case TEXT -> Optional.of(given.text());
            case FILE -> Optional.of(InputFile.text(Path.of(given.text())).replaceFirst("\\r?\\n\\z", ""));
            // CI gives an empty value for a secret that it withholds.
            case ENVIRONMENT ->
                Optional.ofNullable(environment.get(given.text())).filter(value -> !value.isEmpty());
        };
    }

    /** Those of the environment and of files that are there. */
    public List<String> valuesFromElsewhere(Map<String, String> environment) {
        List<String> values = new ArrayList<>();
        for (Setting setting : settings.values()) {
            for (Given given : setting.values()) {
                try {
                    value(given, environment)
                            .filter(any -> given.source() != Source.TEXT)
                            .ifPresent(values::add);
                } catch (WrongFileException expected) {
                    // Then nobody has read it.
                }
            }
        }
        return values;
    }

    private List<String> arguments(BiFunction<Setting, Given, String> value) {
        return settings.values().stream()
                .flatMap(setting -> setting.arguments(given -> value.apply(setting, given)).stream())
                .toList();
    }

    /** Equal for entries that differ only in their lines and reasons. */
    List<Object> meaning() {
        return List.of(
                name,
                files,
                render,
                reads,
                accepted.stream()
                        .map(one -> List.of(one.findings(), one.against(), one.text()))
                        .toList(),
                settings.values().stream()
                        .map(one -> List.of(one.key().name(), one.values()))
                        .toList());
    }
}
