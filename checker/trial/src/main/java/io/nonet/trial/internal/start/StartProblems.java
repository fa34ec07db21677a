package io.nonet.trial.internal.start;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Subject;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import java.util.List;
import java.util.Optional;

/** Turns the causes of a job's failed start into the problems that the result lists. */
public record StartProblems(String job, String file, boolean isBatch) {
    /**
     * Returns the problem of a start which has failed.
     *
     * @param log the file with the task's output
     */
    public Problem failed(StartFacts facts, Optional<String> log) {
        return problem(failure(), facts, log);
    }

    /** Returns the problem of a start which goes on. */
    public Problem soFar(StartFacts facts, Optional<String> log) {
        return problem(isBatch ? "has not completed yet" : "has not started yet", facts, log);
    }

    /** Returns the problem of a job which is healthy only because no check calls its port. */
    public Problem unreachable(StartFacts facts) {
        return problem(
                "cannot be reached: its port does not lead to task "
                        + facts.cause().task(),
                " runs, but answered no request.",
                facts,
                Optional.empty());
    }

    /** Returns the problem of a start which has failed, and which no rule explains. */
    public Problem unexplained(String reason, Origin origin) {
        Finding failure = Findings.at(origin, FindingType.NOT_STARTED.finding(reason));
        return new Problem(
                Severity.DOES_NOT_START,
                Subject.ofJob(job),
                file,
                failure(),
                evidence(failure, Optional.empty()),
                List.of(),
                Findings.location(origin),
                List.of(),
                Optional.empty());
    }

    /** The words after the job's name. */
    public String failure() {
        return isBatch ? "does not complete" : "does not start";
    }

    private Problem problem(String state, StartFacts facts, Optional<String> log) {
        int times = facts.cause().times();
        String fate = switch (times) {
            case 0 -> " did not get healthy.";
            case 1 -> " failed.";
            default -> " failed " + times + " times in the same way.";
        };
        return problem(state + ": " + title(facts), fate, facts, log);
    }

    private Problem problem(String title, String fate, StartFacts facts, Optional<String> log) {
        StartCause cause = facts.cause();
        Group group = facts.start().group().in(job);
        String seen = "Its instance " + facts.start().allocation().name() + fate;
        return new Problem(
                Severity.DOES_NOT_START,
                new Subject(job, Optional.of(group.name()), Optional.of(cause.task()), Optional.empty()),
                file,
                title,
                evidence(Findings.at(List.of(group), cause.origin(), FindingType.NOT_STARTED.finding(seen)), log),
                facts.causes().stream()
                        .map(own -> Findings.at(
                                List.of(group), own.origin(), own.type().finding(own.text())))
                        .toList(),
                Findings.location(cause.origin()),
                facts.causes().stream()
                        .flatMap(own -> own.changes().stream())
                        .distinct()
                        .toList(),
                // More time is no remedy for a mistake.
                facts.isOnlyWaiting()
                        ? facts.causes().stream()
                                .flatMap(own -> own.remedy().stream())
                                .findFirst()
                        : cause.remedy());
    }

    private static List<Evidence> evidence(Finding failure, Optional<String> log) {
        return List.of(new Evidence(Evidence.START, List.of(failure), List.of(), Optional.empty(), log));
    }

    private static String title(StartFacts facts) {
        String task = "task " + facts.cause().task();
        return switch (facts.cause().type()) {
            case OUT_OF_MEMORY -> task + " runs out of memory";
            case CLOSED_PORT ->
                facts.isOnlyWaiting() ? "nothing listens on its port" : "its check does not reach " + task;
            case FAILING_CHECK -> "its check fails";
            case TASK_WAITS -> "it waits for " + task;
            case CHECK_RESTART, TEMPLATE_RESTART -> "Nomad keeps restarting " + task;
            case MISSED_DEADLINE -> "it misses its healthy_deadline";
            default -> task + " fails";
        };
    }
}
