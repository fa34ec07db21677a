package io.nonet.scenarios.trial;

import io.nonet.observe.Observation.JobTried;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Numbers and names in the sentences of a result. */
final class Words {
    private static final int MOST_LISTED = 3;

    private Words() {}

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1e3);
    }

    /** Such as {@code 1 file} or {@code 2 files}. */
    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** The first three, and how many more there are. */
    static String some(Collection<String> names) {
        String first = names.stream().limit(MOST_LISTED).collect(Collectors.joining(", "));
        return names.size() > MOST_LISTED ? first + " and " + (names.size() - MOST_LISTED) + " more" : first;
    }

    static String shortened(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length) + "…";
    }

    /** Such as {@code job web: failed}. */
    static String verdict(JobTried result) {
        return "job " + result.details().orElseThrow().job() + ": "
                + result.verdict().name().toLowerCase(Locale.ROOT);
    }
}
