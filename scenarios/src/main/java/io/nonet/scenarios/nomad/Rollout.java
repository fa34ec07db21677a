package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.discovery.AgentsView;
import io.nonet.jobs.internal.discovery.ConsulDiscovery;
import io.nonet.jobs.internal.running.JobWaits;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.LateServiceChecks;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Steps and checks for new versions of the job {@code web}, which gets requests meanwhile. */
record Rollout(Cluster cluster, Story story, RunningJob web, ServiceTraffic traffic) implements ClusterStory {
    static final int COUNT = 3;
    /** The time allowed for three allocations, one after the other, each with a {@code healthy_deadline} of 20 s. */
    private static final Duration UPDATE_TIMEOUT = Duration.ofMinutes(1);
    /** Long enough to see a canary take over without promotion. */
    private static final Duration STABLE_TIME = Duration.ofSeconds(2);

    /** Short, for versions that must fail. */
    private static final Duration HEALTHY_DEADLINE = Duration.ofSeconds(8);

    private static final Duration PROGRESS_DEADLINE = Duration.ofSeconds(12);
    /**
     * The longest time from the submission of a version that never gets healthy to its failure. Nomad replaces unhealthy allocations until
     * there was no progress for {@code progress_deadline}, which counts from the first placement. Evaluations come in batches:
     * {@code perJobEvalBatchPeriod} in {@code nomad/deploymentwatcher/deployment_watcher.go} of Nomad 1.4.3.
     */
    private static final Bound TIME_TO_FAIL =
            new Bound(12 + 1 + 5, "s", "progress_deadline 12 s + evaluation batch 1 s + 5 s for a busy machine");

    /**
     * Runs the service, updates it while clients send requests, and checks that none failed and at most one instance was missing.
     *
     * @param setUp changes the job's {@code update} block before its first version
     * @param rollOut submits new versions, and checks them
     */
    static void underTraffic(
            Cluster cluster,
            Machines machines,
            Story story,
            Consumer<ObjectNode> setUp,
            BiConsumer<RunningJob, Rollout> rollOut) {
        try (var workload = WorkloadSteps.begin(cluster, machines, story)) {
            RunningJob web =
                    workload.run("web", job -> job.with(json -> setUp.accept(json.withObject("/Update"))), COUNT);
            // Nomad reverts to the last version whose deployment was successful.
            awaitStatus(story, web, 0, "successful", UPDATE_TIMEOUT);
            try (var instances = ConsulDiscovery.followAtAgents(cluster, "web", new LateServiceChecks());
                    var traffic = workload.askFor("web")) {
                long start = workload.now();
                rollOut.accept(web, new Rollout(cluster, story, web, traffic));
                workload.awaitHealthy(web, COUNT);
                workload.noMoreThanOneMissed(instances, COUNT, start);
                workload.noneFailed(traffic);
            }
        }
    }

    /** The next version, whose answers begin with {@code version 2}. */
    static JobSpec newVersion(JobSpec job) {
        return job.withMeta("version", "2");
    }

    static JobSpec failingItsCheck(JobSpec job) {
        return withShortDeadlines(newVersion(job)).withMeta("health", "500");
    }

    static JobSpec waitingForAMissingKey(JobSpec job) {
        return withShortDeadlines(newVersion(job))
                .with(json -> json.withObject("/TaskGroups/0/Tasks/0")
                        .withArray("Templates")
                        .addObject()
                        .put("EmbeddedTmpl", "{{ key \"never/there\" }}")
                        .put("DestPath", "local/never"));
    }

    private static JobSpec withShortDeadlines(JobSpec job) {
        return job.with(json -> json.withObject("/Update")
                .put("HealthyDeadline", HEALTHY_DEADLINE.toNanos())
                .put("ProgressDeadline", PROGRESS_DEADLINE.toNanos()));
    }

    Deployment awaitSuccess(long version) {
        return awaitStatus(story, web, version, "successful", UPDATE_TIMEOUT);
    }

    /** Waits until the deployment of a version fails, and measures the time since this moment of the timeline. */
    void awaitFailure(long version, long submitted) {
        awaitStatus(story, web, version, "failed", TIME_TO_FAIL.twice());
        measure("time-to-failed-deployment", since(submitted), TIME_TO_FAIL);
    }

    void awaitCanary(long version) {
        String name = "1 canary of version " + version + " is healthy";
        awaitDeployment(story, web, version, name, JobWaits.GET_HEALTHY, found -> {
            Deployment.Group group = found.groups().values().iterator().next();
            return group.placedCanaries().size() == 1 && group.healthy() == 1;
        });
    }

    void checkCanaryServesBesideOldVersion() {
        long canary = now();
        check(
                "the canary runs beside the old version until it is promoted",
                await("four healthy allocations", AgentsView.KNOWN_TO_SERVERS).during(STABLE_TIME),
                () -> assertThat(web.healthy()).hasSize(COUNT + 1));
        check("both versions answer requests", await("answers of both versions", SOON), () -> {
            assertThat(traffic.answersSince(canary, "version 1 ")).isPositive();
            assertThat(traffic.answersSince(canary, "version 2 ")).isPositive();
        });
    }

    void checkNewVersionNeverAnswered(String claim) {
        check(claim, () -> assertThat(traffic.answersSince(0, "version 2 ")).isZero());
    }

    void checkOnlyVersionAnswers(String version) {
        long over = now();
        String answer = "version " + version + " ";
        step(
                "wait until " + WorkloadSteps.ENOUGH_ANSWERS + " more requests are answered",
                await("answers of version " + version, SOON),
                () -> assertThat(traffic.answersSince(over)).isGreaterThan(WorkloadSteps.ENOUGH_ANSWERS));
        List<Answered> answers = traffic.requests();
        check(
                "only version " + version + " answers requests",
                () -> assertThat(answers)
                        .filteredOn(one -> !one.isFailure() && one.startNanos() > over)
                        .hasSizeGreaterThan(WorkloadSteps.ENOUGH_ANSWERS)
                        .allMatch(one -> one.body().startsWith(answer)));
    }

    private static Deployment awaitStatus(Story story, RunningJob job, long version, String status, Duration limit) {
        String name = "the deployment of version " + version + " is " + status;
        return awaitDeployment(
                story, job, version, name, limit, found -> found.status().equals(status));
    }

    private static Deployment awaitDeployment(
            Story story, RunningJob job, long version, String name, Duration limit, Predicate<Deployment> wanted) {
        return story.step(
                "wait until " + name,
                () -> Polling.await(name, limit)
                        .until(
                                () -> job.nomad().jobs().history(job.id()).deployments().stream()
                                        .filter(deployment -> deployment.jobVersion() == version)
                                        .findFirst(),
                                found -> found.filter(wanted).isPresent())
                        .orElseThrow());
    }
}
