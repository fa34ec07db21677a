package io.nonet.cli.internal.command;

import io.nonet.cli.internal.command.CliCommand.CommandOptions;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Key.Shape;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.cli.internal.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for some {@linkplain Key keys}. A command mixes them in. */
public class KeyOptions extends CommandOptions {
    /** The script {@code nonet} moves each secret from the command line into such a variable, where other users do not see it. */
    private static final Pattern MOVED = Pattern.compile("NONET_SECRET_\\d+");

    private final Map<Key, OptionSpec> options = new LinkedHashMap<>();

    public KeyOptions(List<Key> keys) {
        keys.forEach(key -> options.put(key, option(key)));
    }

    @Spec
    void addTo(CommandSpec mixin) {
        options.values().forEach(mixin::addOption);
        if (options.containsKey(RunKeys.CLUSTER)) {
            mixin.addOption(OptionSpec.builder("--name")
                    .hidden(true)
                    .type(String.class)
                    .parameterConsumer(KeyOptions::refuseName)
                    .build());
        }
    }

    /** Other commands take {@code --name} for the cluster to work on, and leave its data alone. */
    @SuppressWarnings("JdkObsolete") // picocli's type
    private static void refuseName(Stack<String> words, ArgSpec option, CommandSpec command) {
        throw new ParameterException(
                command.commandLine(),
                "--name: this command launches clusters of its own. To run it on yours, which REMOVES EVERYTHING in that"
                        + " cluster after a backup, use --cluster NAME");
    }

    private static OptionSpec option(Key key) {
        OptionSpec.Builder option =
                OptionSpec.builder(key.option()).description(key.description()).initialValue(null);
        if (key.shape() == Shape.FLAG) {
            return option.type(Boolean.class).build();
        }
        // Completion offers files for this type.
        Class<?> type = key.isPath() && key.shape() != Shape.NAMED ? Path.class : String.class;
        option.paramLabel(key.label()).type(type);
        switch (key.shape()) {
            case FLAG_OR_TEXT -> option.arity("0..1").preprocessor(KeyOptions::takeOnlyAVersion);
            case REPEATED, NAMED -> option.type(List.class).auxiliaryTypes(type);
            default -> option.completionCandidates(key.choices().isEmpty() ? null : key.choices());
        }
        return option.build();
    }

    /** Keeps an option from taking the job file or the scenario after it for its version. */
    @SuppressWarnings("JdkObsolete") // picocli's type
    private static boolean takeOnlyAVersion(
            Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
        boolean hasVersion = "=".equals(info.get("separator"))
                || (!words.isEmpty() && words.peek().matches("v?\\d+\\.\\d[^/]*"));
        if (!hasVersion) {
            words.push("");
        }
        return false;
    }

    /** What the command line has given. */
    public final Settings settings() {
        List<Setting> given = new ArrayList<>();
        options.forEach((key, option) -> {
            Object value = option.getValue();
            List<?> values = value instanceof List<?> list
                    ? list
                    : Stream.ofNullable(value).toList();
            given.add(Setting.of(
                    key, values.stream().map(one -> text(key, one.toString())).toList()));
        });
        return Settings.NONE.with(given);
    }

    private String text(Key key, String given) {
        return key.isSecret() && MOVED.matcher(given).matches()
                ? context().environment().getOrDefault(given, "")
                : given;
    }
}
