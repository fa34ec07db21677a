package io.nonet.cli.internal.trial;

import io.nonet.reports.model.internal.RehearsalSummary;
import io.nonet.scenarios.trial.TrialResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a rehearsal on one screen: whether the change is safe, its problems, the longest outage, and the way back.
 *
 * @param isVerbose whether it also has the steps
 */
record RehearsalText(TrialResult result, boolean isVerbose) {
    static RehearsalSummary summary(TrialResult result) {
        return new RehearsalSummary(
                result.verdict(),
                result.reason(),
                result.disturbances(),
                result.otherFindings(),
                result.substitutes().standIns());
    }

    List<String> lines() {
        RehearsalSummary summary = summary(result);
        List<String> texts = new ArrayList<>(summary.paragraphs());
        if (isVerbose) {
            for (RehearsalSummary.Runbook runbook : summary.runbooks()) {
                texts.add("\n" + runbook.title() + ":");
                for (int i = 0; i < runbook.steps().size(); i++) {
                    texts.add((i + 1) + ". " + runbook.steps().get(i)
                            + (runbook.failed().equals(Optional.of(i + 1)) ? " (the problem showed here)" : ""));
                }
            }
        } else if (!summary.runbooks().isEmpty()) {
            texts.add("The report and --verbose have the steps as a runbook.");
        }
        return String.join("\n", texts)
                .strip()
                .lines()
                .flatMap(line -> line.isEmpty() ? Stream.of(line) : Paragraphs.wrap(line, 0).stream())
                .toList();
    }
}
