package io.nonet.reports.model.internal;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The result of {@code nonet rehearse}, which tries out a change of the agents, in the sentences that the terminal and the reports share.
 * The texts are untrusted.
 *
 * @param reason of the verdict
 * @param otherFindings those that belong to neither round
 */
public record RehearsalSummary(
        Verdict verdict, String reason, List<JobTried> tried, List<Finding> otherFindings, boolean hasStandIns) {
    private static final String CHANGE = "change";
    private static final String WAY_BACK = "way-back";

    /** The last line of the reason of a round in which a step has failed. Run files have it in these words. */
    private static final Pattern FAILED_STEP = Pattern.compile("(?m)^It showed at step (\\d{1,9}): (.*)\\.$");

    /**
     * The steps of a round, which end with the one that has failed, if any did.
     *
     * @param steps without their numbers
     * @param failed the number of the step at which the problem showed, counted from 1
     */
    public record Runbook(String title, List<String> steps, Optional<Integer> failed) {}

    /** Empty if the run is no rehearsal, or has no end. */
    public static Optional<RehearsalSummary> of(RunReport run) {
        List<Finding> others = run.diagnosis().problems().stream()
                .flatMap(problem -> problem.evidence().stream())
                .flatMap(seen -> seen.findings().stream())
                .toList();
        return run.ending()
                .verdict()
                .map(verdict -> new RehearsalSummary(
                        verdict,
                        run.ending().reason(),
                        run.tried(),
                        others,
                        run.tried().stream().anyMatch(one -> one.has("stand-ins"))))
                .filter(summary -> !summary.round(CHANGE).isEmpty() || summary.isRefusedChange());
    }

    /** The name of the step at which a round has failed. */
    public static Optional<String> failedStep(JobTried tried) {
        return failure(List.of(tried)).map(step -> step.group(2));
    }

    private static Optional<MatchResult> failure(List<JobTried> round) {
        return problem(round)
                .flatMap(words -> FAILED_STEP.matcher(words).results().reduce((early, late) -> late));
    }

    /** Returns a text such as {@code not safe}, or {@code safe, with stand-ins}. */
    public String result() {
        return word() + (hasStandIns ? ", with stand-ins" : "");
    }

    private String word() {
        if (verdict == Verdict.PASSED) {
            return "safe";
        }
        if (verdict != Verdict.FAILED) {
            return verdict == Verdict.UNSUPPORTED ? "unsupported" : "inconclusive";
        }
        if (round(CHANGE).isEmpty()) {
            return isRefusedChange() ? "not safe" : "not rehearsed, since a job does not run today";
        }
        return problem(round(CHANGE)).isEmpty() ? "not safe, since there is no way back" : "not safe";
    }

    private boolean isRefusedChange() {
        return otherFindings.stream().anyMatch(finding -> finding.is("unsafe-change"));
    }

    /** Why the change is not safe, with the settings behind that, or why this is not known. Empty if only the way back has a problem. */
    public Optional<String> problem() {
        return problem(round(CHANGE))
                .or(() -> Optional.of(reason)
                        .filter(any -> verdict != Verdict.PASSED
                                && problem(round(WAY_BACK)).isEmpty()));
    }

    /** What was rehearsed and what was not, the longest outage, and whether the way back works. */
    public List<String> details() {
        List<JobTried> change = round(CHANGE);
        List<JobTried> back = round(WAY_BACK);
        List<String> texts = new ArrayList<>(notes(change, "change"));
        notes(change, "not-rehearsed").stream()
                .filter(gap -> !problem().orElse("").contains(gap))
                .forEach(texts::add);
        texts.addAll(notes(change, "fails-anyway"));
        if (!back.isEmpty()) {
            String failed = back.stream().anyMatch(one -> one.verdict() == Verdict.FAILED)
                    ? "it does not work. "
                    : "not shown. ";
            texts.add("Going back: "
                    + problem(back)
                            .map(failed::concat)
                            .orElseGet(() -> "it works. " + String.join(" ", notes(back, "change")) + " "
                                    + String.join(" ", notes(back, "way-back")))
                            .strip());
        }
        return texts;
    }

    /** Returns the runbooks of the change and of the way back, as far as they were taken. */
    public List<Runbook> runbooks() {
        return Stream.concat(runbook("The change", round(CHANGE)), runbook("The way back", round(WAY_BACK)))
                .toList();
    }

    private static Stream<Runbook> runbook(String title, List<JobTried> round) {
        return notes(round, "runbook").stream()
                .map(text -> new Runbook(
                        title,
                        text.lines()
                                .map(line -> line.replaceFirst("^\\d+\\. ", ""))
                                .toList(),
                        failure(round).map(step -> Integer.valueOf(step.group(1)))));
    }

    private List<JobTried> round(String label) {
        return tried.stream().filter(one -> one.disturbance().equals(label)).toList();
    }

    /** Empty if all jobs have passed. A failed step explains what else has gone wrong. */
    private static Optional<String> problem(List<JobTried> round) {
        return round.stream()
                .filter(one -> one.verdict() != Verdict.PASSED)
                .findFirst()
                .map(first -> Stream.of("unsafe-change", "no-way-back")
                        .flatMap(id -> notes(round, id).stream())
                        .findFirst()
                        .orElse(first.reason()));
    }

    private static List<String> notes(List<JobTried> round, String id) {
        return round.stream()
                .flatMap(one -> one.findings().stream())
                .filter(finding -> finding.is(id))
                .map(Finding::text)
                .distinct()
                .toList();
    }
}
