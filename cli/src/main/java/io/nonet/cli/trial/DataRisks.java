package io.nonet.cli.trial;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.reports.html.Survival;
import io.nonet.trial.internal.round.Findings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The signs that an idle job would lose data. They fail no trial, but matter more than an outage. */
final class DataRisks {
    private DataRisks() {}

    static boolean isOne(Finding note) {
        return Findings.isAny(
                note, FindingType.EMPTY_VOLUME, FindingType.STRANDED_VOLUME, FindingType.UNMOUNTED_VOLUME);
    }

    static List<String> sentences(List<JobTried> tried) {
        List<Finding> all = open(tried)
                .flatMap(one -> one.findings().stream())
                .filter(DataRisks::isOne)
                .toList();
        return all.stream()
                .filter(note -> !FindingType.EMPTY_VOLUME.matches(note)
                        || all.stream()
                                .noneMatch(other -> FindingType.STRANDED_VOLUME.matches(other)
                                        && other.location().equals(note.location())))
                .map(Finding::text)
                .distinct()
                .toList();
    }

    /** Words that follow "job", as for a problem. An empty volume alone is none: most are mounted where they belong. */
    static Optional<String> title(List<JobTried> tried) {
        return open(tried)
                .filter(one -> FindingType.UNMOUNTED_VOLUME.isIn(one) || FindingType.STRANDED_VOLUME.isIn(one))
                .findFirst()
                .map(one -> Survival.job(one) + " probably loses its data: "
                        + (FindingType.STRANDED_VOLUME.isIn(one)
                                ? "it moves to another client, and its volume does not"
                                : "nothing is mounted at its image's volume"));
    }

    /** A loss that was seen has its own problem. */
    private static Stream<JobTried> open(List<JobTried> tried) {
        List<String> losing = tried.stream()
                .filter(one -> one.findings().stream()
                        .anyMatch(finding -> FindingType.gravityOf(finding) == FindingType.Gravity.LOSS))
                .map(Survival::job)
                .toList();
        return tried.stream().filter(one -> !losing.contains(Survival.job(one)));
    }
}
