package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.change.PlannedChange;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.JobObservation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells what a rehearsal has done and found. What the jobs do wrong without the change does not count against it. */
final class ChangeOutcome implements Rule<JobFacts> {
    /** These gaps follow from the job file, and a rehearsal gives no verdict on that. */
    private static final List<FindingType> OF_THE_JOB = List.of(
            FindingType.UNMOUNTED_VOLUME,
            FindingType.STRANDED_VOLUME,
            FindingType.EMPTY_VOLUME,
            FindingType.WRITES_AT_STOP,
            FindingType.DATA_NOT_CHECKED,
            FindingType.LUCKY_STOP,
            FindingType.LUCKY_RESTART,
            FindingType.POLLING_BALANCER,
            FindingType.YOUNG_ALLOCATION);

    @Override
    public void check(JobFacts job, Report report) {
        if (job.record.observations().stream()
                .anyMatch(
                        seen -> seen instanceof JobObservation.ChangeMade || seen instanceof JobObservation.WentBack)) {
            report.disregard(OF_THE_JOB.stream().map(FindingType::id).toList());
        }
        for (JobObservation observation : job.record.observations()) {
            if (observation instanceof JobObservation.FailsAnyway seen) {
                report.disregard(seen.findings());
                if (!seen.findings().isEmpty()) {
                    report.add(
                            FindingType.FAILS_ANYWAY,
                            "Not counted, since job " + job.record.id() + " has it without the change: "
                                    + String.join(", ", seen.findings()) + ".");
                }
            } else if (observation instanceof JobObservation.Restored) {
                report.disregard(Stream.of(FindingType.values())
                        .filter(type -> type.gravity() == FindingType.Gravity.LOSS)
                        .map(FindingType::id)
                        .toList());
            } else if (observation instanceof JobObservation.StepFailed seen) {
                report.add(FindingType.UNSAFE_CHANGE, seen.words());
            } else if (observation instanceof JobObservation.ChangeMade seen) {
                report.add(FindingType.CHANGE, "Rehearsed: " + String.join(", ", seen.rehearsed()) + ".");
                seen.warnings().forEach(warning -> report.add(FindingType.CHANGE, warning));
                if (!seen.notRehearsed().isEmpty()) {
                    report.add(FindingType.NOT_REHEARSED, PlannedChange.notRehearsed(seen.notRehearsed()));
                }
                report.add(FindingType.RUNBOOK, numbered(seen.steps()));
            } else if (observation instanceof JobObservation.FurtherStep seen) {
                report.add(FindingType.FURTHER_STEP, seen.words());
            } else if (observation instanceof JobObservation.OutageOfWayBack seen) {
                report.add(FindingType.CHANGE, seen.words());
            } else if (observation instanceof JobObservation.WentBack seen) {
                seen.failure().ifPresent(failure -> report.add(FindingType.NO_WAY_BACK, failure.words()));
                seen.loses().ifPresent(loss -> report.add(FindingType.WAY_BACK, "It loses " + loss + "."));
                report.add(FindingType.RUNBOOK, numbered(seen.steps()));
            }
        }
    }

    private static String numbered(List<String> steps) {
        return IntStream.range(0, steps.size())
                .mapToObj(i -> (i + 1) + ". " + steps.get(i))
                .collect(Collectors.joining("\n"));
    }
}
