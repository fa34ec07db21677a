package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Scenario;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.scenarios.workload.AgentsView;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.Instances;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.WorkloadStory;
import io.nonet.trial.internal.observe.Task;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Rolls out good and bad versions of a service. No request may fail, and at most one instance may be missing. */
@NonetTest
@Needs(clients = 3, shippedJobs = true, consul = true)
@Scenario(
        name = "rolling-update",
        summary = "A new version is rolled out or reverted, and no request fails.",
        typicalSeconds = 170)
public record RollingUpdateScenario(Cluster cluster, Story story) implements ClusterStory {
    private static final int COUNT = 3;
    /** For three allocations, one after the other, each with a {@code healthy_deadline} of 20 s. */
    private static final Duration UPDATE_TIMEOUT = Duration.ofMinutes(1);
    /** Long enough to see a canary take over without promotion. */
    private static final Duration STABLE_TIME = Duration.ofSeconds(2);

    /** Short, for versions that must fail. */
    private static final Duration HEALTHY_DEADLINE = Duration.ofSeconds(8);

    private static final Duration PROGRESS_DEADLINE = Duration.ofSeconds(12);
    /**
     * From the submission of a version that never gets healthy to its failure. Nomad replaces unhealthy allocations until there was no
     * progress for {@code progress_deadline}, which counts from the first placement. Evaluations come in batches: {@code
     * perJobEvalBatchPeriod} in {@code nomad/deploymentwatcher/deployment_watcher.go} of Nomad 1.4.3.
     */
    private static final Bound TIME_TO_FAIL =
            new Bound(12 + 1 + 5, "s", "progress_deadline 12 s + evaluation batch 1 s + 5 s for a busy machine");

    @Test
    @DisplayName("a new version replaces the old one allocation by allocation")
    void aNewVersionTakesOverOneByOne() {
        underTraffic(update -> {}, (web, traffic) -> {
            List<Allocation> old = web.running();
            step("submit version 1", () -> web.change(job -> job.withMeta("version", "2")));
            awaitSuccess(web, 1);
            checkOnlyVersionAnswers(traffic, "2");
            check(
                    "every old task shut down gracefully (exit code 0, not killed)",
                    () -> Task.requireGracefulShutdown(cluster.nomad(), old));
        });
    }

    @Test
    @DisplayName("a canary runs beside the old version until it is promoted")
    void aCanaryIsTriedOutUntilItIsPromoted() {
        underTraffic(update -> update.put("Canary", 1), (web, traffic) -> {
            step("submit version 1", () -> web.change(job -> job.withMeta("version", "2")));
            Deployment deployment = awaitCanary(web, 1);
            long canary = now();
            check(
                    "the canary runs beside the old version until it is promoted",
                    await("four healthy allocations", AgentsView.KNOWN_TO_SERVERS)
                            .during(STABLE_TIME),
                    () -> assertThat(web.healthy()).hasSize(COUNT + 1));
            check("both versions answer requests", await("answers of both versions", SOON), () -> {
                assertThat(traffic.answersSince(canary, "version 1 ")).isPositive();
                assertThat(traffic.answersSince(canary, "version 2 ")).isPositive();
            });
            step("promote the canary", () -> cluster.nomad().deployments().promote(deployment.id()));
            awaitSuccess(web, 1);
            checkOnlyVersionAnswers(traffic, "2");
        });
    }

    @Test
    @DisplayName("a healthy canary is promoted automatically")
    void aHealthyCanaryPromotesItself() {
        underTraffic(update -> update.put("Canary", 1).put("AutoPromote", true), (web, traffic) -> {
            step("submit version 1", () -> web.change(job -> job.withMeta("version", "2")));
            Deployment deployment = awaitSuccess(web, 1);
            check(
                    "Nomad promoted the canary automatically",
                    () -> assertThat(deployment.groups().values()).allMatch(Deployment.Group::promoted));
            checkOnlyVersionAnswers(traffic, "2");
        });
    }

    @Test
    @DisplayName("a bad version is reverted to the last good one")
    void aBadVersionIsRevertedToTheLastGoodOne() {
        underTraffic(update -> update.put("AutoRevert", true), (web, traffic) -> {
            submitBadVersion(web, "submit version 1, whose health check fails", job -> job.withMeta("health", "500"));
            web.awaitRollback(SOON);
            awaitSuccess(web, 2);
            checkOnlyVersionAnswers(traffic, "1");
            check("the bad version answered no request", () -> assertThat(traffic.answersSince(0, "version 2 "))
                    .isZero());
        });
    }

    @Test
    @DisplayName("the old version keeps serving while a new one is stuck")
    void aVersionThatGetsStuckIsGivenUpAndTheOldOneServes() {
        underTraffic(update -> {}, (web, traffic) -> {
            String waits = "submit version 1, which waits for a Consul key that does not exist";
            submitBadVersion(web, waits, job -> job.with(RollingUpdateScenario::waitForMissingKey));
            check("the new version answered no request", () -> assertThat(traffic.answersSince(0, "version 2 "))
                    .isZero());
            check("the remaining old allocations are still healthy", () -> assertThat(web.healthy())
                    .hasSize(COUNT - 1));
            step("revert the job to version 0", () -> cluster.nomad().jobs().revert(web.id(), 0));
            awaitSuccess(web, 2);
            checkOnlyVersionAnswers(traffic, "1");
        });
    }

    private static void waitForMissingKey(ObjectNode job) {
        job.withObject("/TaskGroups/0/Tasks/0")
                .withArray("Templates")
                .addObject()
                .put("EmbeddedTmpl", "{{ key \"never/there\" }}")
                .put("DestPath", "local/never");
    }

    /**
     * Runs the service, updates it while clients send requests, and checks that none failed.
     *
     * @param setUp changes the job's {@code update} block before its first version
     * @param rollOut submits new versions, and checks them
     */
    private void underTraffic(Consumer<ObjectNode> setUp, BiConsumer<RunningJob, ServiceTraffic> rollOut) {
        try (var workload = WorkloadStory.begin(cluster, story)) {
            RunningJob web =
                    workload.run("web", job -> job.with(json -> setUp.accept(json.withObject("/Update"))), COUNT);
            // Nomad reverts to the last version whose deployment was successful.
            awaitSuccess(web, 0);
            try (var instances = Instances.followAtAgents(cluster, "web", new LateChecks());
                    var traffic = workload.askFor("web")) {
                long start = now();
                rollOut.accept(web, traffic);
                workload.awaitHealthy(web, COUNT);
                workload.noMoreThanOneMissed(instances, COUNT, start);
                workload.noneFailed(traffic);
            }
        }
    }

    /** Submits a version that never gets healthy, with short deadlines, and waits until its deployment fails. */
    private void submitBadVersion(RunningJob web, String description, UnaryOperator<JobSpec> change) {
        long submitted = now();
        step(
                description,
                () -> web.change(
                        job -> change.apply(job.withMeta("version", "2")).with(json -> json.withObject("/Update")
                                .put("HealthyDeadline", HEALTHY_DEADLINE.toNanos())
                                .put("ProgressDeadline", PROGRESS_DEADLINE.toNanos()))));
        awaitStatus(web, 1, "failed", TIME_TO_FAIL.twice());
        measure("time-to-failed-deployment", since(submitted), TIME_TO_FAIL);
    }

    private void checkOnlyVersionAnswers(ServiceTraffic traffic, String version) {
        long over = now();
        String answer = "version " + version + " ";
        step(
                "wait until " + WorkloadStory.ENOUGH_ANSWERS + " more requests are answered",
                await("answers of version " + version, SOON),
                () -> assertThat(traffic.answersSince(over)).isGreaterThan(WorkloadStory.ENOUGH_ANSWERS));
        List<Answered> answers = traffic.requests();
        check("only version " + version + " answers requests", () -> assertThat(answers)
                .filteredOn(one -> !one.isFailure() && one.startNanos() > over)
                .hasSizeGreaterThan(WorkloadStory.ENOUGH_ANSWERS)
                .allMatch(one -> one.body().startsWith(answer)));
    }

    private Deployment awaitSuccess(RunningJob job, long version) {
        return awaitStatus(job, version, "successful", UPDATE_TIMEOUT);
    }

    private Deployment awaitStatus(RunningJob job, long version, String status, Duration limit) {
        String name = "the deployment of version " + version + " is " + status;
        return awaitDeployment(
                job, version, name, limit, found -> found.status().equals(status));
    }

    private Deployment awaitCanary(RunningJob job, long version) {
        String name = "1 canary of version " + version + " is healthy";
        return awaitDeployment(job, version, name, WorkloadStory.GET_HEALTHY, found -> {
            Deployment.Group group = found.groups().values().iterator().next();
            return group.placedCanaries().size() == 1 && group.healthy() == 1;
        });
    }

    private Deployment awaitDeployment(
            RunningJob job, long version, String name, Duration limit, Predicate<Deployment> wanted) {
        return step("wait until " + name, () -> await(name, limit)
                .until(
                        () -> cluster.nomad().jobs().history(job.id()).deployments().stream()
                                .filter(deployment -> deployment.jobVersion() == version)
                                .findFirst(),
                        found -> found.filter(wanted).isPresent())
                .orElseThrow());
    }
}
