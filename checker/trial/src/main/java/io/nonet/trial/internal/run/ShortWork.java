package io.nonet.trial.internal.run;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Redaction;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.WorkLaunch;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Ends a trial after an undisturbed run of its batch jobs, if they finish too quickly for any disturbance to interrupt them. */
final class ShortWork {
    /** The time allowed for a client to report that a task runs, and for a fault to take effect. */
    private static final Duration TO_HIT = Duration.ofSeconds(2);

    private ShortWork() {}

    /** Empty for other jobs, and if the work of any lasts long enough. */
    static Optional<Ending> of(TrialJobs jobs, Redaction redaction) {
        if (!jobs.areBatchJobs()) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>();
        for (TrialJob job : jobs.all) {
            longestTask(job.model, WorkLaunch.allRuns(job))
                    .filter(time -> time.compareTo(TO_HIT) < 0)
                    .ifPresent(time -> lines.add("Job " + job.id() + " completed its work in " + Phrases.seconds(time)
                            + ", before any disturbance could hit it."));
        }
        if (lines.size() < jobs.all.size()) {
            return Optional.empty();
        }
        if (jobs.all.stream().noneMatch(job -> job.substitutes.standIns())) {
            lines.add(
                    "To see whether interrupted work is lost or repeated, give it work for 10 s, with --var, --meta or --payload.");
        }
        return Optional.of(new Ending(
                Verdict.INCONCLUSIVE, redaction.apply(String.join("\n", lines)), FindingType.WORK_TOO_SHORT));
    }

    /** By the clients' own times, so that placement and images do not count. Empty if no main task has ended. */
    private static Optional<Duration> longestTask(JobModel job, List<Allocation> runs) {
        List<String> main = job.tasks().stream()
                .filter(TaskBlock::isMain)
                .map(TaskBlock::name)
                .toList();
        List<Duration> times = new ArrayList<>();
        for (Allocation run : runs) {
            run.taskStates().forEach((task, state) -> {
                Instant start = state.startedAt();
                Instant end = state.finishedAt();
                if (main.contains(task) && start != null && end != null) {
                    times.add(Duration.between(start, end));
                }
            });
        }
        return times.stream().max(Comparator.naturalOrder());
    }
}
