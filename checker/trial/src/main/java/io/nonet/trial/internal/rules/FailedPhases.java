package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.PHASES;

import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.round.Phase;
import io.nonet.trial.internal.round.Requests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It tells in which phases of a rollout requests failed. */
final class FailedPhases implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        List<Phase> phases = job.record.phases();
        List<Answered> failed =
                job.services.stream().flatMap(one -> one.failed.stream()).toList();
        if (phases.isEmpty() || failed.isEmpty()) {
            return;
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        phases.forEach(phase -> counts.put(phase.words(), 0));
        failed.forEach(request -> counts.merge(
                phases.stream()
                        .filter(phase -> phase.begin() <= Requests.end(request))
                        .map(Phase::words)
                        .reduce("before its rollout", (earlier, later) -> later),
                1,
                Integer::sum));
        String text = counts.entrySet().stream()
                .map(phase -> (phase.getValue() == 0 ? "none" : phase.getValue()) + " " + phase.getKey())
                .collect(Collectors.joining(", ", "Failed requests: ", "."));
        report.add(PHASES, text);
    }
}
