package io.nonet.pipeline.internal.repository;

import io.nonet.observe.Finding;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.finding.FindingType;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An entry of {@code accept} in {@code nonet.yaml}. It names findings that do not fail a job.
 *
 * @param findings their ids
 * @param against the disturbances; none for all
 * @param text a part of their text; empty for any
 * @param line in {@code nonet.yaml}
 */
public record Accepted(List<String> findings, List<String> against, String text, String reason, int line) {
    public static final List<String> DISTURBANCES =
            Disturbance.chosen("all").stream().map(Disturbance::label).toList();

    private static final Pattern SUBJECT = Pattern.compile("(?i)\\b(?:service|group|task) [\\w.-]*\\w");

    public Accepted {
        findings = List.copyOf(findings);
        against = List.copyOf(against);
    }

    /**
     * Whether it accepts a finding with this id and text.
     *
     * @param step a disturbance, or another step of a job
     * @param subject of a failure in a disturbance, such as {@code service web}; may be empty
     */
    public boolean covers(String id, String step, String whole, String subject) {
        // Earlier releases found that in each disturbance of such work.
        if (id.equals(FindingType.WORK_TOO_SHORT.id()) && findings.contains(FindingType.NOT_SHOWN.id())) {
            return true;
        }
        if (!findings.contains(id) || !coversStep(step)) {
            return false;
        }
        if (text.equals(subject)) {
            return true;
        }
        boolean isSubject = DISTURBANCES.contains(step) && SUBJECT.matcher(text).matches();
        return isSubject ? namesSubjectOf(whole) : MessageText.oneLine(whole).contains(MessageText.oneLine(text));
    }

    /** Whether its text is such as {@code service web}, and a failure has these words. Neither {@code service web-2} nor a cause counts. */
    public boolean namesSubjectOf(String failure) {
        return SUBJECT.matcher(text).matches()
                && Pattern.compile("(?i)" + Pattern.quote(text) + "(?![\\w-])")
                        .matcher(failure.lines().findFirst().orElse(""))
                        .find();
    }

    /** The dependency or else the innermost block of a failure, such as {@code service web}; empty if it is about the whole job. */
    public static String subjectOf(Finding failure) {
        if (failure.call().isPresent()) {
            return "service " + failure.call().get().to();
        }
        return failure.subject()
                .flatMap(subject -> subject.service()
                        .map("service "::concat)
                        .or(() -> subject.task().map("task "::concat))
                        .or(() -> subject.group().map("group "::concat)))
                .orElse("");
    }

    public boolean coversStep(String step) {
        return against.isEmpty() || against.contains(step);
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
