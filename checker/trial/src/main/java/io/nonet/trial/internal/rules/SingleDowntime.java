package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.SINGLE_DOWNTIME;

import io.nonet.observe.Finding;
import io.nonet.observe.Location;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.RoundFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.RoundRecord;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It marks the blocks whose failures are nothing but the
 * downtime of a single instance.
 */
final class SingleDowntime implements Rule<JobFacts> {
    private final Rule<JobFacts> failures;

    /** @param failures the rules that find failures */
    SingleDowntime(Rule<JobFacts> failures) {
        this.failures = failures;
    }

    @Override
    public void check(JobFacts job, Report report) {
        // A check_restart that does not work is a fault of its own.
        boolean isWatched = job.groups.stream()
                .flatMap(one -> one.group.checks().stream())
                .anyMatch(check -> check.timeToRestart().isPresent());
        if (job.limits.recovery()
                || (isWatched && report.found(FindingType.HANGS))
                || job.round.record.groups().stream().noneMatch(seen -> wasDown(job.round.record, seen))) {
            return;
        }
        Set<Optional<Location>> blocks = failing(report);
        JobFacts recovering = new JobFacts(new RoundFacts(job.round.record.withRecovery()), job.record);
        blocks.removeAll(failing(Report.of(failures, recovering)));
        for (Optional<Location> block : blocks) {
            String text = "With --recovery this downtime of a single instance is accepted.";
            report.add(new Finding(
                    SINGLE_DOWNTIME.id(),
                    Finding.NOTE,
                    text,
                    Optional.empty(),
                    Optional.empty(),
                    block,
                    Optional.empty()));
        }
    }

    private static boolean wasDown(RoundRecord round, GroupRecord seen) {
        return round.isSingle(seen.group()) && !round.downFor(seen).isZero();
    }

    private static Set<Optional<Location>> failing(Report report) {
        return report.findings(Finding.FAILURE)
                .filter(one -> FindingType.gravityOf(one) == FindingType.Gravity.TEMPORARY)
                .map(Finding::location)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
