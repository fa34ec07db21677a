package io.nonet.scenarios.nomad;

import io.nonet.cluster.Cluster;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Scenario;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.FindingType;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobSettings;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialRequest;
import io.nonet.trial.internal.run.TrialRun;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The user's job must survive a killed task and a drained client, or complete its work if it is a batch job.
 *
 * <p>It is a {@link Trial} that asks for less: a single instance may be down while Nomad replaces it, nobody looks at files, and a job
 * that comes back passes even if nothing could be asked of it. {@link JobSettings} reads the job file and what was given for it.
 */
@NonetTest
@Needs(clients = 2, consul = true)
@Scenario(
        name = "own-job",
        summary = "Your own job (--job FILE) survives a kill and a drain, or completes.",
        typicalSeconds = 20)
public record OwnJobScenario(Cluster cluster, Story story, Random random) implements ClusterStory {

    /** Time for images, slow starts, and the delays of restart and reschedule, by default 15 s and 30 s. */
    private static final Duration OUTAGE = Duration.ofMinutes(2);

    @Test
    @DisplayName("your job survives a killed task and a drain, or completes its work")
    void survivesOrCompletes() {
        JobFile file = JobSettings.read().orElseGet(() -> JobFile.shipped("web"));
        AdaptedJob job = step(
                "read job file " + file.name(),
                () -> AdaptedJob.of(file, cluster.topology(), one -> one.parse(cluster)));
        TrialRequest request = new TrialRequest.Builder(List.of(file))
                .selection(Selection.of(
                        job.model().isBatch()
                                ? List.of()
                                : List.of(Disturbance.KILLED_TASK, Disturbance.DRAINED_CLIENT)))
                .maxOutage(OUTAGE)
                .looksAtFiles(false)
                .writes(false)
                .seed(random.nextLong())
                .build();

        TrialResult result = TrialRun.run(request, any -> new ParsedJobs(List.of(job), List.of()), List.of(cluster));

        result.substitutes().notChecked().forEach(thing -> story.warn("Not checked: " + thing + "."));
        result.disturbances().stream()
                .filter(one -> one.disturbance().equals(Disturbance.DRAINED_CLIENT.label()))
                .forEach(drain -> {
                    measure("requests", drain.requests().orElse(0), "requests");
                    measure("failed-requests", drain.failedRequests().orElse(0), "requests");
                });
        if (!result.survived()
                && result.disturbances().size() == 2
                && result.disturbances().stream().allMatch(OwnJobScenario::cameBack)) {
            story.warn(result.reason());
        } else {
            result.requireSurvived();
        }
    }

    private static boolean cameBack(JobTried result) {
        return result.verdict() == Verdict.PASSED
                || result.cameBackUnchecked()
                || FindingType.MISSING_SERVICE.isIn(result);
    }
}
