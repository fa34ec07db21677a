package io.nonet.cli.internal.settings;

import io.nonet.cli.internal.settings.Key.Shape;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The value that the user has given for a {@link Key}, on the command line or in {@code nonet.yaml}.
 *
 * @param line in {@code nonet.yaml}; 0 if it is from the command line
 * @param values none if it takes back the default
 */
public record Setting(Key key, int line, List<Given> values) {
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

    /**
     * Returns the setting of an option on the command line.
     *
     * @throws WrongSettingException without the text, which may be a secret, if a value lacks its name
     */
    public static Setting of(Key key, List<String> texts) {
        return new Setting(key, 0, texts.stream().map(text -> given(key, text)).toList());
    }

    private static Given given(Key key, String text) {
        int sign = key.shape() == Shape.NAMED ? text.indexOf('=') : -1;
        if (key.shape() == Shape.NAMED && sign < 0) {
            throw WrongSettingException.wrong(key, "expected " + key.label() + ", found no equals sign");
        }
        return new Given(text.substring(0, Math.max(0, sign)), Source.TEXT, text.substring(sign + 1));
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

    /** As words of a command line that works in any folder. An ellipsis replaces each value that may be secret. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        for (Given given : values) {
            String text = (given.name().isEmpty() ? "" : given.name() + "=") + shown(given.text());
            boolean isFlag = key.shape() == Shape.FLAG || key.shape() == Shape.FLAG_OR_TEXT;
            if (isFlag && text.matches("true|")) {
                words.add(key.option());
            } else if (isFlag || text.startsWith("-")) {
                words.add(key.option() + "=" + text);
            } else {
                words.addAll(List.of(key.option(), text));
            }
        }
        return words;
    }

    private String shown(String text) {
        return key.mayBeSecret() ? "…" : key.shown().apply(absolute(text));
    }

    /** A value as another folder or process needs it. */
    private String absolute(String text) {
        return key.isPath() && !text.isEmpty() ? path(text).toAbsolutePath().toString() : text;
    }

    Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw WrongSettingException.wrong(key, "expected a path that this host can have, found " + text);
        }
    }

    /** The files and folders that it names. */
    public List<String> paths() {
        return values.stream()
                .filter(one -> one.source() == Source.FILE
                        || (key.isPath() && !one.text().isEmpty()))
                .map(Given::text)
                .toList();
    }
}
