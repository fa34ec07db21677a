package io.nonet.scenarios.nomad;

import static io.nonet.scenarios.nomad.JobTrial.RECOVERY_TIMEOUT;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Scenario;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobSettings;
import io.nonet.scenarios.workload.JobTimes;
import io.nonet.scenarios.workload.NomadConsulComparison;
import io.nonet.scenarios.workload.PlannedJob;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServicePage;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.StartWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Disturbs the user's job in one way after the other while clients send requests to its services. If the job does not survive, advises what
 * to change in its file.
 *
 * <p>System properties: {@link JobSettings} reads the job. {@code nonet.job.against} lists the disturbances, see {@link
 * JobDisturbance#chosen}. {@code nonet.job.request} is the clients' request, such as {@code GET /health}, and {@code
 * nonet.job.service} the only service that gets requests.
 *
 * <p>For each disturbance a {@link JobTrial} disturbs the job, waits for its recovery and judges it; {@link JobAdvice} adds the advice.
 */
@NonetTest
@Scenario(
        name = "survival",
        summary = "Tells which faults your job survives and what to fix (nonet try FILE).",
        typicalSeconds = 240)
public record SurvivalScenario(Cluster cluster, Story story, Random random) implements ClusterStory {
    @Test
    @DisplayName("what your job survives")
    void survivesEachDisturbance() {
        JobFile file = JobSettings.read().orElseGet(() -> JobFile.shipped("web"));
        PlannedJob planned = step("plan job file " + file.name(), () -> PlannedJob.planLasting(cluster, file));
        List<JobDisturbance> disturbances = JobDisturbance.chosen(System.getProperty("nonet.job.against", "")).stream()
                .filter(disturbance -> disturbance.appliesTo(planned.spec()))
                .toList();
        Optional<String> service = Optional.ofNullable(System.getProperty("nonet.job.service"));
        List<ServicePage> pages = planned.pages(
                service,
                Optional.ofNullable(System.getProperty("nonet.job.request"))
                        .map(get -> get.replaceFirst("^GET\\s+", "")));
        List<JobTried> results = new ArrayList<>();
        // Records each change of an allocation. Mismatches are not checked here, but by own-job.
        NomadConsulComparison comparison = NomadConsulComparison.watch(cluster);
        try (comparison) {
            RunningJob job = runAndAwaitHealthy(planned);
            planned.warnings(pages).forEach(story::warn);
            try (JobTraffic clients = new JobTraffic()) {
                var traffic =
                        clients.start(pages, page -> ServiceTraffic.discovering(cluster, page.service(), page.path()));
                traffic.forEach(this::requireAnswers);
                for (JobDisturbance disturbance : disturbances) {
                    step(
                            "prepare the job for " + disturbance.label(),
                            () -> restartUnlessHealthy(job, planned.count()));
                    JobTried result = new JobTrial(disturbance, story, random, planned, job, traffic, service).run();
                    cluster.timeline().record(result);
                    results.add(result);
                }
            }
        }
        judge(results);
    }

    private RunningJob runAndAwaitHealthy(PlannedJob planned) {
        RunningJob job = run(planned.spec());
        StartWatch watch = new StartWatch(job, words -> step(words, () -> {}));
        step("wait until the job is healthy", () -> JobTrial.awaitStarted(job, planned.count(), watch::look));
        awaitDeploymentEnd(job);
        return job;
    }

    /**
     * Waits until the deployment of a healthy job has ended. Until then Nomad does not replace the unknown tasks of an unreachable client
     * ({@code updateByReschedulable} in {@code scheduler/reconcile_util.go} of Nomad 1.6.3), and the job would be blamed for it. Only warns
     * if the deployment goes on, since one with {@code health_check = "manual"} waits for an operator.
     */
    private void awaitDeploymentEnd(RunningJob job) {
        Duration limit = new JobTimes(job.spec()).minHealthyTime().plus(SOON);
        step("wait until the job's deployment has ended", () -> {
            try {
                await("the end of the deployment", limit).until(() -> job.deployment()
                        .filter(deployment -> deployment.status().equals("running"))
                        .isEmpty());
            } catch (ConditionTimeoutException e) {
                story.warn(
                        "The job's deployment has not ended. Nomad may not replace the tasks of an unreachable client during it.");
            }
        });
    }

    private void requireAnswers(ServicePage page, ServiceTraffic traffic) {
        premise("service " + page.service() + " answers requests for " + page.path(), () -> {
            try {
                await("answers", SOON).until(() -> traffic.answersSince(0) > 10);
            } catch (ConditionTimeoutException e) {
                List<Answered> failures = traffic.failures();
                String first = failures.isEmpty() ? "" : ", the first " + failures.get(0);
                throw new AssertionError(
                        "%d of %d requests failed%s. Use --service %s --request 'GET /path' for another path."
                                .formatted(failures.size(), traffic.requests().size(), first, page.service()),
                        e);
            }
        });
    }

    /** Runs the job again if it did not get all its allocations back, so that the next disturbance finds it healthy. */
    private void restartUnlessHealthy(RunningJob job, int count) {
        if (job.healthy().size() != count) {
            job.nomad().jobs().stop(job.id(), true);
            // Nomad counts failed allocations that it still knows for a new job of the same name.
            await("nothing left of the old job", RECOVERY_TIMEOUT).until(() -> {
                job.nomad().collectGarbage();
                return job.allocations().isEmpty();
            });
            RunningJob.run(cluster, job.spec());
            JobTrial.awaitStarted(job, count, () -> {});
            awaitDeploymentEnd(job);
        }
    }

    private void judge(List<JobTried> results) {
        check("the job survived every disturbance that took effect", () -> {
            if (!listed(results, List.of(Verdict.FAILED)).isEmpty()) {
                throw new AssertionError("The job did not survive:" + listed(results, List.of(Verdict.FAILED)));
            }
        });
        premise("every disturbance took effect", () -> {
            String others = listed(results, List.of(Verdict.VACUOUS, Verdict.INCONCLUSIVE, Verdict.UNSUPPORTED));
            if (results.isEmpty() || !others.isEmpty()) {
                throw new AssertionError(
                        results.isEmpty() ? "none of the chosen ones applies to this job" : "these did not:" + others);
            }
        });
    }

    private static String listed(List<JobTried> results, List<Verdict> verdicts) {
        return results.stream()
                .filter(one -> verdicts.contains(one.verdict()))
                .map(one -> "\n  - " + one.disturbance() + ": " + one.reason())
                .collect(Collectors.joining());
    }
}
