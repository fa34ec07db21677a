package io.nonet.cli.internal.trial;

import io.nonet.reports.model.internal.RehearsalSummary;
import io.nonet.scenarios.trial.TrialResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a rehearsal on one screen: whether the change is safe, its first problem, the longest outage, and the way back.
 *
 * @param isVerbose whether it also has the steps
 */
record RehearsalText(TrialResult result, boolean isVerbose) {
    List<String> lines() {
        RehearsalSummary summary = new RehearsalSummary(
                result.verdict(),
                result.reason(),
                result.disturbances(),
                result.otherFindings(),
                result.substitutes().standIns());
        List<String> texts = new ArrayList<>(List.of("Result: " + summary.result() + "."));
        summary.problem().ifPresent(texts::add);
        texts.add("");
        texts.addAll(summary.details());
        if (isVerbose) {
            for (RehearsalSummary.Runbook runbook : summary.runbooks()) {
                texts.add("\n" + runbook.title() + ":");
                for (int i = 0; i < runbook.steps().size(); i++) {
                    texts.add((i + 1) + ". " + runbook.steps().get(i));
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
