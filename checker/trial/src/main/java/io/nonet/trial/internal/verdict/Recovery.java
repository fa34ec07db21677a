package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.RoundFacts;
import io.nonet.trial.internal.round.CheckRecord;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.rules.Rules;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells whether the jobs have recovered after a disturbance, so that the trial knows how to go on. */
public final class Recovery {
    private Recovery() {}

    /** Whether the jobs can take the next disturbance as they are. */
    public static boolean areBack(RoundRecord round) {
        RoundFacts facts = new RoundFacts(round);
        return areHealthy(round) && !Rules.hasFailedMidway(facts) && !facts.checkFailed();
    }

    /** Whether the jobs are healthy and answer, whatever else they did wrong. */
    public static boolean areServing(RoundRecord round) {
        return areHealthy(round)
                && round.answersAgain()
                && round.check().flatMap(CheckRecord::lastError).isEmpty();
    }

    private static boolean areHealthy(RoundRecord round) {
        return round.jobs().stream().allMatch(job -> job.unhealthy().isEmpty());
    }

    /** The groups that are advised a second instance, if the jobs are back. */
    public static List<Group> advisedASecond(RoundRecord round) {
        List<JobFacts> jobs = areServing(round) ? JobFacts.jobs(new RoundFacts(round)) : List.of();
        return jobs.stream().flatMap(Rules::advisedASecond).toList();
    }

    /** What the jobs have noticed first, in words; empty if no request or check has failed, and nothing has happened to a task. */
    public static Optional<String> whatTouched(RoundRecord round) {
        Stream<String> requests = round.traffic().stream()
                .flatMap(some ->
                        some.requests().failed().stream().map(one -> some.probe() + " failed " + Requests.words(one)));
        Stream<String> down = round.groups().stream()
                .filter(seen -> seen.down().isPresent())
                .map(seen -> seen.group() + " had no healthy instance");
        Stream<String> events = new RoundFacts(round)
                .events()
                .map(one -> one.subject() + " had the event " + one.event().type());
        Stream<String> verdicts = RoundJudge.verdicts(round).stream()
                .filter(one -> one.verdict() != Verdict.PASSED && !one.cameBackUnchecked())
                .map(JobTried::reason);
        return Stream.of(requests, down, events, verdicts).flatMap(some -> some).findFirst();
    }
}
