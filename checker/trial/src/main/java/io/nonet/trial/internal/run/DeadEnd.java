package io.nonet.trial.internal.run;

import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Redaction;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.observe.StartReader;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.start.StartCause;
import io.nonet.trial.internal.start.StartFacts;
import io.nonet.trial.internal.start.StartRecord;
import io.nonet.trial.internal.start.StartRules;
import java.util.ArrayList;
import java.util.List;

/** A service that counts as healthy although nothing answers at its port, since no check covers that port. */
record DeadEnd(TrialJob job, StartFacts facts) {
    static List<DeadEnd> in(TrialJobs jobs) {
        List<DeadEnd> found = new ArrayList<>();
        for (Group group : jobs.groups()) {
            if (group.isBatch() || StartRules.uncheckedServices(group).isEmpty()) {
                continue;
            }
            TrialJob job = jobs.of(group);
            job.running.running().stream().filter(group::has).findFirst().ifPresent(allocation -> {
                StartRecord start = StartReader.read(job, group, List.of(allocation));
                StartRules.deadEnds(start)
                        .forEach(cause -> found.add(new DeadEnd(job, new StartFacts(start, List.of(cause)))));
            });
        }
        return found;
    }

    /**
     * Whether a line of the file keeps all callers from its group, so that no disturbance could show anything.
     *
     * @param sent all requests since the start
     */
    boolean isFatal(List<Requests> sent) {
        List<Requests> own = sent.stream()
                .filter(requests -> requests.probe().reaches(facts.start().group()))
                .toList();
        return !own.isEmpty()
                && own.stream().noneMatch(Requests::anySucceeded)
                && facts.cause().certainty() == StartCause.Certainty.MISMATCH;
    }

    Ending ending(Redaction redaction) {
        Problem problem = StartInquiry.problemsOf(job).unreachable(facts);
        return new Ending(
                Verdict.FAILED,
                redaction.apply(words()),
                FindingType.NOT_STARTED,
                StartInquiry.withoutSecrets(List.of(problem), redaction));
    }

    String words() {
        return job.file + ": " + facts.cause().origin().locate(facts.cause().withItsFix());
    }
}
