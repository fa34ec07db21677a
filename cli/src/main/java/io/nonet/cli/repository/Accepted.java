package io.nonet.cli.repository;

import io.nonet.scenarios.trial.Disturbance;
import java.util.ArrayList;
import java.util.List;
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
    /** A dry run shows why the job cannot run. */
    public static final String CANNOT_RUN = "cannot-run";

    public static final String RENDER_FAILED = "render-failed";
    public static final String NOT_STARTED = "not-started";
    /** This computer lacks something that the job needs, such as an image. */
    public static final String UNSUPPORTED = "unsupported";

    /** Those that are about a job, and so are there again in the next run. A busy host or a failed cluster is not. */
    public static final List<String> IDS = List.of(
            CANNOT_RUN,
            RENDER_FAILED,
            NOT_STARTED,
            UNSUPPORTED,
            "failed-requests",
            "outage",
            "not-back",
            "unhealthy",
            "cannot-restart",
            "not-replaced",
            "replaced",
            "stuck-drain",
            "stuck-update",
            "left-over",
            "template-gave-up",
            "writes-lost",
            "changed-port",
            "removed-service",
            "bad-release-accepted",
            "not-reverted",
            "data-left-behind",
            "data-not-used",
            "data-shrunk",
            "check-failed",
            "dependency",
            "missing-service",
            "not-checked",
            "not-shown",
            "skipped");

    static final List<String> DISTURBANCES =
            Stream.of(Disturbance.values()).map(Disturbance::label).toList();

    public Accepted {
        findings = List.copyOf(findings);
        against = List.copyOf(against);
    }

    /** Whether it accepts a finding with this id and text. The step is a disturbance, or another step of a job. */
    public boolean covers(String id, String step, String whole) {
        return findings.contains(id) && coversStep(step) && inOneLine(whole).contains(inOneLine(text));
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
