package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Claim;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.findings.OutcomeWords;
import io.nonet.reports.internal.html.Survival;
import io.nonet.reports.model.internal.TrialClaims;
import io.nonet.reports.model.internal.TrialSummary;
import io.nonet.reports.model.internal.Words;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.run.TrialOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a trial for a terminal: the worst problem, all problems, and what the result leaves open.
 *
 * @param shown the name of a job file for the user
 * @param isVerbose whether it also has each disturbance, the evidence and all notes
 */
record TrialText(TrialOutcome outcome, UnaryOperator<String> shown, boolean isVerbose) {
    private static final int LAST_LINE_FOR_NOTES = 28;

    List<String> lines() {
        TrialResult result = outcome.result();
        List<JobTried> tried = result.disturbances();
        boolean hasFailure = hasFailure();
        // Scripts read by line.
        List<String> lines = new ArrayList<>(
                Table.wrap(headline(), Terminal.printsToTerminal() ? Terminal.textWidth() : Integer.MAX_VALUE));
        ofNoDisturbance().flatMap(String::lines).forEach(line -> lines.addAll(Paragraphs.wrap(line)));
        SingleText.sentences(tried).forEach(text -> lines.addAll(Paragraphs.wrap(text, 0)));
        List<String> problems = new ProblemText(shown, isVerbose).lines(result.diagnosis());
        lines.addAll(problems);
        if (!outcome.differences().isEmpty() && !problems.isEmpty()) {
            lines.add("");
        }
        outcome.differences().forEach(difference -> lines.addAll(Paragraphs.wrap(Words.describe(difference), 0)));
        if (!tried.isEmpty() && (isVerbose || !hasFailure)) {
            lines.addAll(Paragraphs.list(
                    "Gaps:",
                    gaps().filter(gap -> !isCoveredByProblem(gap))
                            .map(this::words)
                            .toList()));
        }
        lines.addAll(questions(tried, !isVerbose && hasFailure));
        lines.addAll(
                isVerbose || tried.isEmpty()
                        ? allEvidence(tried)
                        : briefEvidence(tried, !hasFailure, !hasFailure || lines.size() <= LAST_LINE_FOR_NOTES));
        return lines;
    }

    private boolean hasFailure() {
        return outcome.diagnosis().problems().stream().anyMatch(problem -> problem.severity() != Severity.DATA_AT_RISK);
    }

    private Stream<Finding> gaps() {
        return outcome.result().otherFindings().stream().filter(TrialText::isOfWholeTrial);
    }

    private static boolean isOfWholeTrial(Finding finding) {
        return FindingType.gravityOf(finding) == Gravity.GAP;
    }

    private String words(Finding gap) {
        return gap.id()
                + gap.location()
                        .map(at -> " (" + shown.apply(at.file()) + ":" + at.line() + ")")
                        .orElse("") + ": " + gap.text();
    }

    private String headline() {
        List<JobTried> tried = outcome.result().disturbances();
        String verdict = "Result: " + OutcomeWords.result(outcome)
                + (outcome.result().substitutes().standIns() ? ", with stand-ins" : "");
        Optional<String> worst = outcome.diagnosis()
                .worst()
                .map(problem -> "job " + problem.subject().job() + " " + problem.title());
        if (worst.isPresent()) {
            return verdict + " – " + worst.get() + ".";
        } else if (tried.isEmpty()) {
            return verdict + ".";
        }
        boolean wasDown =
                tried.stream().anyMatch(one -> SingleText.downtime(one).toSeconds() > 0);
        return verdict + " – " + TrialSummary.ofDisturbances(tried)
                + (gaps().findAny().isPresent() && !hasFailure() ? ", but not all was shown." : ".")
                + TrialClaims.of(tried).stream()
                        .map(claim -> wasDown
                                        && claim.id().equals(Claim.ANSWERS)
                                        && claim.state().equals(Claim.SHOWN)
                                ? " Recovery: verified."
                                : " " + TrialClaims.sentence(claim))
                        .collect(Collectors.joining());
    }

    /** A job that has problems needs no list of what a pass would leave open. */
    private List<String> briefEvidence(List<JobTried> tried, boolean hasNoProblem, boolean hasRoom) {
        List<String> texts = new ArrayList<>();
        List<JobTried> passed = Survival.byDisturbance(tried).stream()
                .map(Survival::together)
                .filter(Survival::survived)
                .toList();
        if (!passed.isEmpty()) {
            texts.add(passed.stream()
                    .map(JobTried::disturbance)
                    .collect(Collectors.joining(
                            ", ",
                            outcome.result().substitutes().standIns() ? "Survived by stand-ins: " : "Passed: ",
                            ".")));
        }
        Map<List<?>, String> notes = new LinkedHashMap<>();
        tried.forEach(one -> notesOf(one)
                .filter(note -> hasRoom || FindingType.OTHER_VERSION.matches(note))
                .forEach(note -> notes.putIfAbsent(
                        List.of(Survival.job(one), note.id(), note.location()),
                        "Note (" + subject(one, tried) + one.disturbance() + "): " + note.text())));
        // One note may only add to another.
        notes.values().stream()
                .filter(note ->
                        notes.values().stream().noneMatch(other -> !other.equals(note) && other.startsWith(note)))
                .forEach(texts::add);
        outcome.result().substitutes().madeUp().forEach(text -> texts.add("Placeholder: " + text));
        if (hasNoProblem) {
            if (!Survival.asked(tried).isEmpty()) {
                texts.add("Asked: " + Phrases.some(Survival.asked(tried)));
            }
            texts.addAll(evidence(TrialClaims.of(tried)));
            texts.addAll(briefScope());
        }
        texts.add(version() + "The report and --verbose have each disturbance, and all details.");
        return Stream.concat(Stream.of(""), texts.stream().flatMap(text -> Paragraphs.wrap(text, 0).stream()))
                .toList();
    }

    private String version() {
        return outcome.nomad().map(nomad -> "Tried on Nomad " + nomad + ". ").orElse("");
    }

    /** The disturbances that were left out share a line. */
    private List<String> briefScope() {
        List<String> gaps = new ArrayList<>(OutcomeWords.notChecked(outcome));
        Map<String, String> leftOut = new LinkedHashMap<>();
        outcome.result()
                .disturbances()
                .forEach(one -> one.details().map(Details::leftOut).ifPresent(leftOut::putAll));
        if (gaps.removeAll(leftOut.values())) {
            String labels = Stream.of(Disturbance.values())
                    .map(Disturbance::label)
                    .filter(leftOut::containsKey)
                    .collect(Collectors.joining(","));
            gaps.add("other disturbances that may harm it (--against " + labels + ")");
        }
        return gaps.stream().map("Out of scope: "::concat).toList();
    }

    private List<String> allEvidence(List<JobTried> tried) {
        List<String> lines = new ArrayList<>();
        if (!tried.isEmpty()) {
            lines.add("");
            lines.addAll(table(tried, Terminal.textWidth()));
            Survival.rule(tried).ifPresent(rule -> lines.addAll(Table.wrap(rule, Terminal.textWidth())));
        }
        lines.addAll(Paragraphs.list("Evidence:", evidence(TrialClaims.of(tried))));
        lines.addAll(Paragraphs.list("Notes:", notes(tried)));
        lines.addAll(Paragraphs.list("Assumed:", outcome.assumed()));
        lines.addAll(
                Paragraphs.list("Placeholders:", outcome.result().substitutes().madeUp()));
        lines.addAll(Paragraphs.list("Asked:", Survival.asked(tried)));
        lines.addAll(Paragraphs.list("Out of scope:", OutcomeWords.notChecked(outcome)));
        lines.addAll(Paragraphs.list("Tried on:", Survival.clusters(tried)));
        version().strip().lines().forEach(lines::add);
        return lines;
    }

    /** A failure and a gap have their own paragraphs, and what was answered stands under "Asked". */
    private static List<String> evidence(List<Claim> claims) {
        return claims.stream()
                .filter(claim ->
                        claim.state().equals(Claim.SHOWN) && !claim.id().equals(Claim.ANSWERS))
                .map(claim -> TrialClaims.sentence(claim) + " " + claim.evidence())
                .toList();
    }

    private Stream<String> ofNoDisturbance() {
        TrialResult result = outcome.result();
        boolean isToldAsProblem = result.diagnosis().problems().stream()
                .anyMatch(problem -> problem.disturbances().contains(Evidence.START));
        if (isToldAsProblem) {
            return result.otherFindings().stream()
                    .filter(finding -> !FindingType.NOT_STARTED.matches(finding))
                    .map(Finding::text);
        }
        return result.disturbances().isEmpty()
                ? Stream.of(result.reason())
                : result.otherFindings().stream()
                        .filter(one -> !isOfWholeTrial(one))
                        .map(Finding::text);
    }

    /** A paragraph for each result that is neither yes nor no. Those that say the same share one. */
    private static List<String> questions(List<JobTried> tried, boolean isBrief) {
        List<JobTried> open = tried.stream()
                .filter(one -> !Survival.survived(one) && one.verdict() != Verdict.FAILED)
                .toList();
        List<String> lines = new ArrayList<>();
        byText(open, one -> Stream.of(subject(one, tried) + Survival.result(one) + ":\n" + one.reason()))
                .forEach((text, labels) -> {
                    lines.add("");
                    lines.addAll(
                            Table.wrap(labels + ", " + text.lines().findFirst().orElse(""), Terminal.textWidth()));
                    List<String> reason = text.lines().skip(1).toList();
                    (isBrief && reason.size() > 2
                                    ? List.of(reason.get(0) + " (And " + (reason.size() - 1) + " more lines.)")
                                    : reason)
                            .forEach(line -> lines.addAll(Paragraphs.wrap(line)));
                });
        return lines;
    }

    private static String subject(JobTried one, List<JobTried> tried) {
        return Survival.hasSeveralJobs(tried) ? "job " + Survival.job(one) + ", " : "";
    }

    /** Each once, with its disturbances. */
    private List<String> notes(List<JobTried> tried) {
        List<String> notes = new ArrayList<>();
        byText(
                        tried,
                        one -> Stream.concat(
                                        Survival.singles(one).stream(),
                                        notesOf(one).map(Finding::text))
                                .map(text -> (Survival.hasSeveralJobs(tried) ? ", job " + Survival.job(one) : "") + ": "
                                        + text))
                .forEach((text, labels) -> notes.add(labels + text));
        return notes;
    }

    private Stream<Finding> notesOf(JobTried one) {
        boolean hasFailed = one.verdict() == Verdict.FAILED;
        return one.findings().stream()
                .filter(finding ->
                        finding.kind().equals(Finding.NOTE) && !one.reason().contains(finding.text()))
                .filter(finding -> switch (FindingType.gravityOf(finding)) {
                    case CONTEXT -> !hasFailed && (isVerbose || !Survival.survived(one));
                    case DETAIL -> isVerbose;
                    case GAP -> false;
                    default ->
                        isVerbose || !FindingType.NO_SPARE_CLIENT.matches(finding) || !FindingType.PINNED.isIn(one);
                });
    }

    /** A problem with the data of a group says more than the notes about its volumes. */
    private boolean isCoveredByProblem(Finding note) {
        return Findings.isAny(note, FindingType.EMPTY_VOLUME, FindingType.STRANDED_VOLUME, FindingType.UNMOUNTED_VOLUME)
                && outcome.diagnosis().problems().stream()
                        .filter(problem -> problem.severity() == Severity.LOSES_DATA
                                || problem.severity() == Severity.DATA_AT_RISK)
                        .anyMatch(problem -> note.subject().stream()
                                .allMatch(own -> own.job()
                                                .equals(problem.subject().job())
                                        && own.group().equals(problem.subject().group())));
    }

    /** Each text of some results, with the disturbances that have it. */
    private static Map<String, String> byText(List<JobTried> tried, Function<JobTried, Stream<String>> texts) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (JobTried one : tried) {
            texts.apply(one)
                    .distinct()
                    .forEach(text -> labels.merge(text, one.disturbance(), (some, more) -> some + ", " + more));
        }
        return labels;
    }

    /** A narrow window loses columns from the right, which the paragraphs and the page have where they matter. */
    static List<String> table(List<JobTried> tried, int width) {
        Map<String, Function<JobTried, String>> columns = new LinkedHashMap<>();
        columns.put("DISTURBANCE", JobTried::disturbance);
        if (Survival.hasSeveralJobs(tried)) {
            columns.put("JOB", Survival::job);
        }
        columns.put("SURVIVED", Survival::word);
        int fewest = columns.size();
        columns.put("REQUESTS FAILED", Survival::requests);
        columns.put("MAY FAIL", Survival::mayFail);
        columns.put("NO ANSWER FOR", row -> Survival.seconds(row.longestSilence()));
        columns.put("BACK AFTER", Survival::backAfter);
        if (tried.stream().anyMatch(one -> !one.leftOver().isEmpty())) {
            columns.put("LEFT OVER", row -> Integer.toString(row.leftOver().size()));
        }
        for (int count = columns.size(); ; count--) {
            List<Function<JobTried, String>> cells =
                    List.copyOf(columns.values()).subList(0, count);
            boolean isNarrow = width < Terminal.WIDTH;
            Table table = new Table(columns.keySet().stream()
                    .limit(count)
                    .map(heading -> isNarrow ? heading.replaceFirst(" (?=\\w+$)", "\n") : heading)
                    .toArray(String[]::new));
            Survival.rows(tried)
                    .forEach(row -> table.row(
                            cells.stream().map(cell -> cell.apply(row)).toArray(String[]::new)));
            List<String> lines = isNarrow ? table.lines(Integer.MAX_VALUE) : table.lines();
            if (!isNarrow || count == fewest || lines.stream().allMatch(line -> line.length() <= width)) {
                return lines;
            }
        }
    }
}
