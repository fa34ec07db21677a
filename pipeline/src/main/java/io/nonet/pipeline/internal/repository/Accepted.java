package io.nonet.pipeline.internal.repository;

import io.nonet.scenarios.trial.Disturbance;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Findings that do not fail a job.
 *
 * @param findings their ids
 * @param against the disturbances; none for all
 * @param text a part of their text; empty for any
 * @param line in {@code nonet.yaml}
 */
public record Accepted(List<String> findings, List<String> against, String text, String reason, int line) {
    public static final List<String> DISTURBANCES =
            Stream.of(Disturbance.values()).map(Disturbance::label).toList();

    private static final Pattern SUBJECT = Pattern.compile("(?i)\\b(?:service|group|task) [\\w.-]*\\w");

    public Accepted {
        findings = List.copyOf(findings);
        against = List.copyOf(against);
    }

    /** Whether it accepts a finding with this id and text. The step is a disturbance, or another step of a job. */
    public boolean covers(String id, String step, String whole) {
        // Neither "service web-2" nor a cause that names "service web" is that subject.
        boolean isSubject = DISTURBANCES.contains(step) && SUBJECT.matcher(text).matches();
        return findings.contains(id)
                && coversStep(step)
                && (isSubject
                        ? Pattern.compile("(?i)" + Pattern.quote(text) + "(?![\\w-])")
                                .matcher(whole.lines().findFirst().orElse(""))
                                .find()
                        : inOneLine(whole).contains(inOneLine(text)));
    }

    /** What a failure in a disturbance is about, such as {@code service web}; empty if its first line does not say. */
    public static String subjectOf(String text) {
        return SUBJECT.matcher(text.lines().findFirst().orElse(""))
                .results()
                .map(found -> found.group())
                .findFirst()
                .orElse("");
    }

    public boolean coversStep(String step) {
        return against.isEmpty() || against.contains(step);
    }

    static String inOneLine(String words) {
        return words.strip().replaceAll("\\s+", " ");
    }

    /** As an entry of the list {@code accept}. */
    public List<String> yaml() {
        List<String> lines = new ArrayList<>(List.of("- finding: " + YamlText.of(findings)));
        if (!against.isEmpty()) {
            lines.add("  against: " + YamlText.of(against));
        }
        if (!text.isEmpty()) {
            lines.add("  text: " + YamlText.of(text));
        }
        lines.add("  reason: " + YamlText.of(reason));
        return lines;
    }
}
