package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DUPLICATE_NAME;

import io.nonet.client.nomad.Allocation;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.RoundFacts;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: several allocations of a service job
 * have one name.
 */
final class DuplicateName implements Rule<JobFacts> {
    private final Predicate<RoundFacts> hasFailedMidway;

    DuplicateName(Predicate<RoundFacts> hasFailedMidway) {
        this.hasFailedMidway = hasFailedMidway;
    }

    @Override
    public void check(JobFacts job, Report report) {
        List<String> names = job.groups.stream()
                .filter(one -> !one.group.isSystem() && !one.group.isBatch())
                .flatMap(one -> one.seen.after().stream().map(Allocation::name))
                .sorted()
                .toList();
        for (String name : names) {
            int times = Collections.frequency(names, name);
            if (times > 1 && !hasFailedMidway.test(job.round)) {
                String text =
                        "Nomad gave " + times + " allocations the name " + name + ", and so the same NOMAD_ALLOC_INDEX."
                                + " That is a bug of Nomad; it matters if instances tell each other apart by it.";
                report.add(DUPLICATE_NAME, text);
            }
        }
    }
}
