package io.nonet.trial.internal.diagnosis;

import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Subject;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
import io.nonet.trial.internal.round.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the signs that a job would lose data, although it has written none in the test. An empty volume alone is no such sign, since most
 * are mounted where they belong.
 */
final class DataRisks {
    private DataRisks() {}

    static List<Occurrence> in(List<JobTried> tried) {
        List<Occurrence> risks = new ArrayList<>();
        for (JobTried result : tried) {
            for (Finding note : result.findings()) {
                if (Findings.isAny(note, FindingType.STRANDED_VOLUME, FindingType.UNMOUNTED_VOLUME)
                        && !hasLostData(Occurrence.job(result), note, tried)) {
                    risks.add(new Occurrence(result, Severity.DATA_AT_RISK, List.of(note), List.of(), List.of()));
                }
            }
        }
        return risks;
    }

    /** A loss that was seen in the note's group has its own problem. */
    private static boolean hasLostData(String job, Finding note, List<JobTried> tried) {
        return tried.stream()
                .filter(result -> Occurrence.job(result).equals(job))
                .flatMap(result -> result.findings().stream())
                .anyMatch(finding -> FindingType.gravityOf(finding) == Gravity.LOSS
                        && group(finding).equals(group(note)));
    }

    private static Optional<String> group(Finding finding) {
        return finding.subject().flatMap(Subject::group);
    }
}
