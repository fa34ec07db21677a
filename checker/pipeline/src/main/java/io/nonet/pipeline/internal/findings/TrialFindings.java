package io.nonet.pipeline.internal.findings;

import io.nonet.observe.Diagnosis;
import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.reports.internal.html.Survival;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.trial.internal.diagnosis.Diagnoser;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
import io.nonet.trial.internal.run.Ending;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns everything that keeps a job from passing {@code nonet try} into findings, and links each to the problem that it shows. */
final class TrialFindings {
    private final List<Accepted> accepted;
    private final List<Draft> drafts = new ArrayList<>();

    /** The diagnosis of the trial, without the failures that are accepted. */
    final Diagnosis diagnosis;

    TrialFindings(TrialResult result, List<Accepted> accepted) {
        this.accepted = accepted;
        if (!result.survived()) {
            Survival.byDisturbance(result.disturbances()).forEach(this::addDisturbance);
            List<Finding> others = drafts.isEmpty() && result.otherFindings().isEmpty()
                    ? new Ending(result.verdict(), result.reason())
                            .result(List.of(), List.of())
                            .otherFindings()
                    : result.otherFindings();
            others.forEach(one ->
                    drafts.add(FindingType.gravityOf(one) == Gravity.GAP ? Draft.ofGap(one) : Draft.ofStart(one)));
        }
        diagnosis = withoutAccepted(result);
    }

    private Diagnosis withoutAccepted(TrialResult result) {
        List<Draft> known = drafts.stream()
                .filter(draft -> draft.acceptedBecause(accepted).isPresent())
                .toList();
        if (known.isEmpty()) {
            return result.diagnosis();
        }
        List<Problem> ofStart = result.diagnosis().problems().stream()
                .filter(problem -> problem.disturbances().contains(Evidence.START)
                        && showing(problem, known).isEmpty())
                .toList();
        return Diagnoser.of(
                result.disturbances(),
                ofStart,
                (tried, failure) -> known.stream().noneMatch(draft -> draft.standsFor(tried.disturbance(), failure)));
    }

    /** Returns the findings in the order of their problems, each of which has at least one. Those without a problem come last. */
    List<JobFinding> at(FindingPlaces places) {
        List<JobFinding> findings = new ArrayList<>();
        List<Draft> rest = new ArrayList<>(drafts);
        for (Problem problem : diagnosis.problems()) {
            List<Draft> own = showing(problem, drafts);
            rest.removeAll(own);
            for (Draft draft : own.isEmpty() ? List.of(Draft.warningOf(problem)) : own) {
                findings.add(FindingPlaces.finish(draft, places, accepted, Optional.of(problem)));
            }
        }
        rest.forEach(draft -> findings.add(FindingPlaces.finish(draft, places, accepted, Optional.empty())));
        return findings;
    }

    /** Returns the drafts in the order of the evidence. */
    private static List<Draft> showing(Problem problem, List<Draft> some) {
        Set<Draft> own = new LinkedHashSet<>();
        for (Evidence seen : problem.evidence()) {
            for (Finding found : seen.findings()) {
                some.stream()
                        .filter(draft -> draft.standsFor(seen.disturbance(), found))
                        .forEach(own::add);
            }
        }
        return List.copyOf(own);
    }

    /** @param jobs the results of all files in one disturbance */
    private void addDisturbance(List<JobTried> jobs) {
        for (JobTried tried : jobs) {
            if (tried.verdict() == Verdict.FAILED) {
                addFailures(tried);
            } else if (tried.verdict() != Verdict.PASSED) {
                FindingType question = tried.findings().stream()
                        .flatMap(finding -> Draft.typeOf(finding).question().stream())
                        .min(Comparator.naturalOrder())
                        .orElse(FindingType.INCONCLUSIVE);
                List<Finding> parts =
                        tried.findings().stream().filter(question::matches).toList();
                drafts.add(Draft.ofRound(question, tried, tried.reason(), "", parts));
            }
        }
    }

    /**
     * One for each type and subject, with the causes. So the failure of one service can be accepted without that of another. An entry may
     * name a smaller subject than a failure has, such as a task of its group.
     */
    private void addFailures(JobTried tried) {
        Map<List<?>, List<Finding>> alike = new LinkedHashMap<>();
        for (Finding failure : ofKind(Finding.FAILURE, tried)) {
            List<Accepted> naming = accepted.stream()
                    .filter(entry -> entry.namesSubjectOf(failure.text()))
                    .toList();
            alike.computeIfAbsent(List.of(failure.id(), Accepted.subjectOf(failure), naming), any -> new ArrayList<>())
                    .add(failure);
        }
        if (alike.isEmpty()) {
            FindingType type = FindingType.NOT_SURVIVED;
            drafts.add(Draft.ofRound(type, tried, tried.reason(), "", List.of(type.finding(tried.reason()))));
        }
        for (List<Finding> parts : alike.values()) {
            parts.addAll(ofKind(Finding.CAUSE, tried));
            String text = parts.stream().map(Finding::text).collect(Collectors.joining("\n"));
            drafts.add(Draft.ofRound(Draft.typeOf(parts.get(0)), tried, text, Accepted.subjectOf(parts.get(0)), parts));
        }
    }

    private static List<Finding> ofKind(String kind, JobTried tried) {
        return tried.findings().stream()
                .filter(finding -> finding.kind().equals(kind))
                .toList();
    }
}
