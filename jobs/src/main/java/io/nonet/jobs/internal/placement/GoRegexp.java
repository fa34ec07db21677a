package io.nonet.jobs.internal.placement;

import com.github.curiousoddman.rgxgen.RgxGen;
import com.github.curiousoddman.rgxgen.config.RgxGenOption;
import com.github.curiousoddman.rgxgen.config.RgxGenProperties;
import com.github.curiousoddman.rgxgen.model.RgxGenCharsDefinition;
import com.google.re2j.PatternSyntaxException;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A regular expression as Nomad's operator {@code regexp} reads it. */
record GoRegexp(String text) {
    /** How many different values there are at least, where any will do. */
    static final int VARIANTS = 50;

    private static final Pattern REPEAT = Pattern.compile("(\\d+),?}");
    /** Nested counts multiply the size of the compiled expression, and of its examples. */
    private static final double MOST_REPEATS = 100_000;

    private static final int LONGEST = 1000;
    private static final int TRIES = 100;

    /** Whether it matches a part of the value. One that is wrong or too large matches nothing. */
    boolean isFoundIn(String value) {
        try {
            return isSmall()
                    && com.google.re2j.Pattern.compile(text).matcher(value).find();
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    private boolean isSmall() {
        return text.length() <= LONGEST
                && REPEAT.matcher(text)
                                .results()
                                .mapToDouble(count -> Math.max(1, Double.parseDouble(count.group(1))))
                                .reduce(1, (a, b) -> a * b)
                        <= MOST_REPEATS;
    }

    /** Texts that probably match, the plainest first; the same each time. */
    List<String> examples() {
        if (!isSmall()) {
            return List.of();
        }
        RgxGenProperties settings = new RgxGenProperties();
        RgxGenOption.INFINITE_PATTERN_REPETITION.setInProperties(settings, 1);
        RgxGenOption.DOT_MATCHES_ONLY.setInProperties(settings, RgxGenCharsDefinition.of("0123456789abcdef"));
        List<String> examples;
        try {
            RgxGen generator = RgxGen.parse(settings, withoutGoSyntax());
            Random random = new Random(0);
            examples = Stream.generate(() -> generator.generate(random))
                    .limit(TRIES)
                    .distinct()
                    .sorted(Comparator.comparing((String example) -> !example.matches("[a-z0-9]([a-z0-9-]*[a-z0-9])?"))
                            .thenComparingInt(String::length)
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
        } catch (RuntimeException e) {
            // The library has exceptions of several kinds for syntax that it does not know.
            return List.of();
        }
        // "^web-" stands for many names, "web-1" for one.
        return examples.size() == 1 && !examples.get(0).matches(".*\\d")
                ? IntStream.rangeClosed(0, VARIANTS)
                        .mapToObj(n -> examples.get(0) + (n == 0 ? "" : n))
                        .toList()
                : examples;
    }

    private String withoutGoSyntax() {
        return text.replaceAll("\\(\\?[imsU]+\\)|\\\\[Abz]", "")
                .replaceAll("\\(\\?(P?<\\w+>|[imsU]+:)", "(")
                .replaceAll("\\[:x?digit:]", "0-9")
                .replaceAll("\\[:(alnum|alpha|lower|word):]", "a-z")
                .replace("[:upper:]", "A-Z");
    }
}
