package io.nonet.scenarios.consul;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Injection;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.client.consul.ServiceRegistration;
import io.nonet.client.consul.SessionSpec;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.discovery.ConsulDiscovery;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.GossipSettings;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The Consul agent of a client dies. Consul drops its services and frees the locks of its sessions once gossip reports it as
 * failed; when it returns, its services are back without a new registration. Nomad's tasks on the client keep running.
 */
@NonetTest
@Scenario(
        name = "lost-consul-agent",
        summary = "Consul drops the services of a dead agent and lists them on its return.",
        typicalSeconds = 30)
record LostAgentScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String SERVICE = "parcels";
    private static final String LOCK = "parcels/sorter";
    /** For the supervisor to start the agent, and for the agent to join the servers by its {@code retry_join}. */
    private static final Duration STARTED_WITHIN = Duration.ofSeconds(5);

    private static final Bound BACK = new Bound(5 + 5, "s", "5 s to start and to join + 5 s for a busy machine");

    @Test
    @DisplayName("services disappear and return with their Consul agent")
    void itsServicesGoAndReturnWithTheirAgent() {
        step(
                "register an instance on each client",
                () -> clients()
                        .forEach(client ->
                                cluster.consul(client).services().register(ServiceRegistration.of(SERVICE, 7000))));
        String session = step("take a lock from " + victim().name(), () -> lock(victim()));

        try (var instances = ConsulDiscovery.follow(cluster.consul(), SERVICE, cluster.timeline())) {
            premise("Consul lists all instances", () -> awaitListed(instances, clients(), STARTED_WITHIN));
            long start = now();
            try (var kill = killAgent()) {
                awaitDropped(kill, instances);
                measure("time-to-drop-dead-instance", since(kill.orderedAt()), failureSeen());
                check(
                        "the session of the dead agent has ended",
                        () -> assertThat(cluster.consul().sessions().info(session))
                                .isEmpty());
                check(
                        "the lock of that session is free",
                        () -> assertThat(cluster.consul()
                                        .kv()
                                        .get(LOCK)
                                        .orElseThrow()
                                        .session())
                                .isEmpty());

                long ordered = now();
                startAgain(kill, instances);
                measure("time-to-list-instance-again", since(ordered), BACK);
                step("wait until the agent answers", kill::awaitHealed);
            }
            checkOthersStayedListed(instances, start);
        }
    }

    @Test
    @DisplayName("a job keeps running while its client has no Consul agent")
    void aJobLivesOnWithoutTheAgentOfItsClient() {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run("web", clients().size());
            Set<String> allocations = web.runningIds();
            try (var instances = ConsulDiscovery.follow(cluster.consul(), web.id(), cluster.timeline());
                    var traffic = workload.askFor(web.id())) {
                premise("Consul lists all instances", () -> awaitListed(instances, clients(), STARTED_WITHIN));
                long start = now();
                try (var kill = killAgent()) {
                    awaitDropped(kill, instances);
                    workload.enoughAnswers("without the agent", traffic, now());
                    check(
                            "Nomad runs the same allocations",
                            () -> assertThat(web.runningIds()).isEqualTo(allocations));
                    startAgain(kill, instances);
                    step("wait until the agent answers", kill::awaitHealed);
                }
                workload.enoughAnswers("with the agent back", traffic, now());
                workload.noneFailed(traffic);
                checkOthersStayedListed(instances, start);
            }
            check(
                    "Nomad runs the same allocations at the end",
                    () -> assertThat(web.runningIds()).isEqualTo(allocations));
        }
    }

    private NodeSpec victim() {
        return clients().get(0);
    }

    private Injection killAgent() {
        String node = victim().name();
        return inject("kill the Consul agent of " + node, new ProcessFault(node, Service.CONSUL, Action.KILL));
    }

    private void awaitDropped(Injection kill, ConsulDiscovery instances) {
        premise("the killed agent no longer answers", kill::awaitEffect);
        step(
                "wait until Consul lists the other instances only",
                () -> awaitListed(
                        instances, without(victim(), clients()), failureSeen().twice()));
    }

    private void startAgain(Injection kill, ConsulDiscovery instances) {
        step("start the agent again", kill::heal);
        step("wait until Consul lists all instances again", () -> awaitListed(instances, clients(), BACK.twice()));
    }

    private void checkOthersStayedListed(ConsulDiscovery instances, long since) {
        check(
                "Consul listed the other instances all the time",
                () -> assertThat(instances.fewestSince(since))
                        .as("fewest instances that Consul listed")
                        .isEqualTo(clients().size() - 1));
    }

    private String lock(NodeSpec node) {
        String session = cluster.consul(node)
                .sessions()
                .create(SessionSpec.named("sorter").withLockDelay(Duration.ZERO));
        assertThat(cluster.consul(node).kv().acquire(LOCK, node.name(), session))
                .isTrue();
        return session;
    }

    private void awaitListed(ConsulDiscovery instances, List<NodeSpec> nodes, Duration limit) {
        await("the instances that Consul lists", limit)
                .untilAsserted(() -> assertThat(instances.listed())
                        .extracting(found -> found.node().name())
                        .containsExactlyInAnyOrderElementsOf(names(nodes)));
    }

    /**
     * The leader marks a node as critical as soon as gossip reports it as failed ({@code handleFailedMember}). The time for a busy machine,
     * which runs all nodes on two cores, covers passing the change on to the servers.
     */
    private Bound failureSeen() {
        Bound gossip = GossipSettings.failureSeen(cluster.systems().consul());
        return new Bound(gossip.limit() + 5, "s", gossip.formula() + " + 5 s for a busy machine");
    }
}
