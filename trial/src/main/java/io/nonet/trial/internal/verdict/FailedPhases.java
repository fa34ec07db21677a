package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Phase;
import io.nonet.trial.internal.round.Requests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells in which phases of a rollout requests failed. */
final class FailedPhases {
    private FailedPhases() {}

    /** Empty if none failed, or the job had no rollout. */
    static Optional<Finding> note(List<Phase> phases, List<Answered> failed) {
        if (phases.isEmpty() || failed.isEmpty()) {
            return Optional.empty();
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
        return Optional.of(FindingType.PHASES.finding(counts.entrySet().stream()
                .map(phase -> (phase.getValue() == 0 ? "none" : phase.getValue()) + " " + phase.getKey())
                .collect(Collectors.joining(", ", "Failed requests: ", "."))));
    }
}
