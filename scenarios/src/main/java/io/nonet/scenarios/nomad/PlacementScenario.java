package io.nonet.scenarios.nomad;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobPlan;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Nomad places allocations as the job file says: on every client, by constraint, affinity or spread, and as many as its count. */
@NonetTest
@Scenario(
        name = "placement",
        summary = "Nomad runs tasks where the job file says, and as many as it says.",
        typicalSeconds = 30)
record PlacementScenario(RunningCluster cluster, Story story) implements ClusterStory {
    /** A new client gets no work before its first heartbeat: {@code initialHeartbeatStagger} in {@code client/client.go} of Nomad 1.4.3. */
    private static final Duration FIRST_HEARTBEAT = Duration.ofSeconds(10);

    @Test
    @DisplayName("a system job runs on every client, also on one that joins later")
    void aSystemJobRunsOnEveryClientAlsoOnOneThatJoinsLater() {
        NodeSpec late = clients().get(2);
        step("remove " + late.name() + " from the cluster", () -> {
            String id = registered(late).id();
            cluster.machines().of(late).services().stop(Service.NOMAD);
            cluster.nomad().nodes().purge(id);
        });
        RunningJob everywhere =
                step("run a system job", () -> RunningJob.run(cluster, ShippedJobFiles.read("everywhere")));
        check(
                "the system job runs once on each client",
                () -> awaitNodes(everywhere, clients().subList(0, 2), SOON));
        step(
                "let " + late.name() + " join",
                () -> cluster.machines().of(late).services().start(Service.NOMAD));
        check(
                "the system job runs once on each client, also on the new one",
                () -> awaitNodes(everywhere, clients(), SOON.plus(FIRST_HEARTBEAT)));
    }

    @Test
    @DisplayName("constraints are binding, affinities are preferences")
    void constraintsAreConditionsAndAffinitiesArePreferences() {
        NodeSpec preferred = clients().get(2);
        // Nomad prefers clients that already have work, so only the affinity makes it choose the empty one.
        step("give work to all clients but " + preferred.name(), () -> {
            setEligible(preferred, false);
            RunningJob other = RunningJob.run(cluster, shipped("spread").withCount(2));
            awaitNodes(other, clients().subList(0, 2), SOON);
            setEligible(preferred, true);
        });
        RunningJob pinned = step(
                "run a job with a constraint and an affinity",
                () -> RunningJob.run(cluster, ShippedJobFiles.read("pinned")));
        check(
                "both groups run where the job file says",
                () -> awaitNodes(pinned, clients().subList(1, 3), SOON));
        check(
                "the group with the constraint runs on the only client that meets it",
                () -> assertThat(allocation(pinned, "must").nodeName())
                        .isEqualTo(clients().get(1).name()));
        check(
                "the group with the affinity runs on the preferred client",
                () -> assertThat(allocation(pinned, "would").nodeName()).isEqualTo(preferred.name()));

        step("make the preferred client ineligible", () -> setEligible(preferred, false));
        step(
                "stop the allocation there",
                () -> cluster.nomad()
                        .allocations()
                        .stop(allocation(pinned, "would").id()));
        check(
                "another client runs it, since an affinity is only a preference",
                await("an allocation on another client", SOON),
                () -> assertThat(allocation(pinned, "would").nodeName())
                        .isEqualTo(clients().get(0).name()));

        step("make all clients eligible", () -> setEligible(preferred, true));
        JobPlan plan = cluster.nomad()
                .jobs()
                .plan(pinned.spec().with(job -> job.withObject("/TaskGroups/0").put("Count", 2)));
        check(
                "a plan reports that a second constrained allocation has no place",
                () -> assertThat(plan.failedGroups()).containsOnlyKeys("must"));
    }

    @Test
    @DisplayName("a spread service scales up and down and loses no request")
    void aSpreadServiceIsScaledUpAndDownAndNoRequestFails() {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run("web", 3);
            awaitDeployment(web);
            checkSpread(web, 1);
            try (var traffic = workload.askFor("web")) {
                scale(workload, web, 6);
                checkSpread(web, 2);
                scale(workload, web, 2);
                workload.enoughAnswers("at the end", traffic, now());
                workload.noneFailed(traffic);
            }
        }
    }

    private void scale(WorkloadSteps workload, RunningJob job, int count) {
        step("scale the job to " + count, () -> {
            cluster.nomad().jobs().scale(job.id(), "web", count, "for more or fewer requests");
            workload.awaitHealthy(job, count);
        });
        awaitDeployment(job);
    }

    /** Nomad refuses to scale a job during a deployment. */
    private void awaitDeployment(RunningJob job) {
        step(
                "wait until the deployment is over",
                await("a successful deployment", SOON),
                () -> assertThat(job.deployment().orElseThrow().status()).isEqualTo("successful"));
    }

    private void checkSpread(RunningJob job, long onEach) {
        check("the allocations are spread evenly over the clients", () -> {
            Map<String, Long> byNode = job.running().stream().collect(groupingBy(Allocation::nodeName, counting()));
            assertThat(byNode)
                    .hasSize(clients().size())
                    .allSatisfy((node, count) -> assertThat(count).isEqualTo(onEach));
        });
    }

    /** Waits until the job runs once on each of these nodes, and on no other. */
    private void awaitNodes(RunningJob job, List<NodeSpec> nodes, Duration limit) {
        List<String> names = names(nodes);
        await(job.id() + " on " + names, limit)
                .untilAsserted(() -> assertThat(job.running())
                        .extracting(Allocation::nodeName)
                        .containsExactlyInAnyOrderElementsOf(names));
    }

    private static Allocation allocation(RunningJob job, String group) {
        List<Allocation> found = job.running().stream()
                .filter(allocation -> allocation.taskGroup().equals(group))
                .toList();
        assertThat(found).as("running allocations of group " + group).hasSize(1);
        return found.get(0);
    }

    private void setEligible(NodeSpec client, boolean eligible) {
        cluster.nomad().nodes().setEligible(registered(client).id(), eligible);
    }
}
