package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Rolls out good and bad versions of a service. No request may fail, and at most one instance may be missing. */
@NonetTest
@Needs(clients = 3, shippedJobs = true, consul = true)
@Scenario(
        name = "rolling-update",
        summary = "A new version is rolled out or reverted, and no request fails.",
        typicalSeconds = 170)
record RollingUpdateScenario(RunningCluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("a new version replaces the old one allocation by allocation")
    void aNewVersionTakesOverOneByOne() {
        underTraffic(update -> {}, (web, rollout) -> {
            List<Allocation> old = web.running();
            step("submit version 1", () -> web.change(Rollout::newVersion));
            rollout.awaitSuccess(1);
            rollout.checkOnlyVersionAnswers("2");
            check(
                    "every old task shut down gracefully (exit code 0, not killed)",
                    () -> Task.requireGracefulShutdown(cluster.nomad(), old));
        });
    }

    @Test
    @DisplayName("a canary runs beside the old version until it is promoted")
    void aCanaryIsTriedOutUntilItIsPromoted() {
        underTraffic(update -> update.put("Canary", 1), (web, rollout) -> {
            step("submit version 1", () -> web.change(Rollout::newVersion));
            rollout.awaitCanary(1);
            rollout.checkCanaryServesBesideOldVersion();
            step("promote the canary", () -> web.promote(SOON));
            rollout.awaitSuccess(1);
            rollout.checkOnlyVersionAnswers("2");
        });
    }

    @Test
    @DisplayName("a healthy canary is promoted automatically")
    void aHealthyCanaryPromotesItself() {
        underTraffic(update -> update.put("Canary", 1).put("AutoPromote", true), (web, rollout) -> {
            step("submit version 1", () -> web.change(Rollout::newVersion));
            Deployment deployment = rollout.awaitSuccess(1);
            check(
                    "Nomad promoted the canary automatically",
                    () -> assertThat(deployment.groups().values()).allMatch(Deployment.Group::promoted));
            rollout.checkOnlyVersionAnswers("2");
        });
    }

    @Test
    @DisplayName("a bad version is reverted to the last good one")
    void aBadVersionIsRevertedToTheLastGoodOne() {
        underTraffic(update -> update.put("AutoRevert", true), (web, rollout) -> {
            long submitted = now();
            step("submit version 1, whose health check fails", () -> web.change(Rollout::failingItsCheck));
            rollout.awaitFailure(1, submitted);
            web.awaitRollback(SOON);
            rollout.awaitSuccess(2);
            rollout.checkOnlyVersionAnswers("1");
            rollout.checkNewVersionNeverAnswered("the bad version answered no request");
        });
    }

    @Test
    @DisplayName("the old version keeps serving while a new one is stuck")
    void aVersionThatGetsStuckIsGivenUpAndTheOldOneServes() {
        underTraffic(update -> {}, (web, rollout) -> {
            long submitted = now();
            step(
                    "submit version 1, which waits for a Consul key that does not exist",
                    () -> web.change(Rollout::waitingForAMissingKey));
            rollout.awaitFailure(1, submitted);
            rollout.checkNewVersionNeverAnswered("the new version answered no request");
            check(
                    "the remaining old allocations are still healthy",
                    () -> assertThat(web.healthy()).hasSize(Rollout.COUNT - 1));
            step("revert the job to version 0", () -> web.nomad().jobs().revert(web.id(), 0));
            rollout.awaitSuccess(2);
            rollout.checkOnlyVersionAnswers("1");
        });
    }

    private void underTraffic(Consumer<ObjectNode> updateBlock, BiConsumer<RunningJob, Rollout> rollOut) {
        Rollout.underTraffic(cluster, cluster.machines(), story, updateBlock, rollOut);
    }
}
