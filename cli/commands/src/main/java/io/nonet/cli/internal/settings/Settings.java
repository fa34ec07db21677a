package io.nonet.cli.internal.settings;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.settings.Setting.Given;
import io.nonet.cli.internal.settings.Setting.Source;
import java.nio.file.Path;
import java.time.Duration;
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
 * The values that the user has given for options ({@link Key}), on the command line or in {@code nonet.yaml}. A method that returns one as
 * a type throws a {@link WrongSettingException} if it is none.
 *
 * @param byName only those that have values
 */
public record Settings(Map<String, Setting> byName) {
    public static final Settings NONE = new Settings(Map.of());

    public Settings {
        byName = Collections.unmodifiableMap(new TreeMap<>(byName));
    }

    public Collection<Setting> all() {
        return byName.values();
    }

    /** Returns a copy with these on top: lists and mappings add to those that it has, and all else replaces them. */
    public Settings with(Collection<Setting> particular) {
        Map<String, Setting> all = new HashMap<>(byName);
        particular.forEach(one -> all.merge(one.key().name(), one, (general, own) -> own.over(general)));
        all.values().removeIf(one -> one.values().isEmpty());
        return new Settings(all);
    }

    public Settings with(Key key, String text) {
        return with(List.of(Setting.of(key, List.of(text))));
    }

    public Settings without(List<Key> keys) {
        return with(keys.stream().map(key -> Setting.of(key, List.of())).toList());
    }

    /** Returns a copy with a text in place of each value that is in the environment or in a file. */
    public Settings resolved(BiFunction<Setting, Given, String> text) {
        Map<String, Setting> all = new HashMap<>(byName);
        all.replaceAll((name, setting) -> new Setting(
                setting.key(),
                setting.line(),
                setting.values().stream()
                        .map(given -> given.source() == Source.TEXT
                                ? given
                                : new Given(given.name(), Source.TEXT, text.apply(setting, given)))
                        .toList()));
        return new Settings(all);
    }

    public boolean has(Key key) {
        return byName.containsKey(key.name());
    }

    /** Whether a flag is on, or a key that takes {@code false} in place of a text. */
    public boolean isOn(Key key) {
        return text(key).filter(text -> !text.equalsIgnoreCase("false")).isPresent();
    }

    private List<Given> values(Key key) {
        return Stream.ofNullable(byName.get(key.name()))
                .flatMap(setting -> setting.values().stream())
                .filter(given -> given.source() == Source.TEXT)
                .toList();
    }

    /** Returns a key's values without those that are not {@linkplain #resolved resolved}. */
    public List<String> texts(Key key) {
        return values(key).stream().map(Given::text).toList();
    }

    /** Returns a key's value, with commas between several. */
    public Optional<String> text(Key key) {
        return texts(key).stream().reduce((some, more) -> some + "," + more);
    }

    /** By their names, in the order of those. */
    public Map<String, String> named(Key key) {
        Map<String, String> named = new TreeMap<>();
        values(key).forEach(given -> named.put(given.name(), given.text()));
        return named;
    }

    public List<Path> paths(Key key) {
        return texts(key).stream().map(text -> path(key, text)).toList();
    }

    public Optional<Path> path(Key key) {
        return paths(key).stream().findFirst();
    }

    /** One of the values of a key as a path. */
    public Path path(Key key, String text) {
        return requireNonNull(byName.get(key.name())).path(text);
    }

    public Optional<Duration> time(Key key) {
        try {
            return text(key).map(Durations::parse);
        } catch (IllegalArgumentException e) {
            throw WrongSettingException.wrong(key, String.valueOf(e.getMessage()));
        }
    }

    public Optional<Long> number(Key key) {
        try {
            return text(key).map(Long::parseLong);
        } catch (NumberFormatException e) {
            throw WrongSettingException.wrong(
                    key, "expected a whole number, found '" + text(key).orElse("") + "'");
        }
    }

    public <E extends Enum<E>> Optional<E> choice(Key key, Class<E> type) {
        return text(key)
                .map(text -> Stream.of(type.getEnumConstants())
                        .filter(value -> Key.word(value).equalsIgnoreCase(text))
                        .findFirst()
                        .orElseThrow(() -> WrongSettingException.wrong(
                                key,
                                "expected one of " + String.join(", ", key.choices()) + ", found '" + text + "'")));
    }

    /** Returns the values of these keys as words of a command line, without those that may be secret. */
    public List<String> words(List<Key> keys) {
        return keys.stream()
                .flatMap(key -> Stream.ofNullable(byName.get(key.name())))
                .flatMap(setting -> setting.words().stream())
                .toList();
    }
}
