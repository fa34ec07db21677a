package io.nonet.cli.internal.command;

import io.nonet.cli.internal.settings.Durations;
import io.nonet.cluster.internal.Words;
import io.nonet.reports.model.TypedCommand;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Formats and parses what people read and type: numbers, durations, versions, words for options, and command lines. */
public final class HumanText {
    private HumanText() {}

    /** Returns a text such as {@code 1 machine} and {@code 9 machines}. */
    public static String count(long number, String noun) {
        return Words.count(number, noun);
    }

    /** Returns a text such as {@code 2 d 23 h}, {@code 5 h 12 min}, {@code 12 min} or {@code 40 s}. Ignores the sign. */
    public static String duration(Duration duration) {
        return Words.duration(duration);
    }

    /** Returns a text such as {@code Consul 1.14.3 and Nomad 1.4.3, nomad-server=1.6.1}. */
    public static String versions(Topology topology) {
        return Words.versions(topology);
    }

    /** Returns a text such as {@code 1.42 s}. */
    public static String seconds(Duration duration) {
        return Words.seconds(duration);
    }

    /** Returns a text such as {@code expires in 2 d 23 h} or {@code expired 4 min ago}. */
    public static String expiry(Instant end, Instant now) {
        String distance = duration(Duration.between(now, end));
        return end.isAfter(now) ? "expires in " + distance : "expired " + distance + " ago";
    }

    /** {@link Durations#parse} for an option. */
    public static Duration parseDuration(String text) {
        try {
            return Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
    }

    /** The word for an enum value: {@code on-failure} for {@code ON_FAILURE}. */
    public static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Parses the {@linkplain #word words} for the values of an enum. */
    public static <E extends Enum<E>> ITypeConverter<E> enumConverter(Class<E> type) {
        List<E> values = List.of(type.getEnumConstants());
        return text -> values.stream()
                .filter(value -> word(value).equals(text))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("expected one of "
                        + values.stream().map(HumanText::word).collect(Collectors.joining(", ")) + ", found '" + text
                        + "'"));
    }

    /** Joins words to a command line for a POSIX shell, with quotes where needed. */
    public static String commandLine(List<String> words) {
        return TypedCommand.line(words);
    }

    /** Quotes any text as one word for the fish shell. */
    public static String quoteForFish(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
