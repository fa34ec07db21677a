package io.nonet.trial.internal.round;

import io.nonet.client.nomad.Allocation;
import io.nonet.observe.Observation.JobTried;
import io.nonet.support.internal.MessageText;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;

/** Formats the numbers, times and names in the sentences of a test result. */
public final class Phrases {
    private static final int MOST_LISTED = 3;
    private static final int LONGEST_QUOTE = 200;

    private Phrases() {}

    public static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1e3);
    }

    /** Formats a time, in minutes if it is that long. */
    public static String time(Duration time) {
        return time.toSeconds() < 120 ? time.toSeconds() + " s" : Math.round(time.toSeconds() / 60.0) + " min";
    }

    /** The first few, and how many more there are. */
    public static String some(Collection<String> names) {
        return MessageText.some(names, MOST_LISTED);
    }

    /** The beginning of what a program has said. */
    public static String quote(String text) {
        return MessageText.shortened(text, LONGEST_QUOTE);
    }

    public static String sentence(String words) {
        return Character.toUpperCase(words.charAt(0)) + words.substring(1) + ".";
    }

    /** Returns a text such as {@code job web: failed}. */
    public static String verdict(JobTried result) {
        return "job " + result.details().orElseThrow().job() + ": "
                + result.verdict().name().toLowerCase(Locale.ROOT);
    }

    /** Returns a text such as {@code web.web[0] on nomad-client-1}. */
    public static String name(Allocation allocation) {
        return allocation.name() + " on " + allocation.nodeName();
    }
}
