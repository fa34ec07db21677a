package io.nonet.cli.internal.trial;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.reports.internal.html.Survival;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.fix.FoundChanges;
import io.nonet.trial.internal.fix.FoundChanges.Decision;
import io.nonet.trial.internal.fix.FoundChanges.Fate;
import io.nonet.trial.internal.run.TrialOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The result of {@code --fix} without its diff, as text and as JSON.
 *
 * @param files the names of the job files, as the results of a trial have them
 * @param shown such a name for the user
 */
record FixOutput(
        TrialOutcome before, FoundChanges found, List<String> files, UnaryOperator<String> shown, boolean isVerbose) {
    /** The trial of the files with all that was kept. */
    TrialOutcome last() {
        return found.after().orElse(before);
    }

    /** How the changed files fared, what became of each change, and what still fails. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        found.after().ifPresent(after -> {
            lines.addAll(List.of("", "With the changes:"));
            lines.addAll(new TrialText(after, shown, isVerbose).lines());
            after.page().ifPresent(page -> lines.add("report: " + page));
        });
        lines.addAll(decisions("Kept:", Fate.KEPT));
        lines.addAll(decisions("Tried, and not kept:", Fate.DROPPED));
        lines.addAll(decisions("Not tried; change these yourself:", Fate.NOT_TRIED));
        if (!unmended().isEmpty()) {
            lines.addAll(List.of("", "No line that Nonet knows fixes this:"));
            unmended().forEach(sentence -> lines.addAll(Paragraphs.wrap(sentence)));
        }
        return lines;
    }

    private List<String> decisions(String heading, Fate fate) {
        List<String> lines = new ArrayList<>();
        for (Decision one : found.of(fate)) {
            Advice advice = one.change().advice();
            lines.addAll(lines.isEmpty() ? List.of("", heading) : List.of(""));
            String subject = advice.stanza() + " in "
                    + shown.apply(files.get(one.change().file())) + ": ";
            if (fate == Fate.KEPT) {
                // It may tell of more to do, such as a volume on a client.
                lines.addAll(Paragraphs.wrap(subject + advice.why()));
                lines.addAll(Paragraphs.wrap(one.reason()));
            } else {
                lines.addAll(Paragraphs.wrap(subject + one.reason()));
                advice.lines().lines().forEach(line -> lines.add("    " + line));
            }
        }
        return lines;
    }

    /** A sentence for each failure that is left, unless there is advice for it that was not tried. */
    List<String> unmended() {
        List<JobTried> all = last().result().disturbances();
        List<JobTried> failed =
                all.stream().filter(one -> one.verdict() == Verdict.FAILED).toList();
        if (failed.isEmpty() && last().result().verdict() == Verdict.FAILED) {
            return !found.of(Fate.NOT_TRIED).isEmpty()
                    ? List.of()
                    : List.of(last().result().reason().lines().findFirst().orElse(""));
        }
        List<String> open = found.of(Fate.NOT_TRIED).stream()
                .map(one -> one.change().advice().lines())
                .toList();
        return failed.stream()
                .filter(one -> one.advice().stream().noneMatch(advice -> open.contains(advice.lines())))
                .map(one -> one.disturbance() + (Survival.hasSeveralJobs(all) ? ", job " + Survival.job(one) : "")
                        + ": " + failure(one))
                .toList();
    }

    private static String failure(JobTried result) {
        return result.findings().stream()
                .filter(finding -> !finding.kind().equals(Finding.NOTE) || FindingType.PINNED.matches(finding))
                .map(finding -> finding.text().replaceFirst("(?<![.])$", "."))
                .collect(Collectors.joining(" "));
    }

    /**
     * The last line.
     *
     * @param toApply a sentence on how the changes get into the files
     */
    String conclusion(String toApply) {
        int kept = found.kept().size();
        if (kept == 0) {
            return switch (before.result().verdict()) {
                case PASSED ->
                    Survival.advice(before.result().disturbances()).isEmpty()
                            ? "Fix: nothing to fix, since the job " + passed() + "."
                            : "Fix: the job survived, so no trial can show that the advice helps. Make that change yourself.";
                case FAILED -> "Fix: no change was kept, so there is no diff.";
                default -> "Fix: nothing was changed, since the job was not shown to fail.";
            };
        }
        return "Fix: with " + MessageText.count(kept, "change") + " the job "
                + switch (last().result().verdict()) {
                    case PASSED -> passed() + ". ";
                    case FAILED -> "did better, but did not survive. ";
                    default -> "did better, but the last trial was inconclusive. ";
                }
                + toApply;
    }

    private String passed() {
        return before.onlyStarts() ? "started" : "survived";
    }

    /** The fields of the object {@code fix} that tell of the changes; {@code docs/formats.md} lists them. */
    ObjectNode json(String job) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode changes = json.putArray("changes");
        for (Decision one : found.decisions()) {
            Advice advice = one.change().advice();
            changes.addObject()
                    .put("file", files.get(one.change().file()))
                    .put("stanza", advice.stanza())
                    .put("why", advice.why())
                    .put("lines", advice.lines())
                    .put("kept", one.fate() == Fate.KEPT)
                    .put("tried", one.fate() != Fate.NOT_TRIED)
                    .put("reason", one.reason());
        }
        unmended().forEach(json.putArray("notMended")::add);
        json.set("before", TrialJson.of(job, before));
        json.set("after", found.after().map(after -> TrialJson.of(job, after)).orElse(null));
        return json;
    }
}
