package io.nonet.reports.model.internal;

import io.nonet.observe.Bound;
import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.support.internal.VisibleText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns recorded names, numbers and units into text for people. */
public final class Words {
    public static final int MAX_LENGTH = 300;

    private static final Pattern FIRST_WORD = Pattern.compile("^\\p{Ll}\\p{L}*(?=[ :,]|$)");

    private static final Pattern END_OF_SENTENCE = Pattern.compile("[.:!?…]$");

    /** The name of the failure of a run that did not pass, though nothing else failed. */
    public static final String ENDED = "the run ended";

    /** The name of a measurement, such as {@code election-time}; not {@code consul-0}. */
    private static final Pattern RECORDED = Pattern.compile("[a-z][a-z0-9]*+(?:-[a-z][a-z0-9]*+)*+");

    private static final Pattern PLURAL = Pattern.compile("^(\\p{L}+)s\\b");
    private static final Map<String, String> UNITS =
            Map.of("s", "seconds", "ms", "milliseconds", "requests/s", "requests per second");
    private static final Pattern SHA256 = Pattern.compile("sha256:([0-9a-f]{12})[0-9a-f]*");
    private static final double NANOS = 1e9;
    private static final double SHORT_SECONDS = 100;
    private static final int ROUGH_DIGITS = 3;
    /** The longest escape in HTML: that of a quote, which is written as a number. */
    private static final int ESCAPED_BYTES = 5;

    private static final int NON_ASCII_BYTES = 3;

    private Words() {}

    /** Returns a file's name without its folders, which are those of another computer to most readers. */
    public static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** A constant's name in lower case, as in run files. */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** {@code Consul} or {@code Nomad}. */
    public static String title(ClusterSystem system) {
        return system == ClusterSystem.CONSUL ? "Consul" : "Nomad";
    }

    /** A recorded name in words, such as {@code election time} for {@code election-time}; a sentence stays unchanged. */
    public static String name(String recorded) {
        return RECORDED.matcher(recorded).matches() ? recorded.replace('-', ' ') : recorded;
    }

    /** What a check says must hold, such as {@code election time is within its limit}. */
    public static String name(Check check) {
        return check.measurement()
                .map(measured -> name(measured) + " is within its limit")
                .orElseGet(() -> name(check.name()));
    }

    /** A number with its unit, such as {@code 3.115 seconds} or {@code 1 write}. */
    public static String amount(double value, String unit) {
        String words = UNITS.getOrDefault(unit, unit);
        return number(value) + " " + (value == 1 ? PLURAL.matcher(words).replaceFirst("$1") : words);
    }

    /** A measurement's value with its unit. */
    public static String amount(Measurement measured) {
        return amount(measured.value(), measured.unit());
    }

    /** A limit, such as {@code at most 14 seconds}. */
    public static String limit(Bound bound) {
        return "at most " + amount(bound.limit(), bound.unit());
    }

    /** A number with at most three decimals. */
    public static String number(double value) {
        return String.format(Locale.ROOT, "%.3f", value).replaceAll("\\.?0+$", "");
    }

    /** A duration, such as {@code 12.3 s}. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / NANOS);
    }

    /** A duration, such as {@code 3 min 12 s}, {@code 12.3 s} or {@code 4 ms}. */
    public static String length(long nanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        if (millis < 1000) {
            return millis + " ms";
        }
        if (nanos / NANOS < SHORT_SECONDS) {
            return seconds(nanos);
        }
        long minutes = TimeUnit.NANOSECONDS.toMinutes(nanos);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos) % 60;
        return minutes < 60 ? minutes + " min " + seconds + " s" : minutes / 60 + " h " + minutes % 60 + " min";
    }

    /** Seconds for programs, such as {@code 12.345}. */
    public static String plainSeconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f", nanos / NANOS);
    }

    /** A time since the run began, such as {@code +12.345 s}, or {@code -1.500 s} if it was before. */
    public static String at(long nanos) {
        return (nanos < 0 ? "" : "+") + plainSeconds(nanos) + " s";
    }

    /** The time of day at this time since a run began, such as {@code 12:00:05 UTC}; on another day with the date before it. */
    public static String timeOfDay(Instant begun, long nanos) {
        Instant time = begun.plusNanos(nanos);
        boolean isSameDay = time.truncatedTo(ChronoUnit.DAYS).equals(begun.truncatedTo(ChronoUnit.DAYS));
        return String.format(Locale.ROOT, isSameDay ? "%tT UTC" : "%1$tF %1$tT UTC", time.atOffset(ZoneOffset.UTC));
    }

    /** A time in microseconds, such as {@code +12.345678 s}, as operations can be less than a millisecond apart. */
    public static String precise(long nanos) {
        return String.format(Locale.ROOT, "+%.6f s", nanos / NANOS);
    }

    /** A position or width in an SVG, such as {@code 12.500%}. */
    public static String percent(long nanos, long ofNanos) {
        return String.format(Locale.ROOT, "%.3f%%", ofNanos == 0 ? 0 : 100.0 * nanos / ofNanos);
    }

    /** A number with three significant digits. */
    public static String rough(double value) {
        return new BigDecimal(value)
                .round(new MathContext(ROUGH_DIGITS))
                .stripTrailingZeros()
                .toPlainString();
    }

    /** The text, cut to {@code limit} characters; if it was longer, it ends with an ellipsis. */
    public static String shortened(String text, int limit) {
        if (text.length() <= limit) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(limit - 2)) ? limit - 2 : limit - 1;
        return text.substring(0, end) + "…";
    }

    /** The first twelve hex digits of an image digest, which Docker accepts, too; other text stays unchanged. */
    public static String digest(String text) {
        return SHA256.matcher(text).replaceFirst("$1");
    }

    /** The name of a check, with its expected and its actual value. */
    public static String describe(Check check) {
        return name(check)
                + check.expected().map(text -> ": expected " + text).orElse("")
                + check.actual()
                        .map(text -> (check.passed() ? ", was " : ", but was ") + text)
                        .orElse("");
    }

    /** The machine or agent that has a state, such as {@code consul-0} or {@code consul-0/consul}. */
    public static String source(NodeState state) {
        return state.node() + state.service().map(name -> "/" + name).orElse("");
    }

    /** A node's status in Nomad, such as {@code ready, draining}. */
    public static String status(NodeRegistered node) {
        return node.status() + (node.draining() ? ", draining" : "") + (node.eligible() ? "" : ", not eligible");
    }

    public static String seenBy(Optional<String> node) {
        return node.map(name -> ", seen by " + name).orElse("");
    }

    /** The size of a text in an HTML page. */
    public static int bytes(String text) {
        String shown = VisibleText.ofLines(text);
        int bytes = 0;
        for (int at = 0; at < shown.length(); at++) {
            bytes += switch (shown.charAt(at)) {
                case '&', '<', '>', '"', '\'' -> ESCAPED_BYTES;
                default -> shown.charAt(at) < 0x80 ? 1 : NON_ASCII_BYTES;
            };
        }
        return bytes;
    }

    /** The line that stands beside a verdict. */
    public static String describe(StockDifference difference) {
        return "Differs: " + difference.text();
    }

    /** Where a cluster differs from a stock install, and what its provider lacks, in sentences; untrusted text. */
    public static List<String> differences(Placed placed) {
        return Stream.concat(
                        placed.differences().stream().map(StockDifference::text),
                        placed.lacks().stream()
                                .map(feature -> "Not supported on " + placed.where() + ": " + feature + "."))
                .toList();
    }

    /** Whether a fault is one of this system's agent or traffic, or of all on its nodes. */
    public static boolean hits(Fault.Affected affected, ClusterSystem system) {
        return affected.service().map(Words.of(system)::equals).orElse(true)
                && affected.system().map(system::equals).orElse(true);
    }

    /**
     * The first line as a sentence; includes the other lines if they continue it, as in {@code expected: 1} and {@code but was: 2}.
     */
    public static String sentence(String text) {
        List<String> lines = text.strip().lines().map(String::strip).toList();
        boolean continues =
                lines.size() > 1 && (lines.get(0).endsWith(":") || lines.get(1).startsWith("but was"));
        String first = lines.isEmpty() ? "" : lines.get(0);
        String line = Words.shortened(continues ? String.join(" ", lines) : first, MAX_LENGTH);
        // A name such as consul-0 stays as it is.
        String capital = FIRST_WORD.matcher(line).find()
                ? line.substring(0, 1).toUpperCase(Locale.ROOT) + line.substring(1)
                : line;
        return line.isEmpty() || END_OF_SENTENCE.matcher(line).find() ? capital : capital + ".";
    }
}
