package io.nonet.pipeline.internal.launch;

import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.trial.internal.diagnosis.Diagnoser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Prints each predicted and each confirmed problem of a job once, as soon as {@code nonet try} knows of it. Thread-safe. */
final class EarlyNews {
    private static final int MOST_SUSPICIONS = 5;

    private final Supplier<List<Finding>> suspicions;
    private final List<Accepted> accepted;
    private final UnaryOperator<String> shown;
    private final Consumer<String> tell;
    private final Set<Finding> suspected = new HashSet<>();
    private final Set<List<?>> told = new HashSet<>();
    private final List<JobTried> results = new ArrayList<>();

    /**
     * @param suspicions those that are known by now, the worst first
     * @param accepted what these cover is no news
     * @param shown the name of a job file for the user
     */
    EarlyNews(
            Supplier<List<Finding>> suspicions,
            List<Accepted> accepted,
            UnaryOperator<String> shown,
            Consumer<String> tell) {
        this.suspicions = suspicions;
        this.accepted = accepted;
        this.shown = shown;
        this.tell = tell;
    }

    /** Call it again when more images are known. */
    synchronized void suspect() {
        List<Finding> worst = suspicions.get().stream()
                .filter(suspicion ->
                        accepted.stream().noneMatch(entry -> entry.findings().contains(suspicion.id())))
                .limit(MOST_SUSPICIONS)
                .toList();
        for (Finding suspicion : worst) {
            if (suspected.add(suspicion)) {
                String place = suspicion
                        .location()
                        .map(at -> " (" + shown.apply(at.file()) + ":" + at.line() + ")")
                        .orElse("");
                tell.accept("Suspicion" + place + ": " + suspicion.text());
            }
        }
    }

    synchronized void tried(List<JobTried> more) {
        results.addAll(more);
        found(Diagnoser.of(results).problems());
    }

    /** Leaves out their changes, which a later round may withdraw. */
    synchronized void found(List<Problem> problems) {
        for (Problem problem : problems) {
            List<List<?>> marks = marks(problem);
            if (isAccepted(problem)) {
                continue;
            }
            if (Collections.disjoint(told, marks)) {
                String why = ProblemWords.why(problem).orElse(ProblemWords.whatHappened(problem));
                tell.accept("Found: " + ProblemWords.heading(problem, shown) + "\n" + why);
            }
            told.addAll(marks);
        }
    }

    private boolean isAccepted(Problem problem) {
        return problem.evidence().stream()
                .allMatch(seen -> seen.findings().stream()
                        .allMatch(finding -> accepted.stream()
                                .anyMatch(entry -> entry.covers(
                                        finding.id(),
                                        seen.disturbance(),
                                        finding.text(),
                                        Accepted.subjectOf(finding)))));
    }

    /** What a problem is known by. Further rounds may change its title, but it keeps its evidence. It is news again if it gets worse. */
    private static List<List<?>> marks(Problem problem) {
        List<List<?>> marks = new ArrayList<>();
        marks.add(List.of(problem.subject(), problem.title()));
        if (problem.severity() == Severity.DOES_NOT_START) {
            marks.add(List.of(
                    problem.subject(),
                    problem.location(),
                    problem.remedy(),
                    problem.changes(),
                    problem.causes().stream().map(Finding::id).toList()));
        }
        for (Evidence seen : problem.evidence()) {
            if (!seen.disturbance().equals(Evidence.START)) {
                marks.add(List.of(problem.severity(), problem.subject().job(), seen.disturbance(), seen.findings()));
            }
        }
        return marks;
    }
}
