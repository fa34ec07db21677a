package io.nonet.reports.model.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    /** The last line of the reason of a round in which a step has failed. Run files have it in these words, older ones with a number. */
    private static final Pattern FAILED_STEP = Pattern.compile("(?m)^It showed at (?:this step|step \\d+): (.*)\\.$");

    public static final String CHANGE = "change";
    private static final String WAY_BACK = "way-back";
    private static final String FURTHER_STEP = "further-step";
    private static final String NOT_BACK = "not-back";

    /**
     * The steps of a round, which end with the one that has failed, if any did.
     *
     * @param steps without their numbers
     * @param failed the number of the step at which the problem showed, counted from 1
     */
    public record Runbook(String title, List<String> steps, Optional<Integer> failed) {}

    /** Returns a text such as {@code not safe}, {@code safe, with further steps} or {@code safe, with stand-ins}. */
    public String result() {
        return word() + (hasStandIns ? ", with stand-ins" : "");
    }

    private String word() {
        if (verdict == Verdict.PASSED) {
            return notes(round(CHANGE), FURTHER_STEP).isEmpty() ? "safe" : "safe, with further steps";
        }
        if (verdict != Verdict.FAILED) {
            return verdict == Verdict.UNSUPPORTED ? "unsupported" : "inconclusive";
        }
        if (round(CHANGE).isEmpty()) {
            return isRefusedChange() ? "not safe" : "not rehearsed, since a job does not run today";
        }
        return problem(round(CHANGE)).isEmpty() ? "not safe, since there is no way back" : "not safe";
    }

    public boolean isRefusedChange() {
        return otherFindings.stream().anyMatch(finding -> finding.is("unsafe-change"));
    }

    /** A line if requests have still failed when the change was taken back. */
    private String lastingOutage() {
        if (notes(round(CHANGE), NOT_BACK).isEmpty()) {
            return "";
        }
        List<JobTried> back = round(WAY_BACK);
        boolean hasEnded =
                !back.isEmpty() && back.stream().allMatch(one -> one.requests().isPresent() && !one.has(NOT_BACK));
        return "The outage lasts: requests fail with the change, and do not recover "
                + (hasEnded ? "until it is rolled back." : "by themselves.") + "\n";
    }

    /** The result, the problem and the details, as all outputs tell them. An empty text stands before the details. */
    public List<String> paragraphs() {
        List<String> texts = new ArrayList<>(List.of("Result: " + result() + "."));
        problem().ifPresent(words -> texts.addAll(words.lines().toList()));
        if (!details().isEmpty()) {
            texts.add("");
            texts.addAll(details());
        }
        return texts;
    }

    /** {@code docs/formats.md} lists the fields. */
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("result", result())
                .put("problem", problem().orElse(null));
        details().forEach(json.putArray("details")::add);
        return json;
    }

    /** What was rehearsed and what was not, the longest outage, and whether the way back works. */
    public List<String> details() {
        List<JobTried> change = round(CHANGE);
        List<JobTried> back = round(WAY_BACK);
        List<String> texts = new ArrayList<>();
        furtherSteps(change)
                .map(steps -> (problem(change).isEmpty()
                                ? "Rolling it out: it works if you also "
                                : "Besides the restarts, the rollout has these steps: ")
                        + steps + ".")
                .ifPresent(texts::add);
        texts.addAll(notes(change, "change"));
        notes(change, "not-rehearsed").stream()
                .filter(gap -> !problem().orElse("").contains(gap))
                .forEach(texts::add);
        texts.addAll(notes(change, "fails-anyway"));
        if (!back.isEmpty()) {
            texts.add("Going back: " + wayBack(back));
        }
        return texts;
    }

    private static String wayBack(List<JobTried> back) {
        Optional<String> problem = problem(back);
        if (problem.isPresent()) {
            boolean hasFailed = back.stream().anyMatch(one -> one.verdict() == Verdict.FAILED);
            return (hasFailed ? "it does not work. " : "not shown. ") + problem.get();
        }
        List<String> sentences = new ArrayList<>();
        sentences.add(
                "it works" + furtherSteps(back).map(" if you also "::concat).orElse("") + ".");
        sentences.addAll(notes(back, "change"));
        sentences.addAll(notes(back, "way-back"));
        return String.join(" ", sentences);
    }

    private static Optional<String> furtherSteps(List<JobTried> round) {
        List<String> steps = notes(round, FURTHER_STEP);
        return steps.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", steps));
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
                        failure(round).map(any -> (int) text.lines().count())));
    }

    public List<JobTried> round(String label) {
        return tried.stream().filter(one -> one.disturbance().equals(label)).toList();
    }

    private static List<String> notes(List<JobTried> round, String id) {
        return round.stream()
                .flatMap(one -> one.findings().stream())
                .filter(finding -> finding.is(id))
                .map(Finding::text)
                .distinct()
                .toList();
    }

    /** Why the change is not safe, with the settings behind that, or why this is not known. Empty if only the way back has a problem. */
    public Optional<String> problem() {
        return problem(round(CHANGE))
                .map(words -> lastingOutage() + words)
                .or(() -> Optional.of(reason)
                        .filter(any -> verdict != Verdict.PASSED
                                && problem(round(WAY_BACK)).isEmpty()));
    }

    /** Empty if all jobs have passed. Otherwise all failures of all jobs: requests that still fail, the failed step, and the rest. */
    public static Optional<String> problem(List<JobTried> round) {
        List<String> order = List.of(NOT_BACK, "unsafe-change", "no-way-back");
        Set<String> texts = new LinkedHashSet<>();
        order.forEach(id -> texts.addAll(notes(round, id)));
        boolean isExplained = round.stream().anyMatch(one -> one.has("unsafe-change") || one.has("no-way-back"));
        for (JobTried job : round) {
            List<String> own = job.findings().stream()
                    .filter(finding -> finding.kind().equals(Finding.FAILURE)
                            || (!isExplained && finding.kind().equals(Finding.CAUSE)))
                    .map(Finding::text)
                    .toList();
            if (job.verdict() == Verdict.FAILED) {
                texts.addAll(own.isEmpty() ? List.of(job.reason()) : own);
            }
        }
        if (!texts.isEmpty()) {
            return Optional.of(String.join("\n", texts));
        }
        return round.stream()
                .filter(one -> one.verdict() != Verdict.PASSED)
                .map(JobTried::reason)
                .findFirst();
    }

    public static Optional<MatchResult> failure(List<JobTried> round) {
        return problem(round)
                .flatMap(words -> FAILED_STEP.matcher(words).results().reduce((early, late) -> late));
    }

    /** The name of the step at which a round has failed. */
    public static Optional<String> failedStep(JobTried tried) {
        return failure(List.of(tried)).map(step -> step.group(1));
    }
}
