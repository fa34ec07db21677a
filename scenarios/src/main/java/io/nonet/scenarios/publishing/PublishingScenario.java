package io.nonet.scenarios.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.Member;
import io.nonet.client.MemberStatus;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.running.TrafficSender;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.Drain;
import io.nonet.scenarios.publishing.LoadBalancer.LoadBalancerType;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * A load balancer publishes a service whose instances it finds in Consul. Clients use its one address and do not retry, and still no request
 * fails during an update and a drain.
 */
@NonetTest
@Scenario(
        name = "publishing",
        summary = "HAProxy, nginx and Fabio lose no request during updates and drains.",
        requires = Capability.CONTAINERS_BESIDE,
        typicalSeconds = 110,
        notWithAcl = "its load balancers have no tokens")
record PublishingScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String SERVICE = "web";
    /** The count in the job file. */
    private static final int COUNT = 3;

    /** The time allowed for three allocations, each within its healthy_deadline of 20 s. */
    private static final Duration DEPLOYED_WITHIN = Duration.ofMinutes(1);

    @Test
    @DisplayName("HAProxy follows Consul DNS and loses no request")
    void haProxyFollowsConsulsDns() {
        updateAndDrain(LoadBalancerType.HAPROXY);
    }

    @Test
    @DisplayName("nginx with consul-template loses no request")
    void nginxIsReloadedByConsulTemplate() {
        updateAndDrain(LoadBalancerType.NGINX);
    }

    @Test
    @DisplayName("Fabio routes by Consul tags and loses no request")
    void fabioRoutesByTags() {
        updateAndDrain(LoadBalancerType.FABIO);
    }

    private void updateAndDrain(LoadBalancerType type) {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run(SERVICE, COUNT);
            awaitDeployed("wait until the first deployment is successful", web, 0);
            try (var balancer = step(
                    "start " + type.label() + " in front of the service",
                    () -> LoadBalancer.start(
                            cluster, cluster.provisioner(), cluster.directory(), cluster.machines(), type))) {
                underTraffic(workload, balancer, "update", traffic -> update(workload, web, traffic));
                Drain drain = new Drain(cluster, story, clients().get(0), DrainSpec.within(Duration.ofMinutes(1)));
                underTraffic(workload, balancer, "drain", traffic -> drain(workload, web, drain, traffic));
                drain.end();
                check(
                        type.label() + " exits with code 0 when it is stopped",
                        () -> assertThat(balancer.stop()).isZero());
            }
        }
        checkAgentsLeft();
    }

    private void underTraffic(
            WorkloadSteps workload, LoadBalancer balancer, String change, Consumer<ServiceTraffic> action) {
        try (var traffic = TrafficSender.at(balancer.address(), SERVICE, cluster.timeline())) {
            workload.enoughAnswers("before the " + change, traffic, 0);
            action.accept(traffic);
            workload.noneFailed(change + "-", traffic);
        }
    }

    private void update(WorkloadSteps workload, RunningJob web, ServiceTraffic traffic) {
        RunningJob updated = step("submit a new version", () -> web.change(job -> job.withMeta("version", "2")));
        awaitDeployed("wait until its deployment is successful", updated, 1);
        long deployedAt = now();
        workload.enoughAnswers("by the new version", traffic, deployedAt);
        List<Answered> answers = traffic.requests();
        check(
                "both versions answered requests",
                () -> assertThat(answers)
                        .anyMatch(answer -> answer.body().startsWith("version 1 "))
                        .anyMatch(answer -> answer.body().startsWith("version 2 ")));
        check(
                "after the update only the new version answers",
                () -> assertThat(answers)
                        .filteredOn(answer -> !answer.isFailure() && answer.startNanos() > deployedAt)
                        .allMatch(answer -> answer.body().startsWith("version 2 ")));
    }

    /**
     * Waits until the deployment of a version of the job is successful.
     *
     * <p>Do this before you submit the next version. When a deployment succeeds, Nomad 1.4.3 makes its version the current one again, and
     * silently drops a version that was submitted just before ({@code updateJobStabilityImpl} in {@code nomad/state/state_store.go}).
     */
    private void awaitDeployed(String step, RunningJob job, long version) {
        step(
                step,
                await("a successful deployment", DEPLOYED_WITHIN),
                () -> assertThat(job.deployment()).hasValueSatisfying(deployment -> {
                    assertThat(deployment.jobVersion()).isEqualTo(version);
                    assertThat(deployment.status()).isEqualTo("successful");
                }));
    }

    private void drain(WorkloadSteps workload, RunningJob web, Drain drain, ServiceTraffic traffic) {
        List<String> drained = drain.running().stream().map(Allocation::id).toList();
        premise(
                "instances on " + drain.node().name() + " answered requests",
                () -> assertThat(traffic.requests())
                        .anyMatch(answer -> drained.stream().anyMatch(answer.body()::contains)));
        drain.begin();
        drain.awaitComplete();
        workload.awaitHealthy(web, COUNT);
        workload.enoughAnswers("after the drain", traffic, now());
    }

    /** Checks that a load balancer's own Consul agent has left the cluster properly. */
    private void checkAgentsLeft() {
        List<String> nodes = names(cluster.topology().nodes());
        check(
                "agents that joined Consul for the test have left it",
                await("members that have left", SOON),
                () -> assertThat(cluster.consul().agent().members())
                        .filteredOn(member -> !nodes.contains(member.name()))
                        .extracting(Member::status)
                        .allMatch(MemberStatus.LEFT::equals));
        check(
                "the cluster is ready",
                await("readiness", SOON),
                () -> assertThat(cluster.readiness().check().problems()).isEmpty());
    }
}
