package io.nonet.cli.internal.command;

import io.nonet.cli.internal.settings.Durations;
import io.nonet.support.internal.MessageText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The commands' own texts: when a cluster expires, and the durations and words that options take. */
public final class HumanText {
    private HumanText() {}

    /** Returns a text such as {@code expires in 2 d 23 h} or {@code expired 4 min ago}. */
    public static String expiry(Instant end, Instant now) {
        String distance = MessageText.duration(Duration.between(now, end));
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

    /** Quotes any text as one word for the fish shell. */
    public static String quoteForFish(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
