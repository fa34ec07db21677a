package io.nonet.reports.html;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Text for the table of how a job survived disturbances. */
public final class Survival {
    private static final String NONE = "–";

    private Survival() {}

    public static boolean survived(JobTried tried) {
        return tried.verdict() == Verdict.PASSED;
    }

    /** {@code yes}, {@code no} or {@code not shown}. */
    public static String word(JobTried tried) {
        return switch (tried.verdict()) {
            case PASSED -> "yes";
            case FAILED -> "no";
            default -> "not shown";
        };
    }

    /** Such as {@code 4 of 812}, or {@code none sent}; a dash if the disturbance had no effect. */
    public static String requests(JobTried tried) {
        return tried.requests()
                .map(all -> tried.failedRequests().orElse(0) + " of " + all)
                .orElse(survived(tried) || tried.verdict() == Verdict.FAILED ? "none sent" : NONE);
    }

    /** Such as {@code 1.3 s}; a dash if it is not known. */
    public static String seconds(Optional<Duration> time) {
        return time.map(known -> Words.seconds(known.toNanos())).orElse(NONE);
    }

    /** What the job left behind; a dash if nothing. */
    public static String leftOver(JobTried tried) {
        return tried.leftOver().isEmpty() ? NONE : String.join("; ", tried.leftOver());
    }

    /** The advice from all trials, each once; that from failed trials comes first. */
    public static List<Advice> advice(List<JobTried> tried) {
        Map<String, Advice> byLines = new LinkedHashMap<>();
        tried.stream()
                .sorted(Comparator.comparing(Survival::survived))
                .flatMap(one -> one.advice().stream())
                .forEach(change -> byLines.putIfAbsent(change.lines(), change));
        return List.copyOf(byLines.values());
    }
}
