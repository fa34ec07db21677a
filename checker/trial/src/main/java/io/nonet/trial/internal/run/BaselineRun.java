package io.nonet.trial.internal.run;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.running.SubmittedJob;
import io.nonet.junit.Story;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Repeats the disturbances that the user's jobs have failed with {@linkplain KnownGoodJob known-good jobs} of the same kinds. On a version
 * of Consul or Nomad that Nonet was never tested with, only that tells whether the user's jobs are to blame.
 */
public final class BaselineRun {
    private final String versions;
    private final List<JobTried> results;
    private final Optional<Ending> ending;

    /**
     * The control's own results.
     *
     * @param versions those that were never tested, in words
     * @param ending why the control ended early; empty if it did not
     */
    BaselineRun(String versions, List<JobTried> results, Optional<Ending> ending) {
        this.versions = versions;
        this.results = results;
        this.ending = ending;
    }

    /** Runs the control. The user's jobs are stopped first, since they could hold up a drain or take all room. */
    static BaselineRun run(
            List<RunningJob> jobs,
            String versions,
            List<Disturbance> failed,
            long seed,
            Duration hold,
            BaselineTrial trial) {
        RunningCluster cluster = RunningCluster.of(jobs.get(0).cluster());
        Story story = new Story(cluster.timeline());
        try {
            List<JobFile> files =
                    story.step("prepare a baseline run, since " + versions + " was never tested with Nonet", () -> {
                        cluster.readiness().check().recover(Polling.READY_AGAIN);
                        stop(cluster, jobs);
                        return KnownGoodJob.like(
                                        jobs.stream()
                                                .map(job -> SubmittedJob.of(job).model())
                                                .toList(),
                                        cluster.topology())
                                .stream()
                                .map(job -> job.prepare(cluster, cluster.machines(), failed))
                                .toList();
                    });
            TrialRequest request = new TrialRequest.Builder(files)
                    .selection(new Selection(failed, Set.copyOf(failed)))
                    .seed(seed)
                    .hold(hold)
                    .hasControl(false)
                    .build();
            // Its results are no results of the user's jobs, so the run has them only as steps.
            BaselineTrial.Result part = trial.run(request, failed, cluster, result -> {
                story.step("baseline run: " + result.disturbance() + ", " + Phrases.verdict(result), () -> {});
                return result;
            });
            return new BaselineRun(versions, part.results(), part.ending());
        } catch (RuntimeException | AssertionError e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return notRun(versions, cluster.timeline().redaction().apply(FailureWords.reason(e)));
        }
    }

    static BaselineRun notRun(String versions, String why) {
        return new BaselineRun(versions, List.of(), Optional.of(new Ending(Verdict.INCONCLUSIVE, why)));
    }

    /** Stops the jobs that were started, and waits until their tasks have ended. Nomad keeps their events and logs. */
    private static void stop(Cluster cluster, List<RunningJob> jobs) {
        jobs.stream().filter(job -> !job.allocations().isEmpty()).forEach(job -> job.stop(Polling.SOON));
        new Waits(cluster.timeline())
                .forCluster(
                        "the jobs have ended",
                        Waits.RECOVERY,
                        Waits.that(() -> jobs.stream()
                                .flatMap(job -> job.allocations().stream())
                                .allMatch(Allocation::isEnded)));
    }

    /** What the control did instead of surviving a disturbance; empty if it survived. */
    private Optional<String> doubt(String disturbance) {
        List<JobTried> own = results.stream()
                .filter(result -> result.disturbance().equals(disturbance))
                .toList();
        if (own.isEmpty()) {
            return Optional.of(ending.map(BaselineRun::doubt).orElse("could not be tried"));
        }
        return own.stream()
                .filter(result -> result.verdict() != Verdict.PASSED)
                .map(result -> (result.verdict() == Verdict.FAILED ? "fails too: " : "did not pass either: ")
                        + result.reason())
                .findFirst();
    }

    private static String doubt(Ending early) {
        return (early.verdict() == Verdict.FAILED ? "does not start: " : "could not be tried: ") + early.reason();
    }

    /** A job's failure as it stands after the control. That keeps no data, so it cannot excuse a safety violation. */
    public JobTried judge(JobTried failure) {
        if (FindingType.hasSafetyViolation(failure)) {
            return failure;
        }
        Optional<String> doubt = doubt(failure.disturbance());
        return doubt.isPresent()
                ? Findings.inDoubt(failure, FindingType.CONTROL_FAILED.finding(excuse(doubt.get(), failure.reason())))
                : Findings.with(
                        failure,
                        FindingType.CONTROL_PASSED.finding("Nonet was never tested with " + versions
                                + ", but a known-good job of its own survived this."));
    }

    /** Returns how the failed start of a job stands after the baseline run. */
    public Ending judge(Ending failedStart) {
        return ending.map(own -> new Ending(Verdict.INCONCLUSIVE, excuse(doubt(own), failedStart.reason())))
                .orElse(failedStart);
    }

    private String excuse(String doubt, String failure) {
        return "The job may not be to blame: Nonet was never tested with " + versions
                + ", and in a baseline run a known-good job of its own " + doubt
                + "\nnonet selftest shows what works on that version. Your job: " + failure;
    }
}
