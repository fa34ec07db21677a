package io.nonet.scenarios.nomad;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.steps.MachineProcess;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.Safety;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The Nomad agent of a client restarts while a task there is the only instance of a service with an HTTP check. The task must run on, and
 * its service must stay healthy in Consul all the time: clients have no other instance.
 */
@NonetTest
@Scenario(
        name = "client-restart",
        summary = "A service's only task outlasts a restart of its client's Nomad agent.",
        typicalSeconds = 15)
record ClientRestartScenario(RunningCluster cluster, Story story) implements ClusterStory {

    /** Long enough for an agent that does not find its tasks to stop or replace them. */
    private static final Duration STABLE_TIME = Duration.ofSeconds(5);

    @Test
    @DisplayName("a task and its service outlast a restart of their Nomad agent")
    void aTaskAndItsServiceOutlastARestartOfTheirAgent() {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.runWithCount("web", 1);
            Set<String> allocations = web.runningIds();
            NodeSpec client = cluster.topology().node(web.running().get(0).nodeName());
            List<MachineProcess> processes = processes(client);
            premise(
                    "the task runs as one process on " + client.name(),
                    () -> assertThat(processes).hasSize(1));
            List<String> instances = instances(web);
            premise("Consul lists one instance", () -> assertThat(instances).hasSize(1));
            try (var traffic = workload.askFor(web.id())) {
                restartAgent(client, traffic);
                check(
                        "the same allocation and the same process keep running",
                        Safety.within(await("same task", SOON).during(STABLE_TIME), () -> {
                            assertThat(web.runningIds()).as("allocations").isEqualTo(allocations);
                            assertThat(processes(client)).as("processes").isEqualTo(processes);
                        }));
                check(
                        "Consul lists exactly one instance, the same as before",
                        () -> assertThat(instances(web)).isEqualTo(instances));
                check("the instance passes its checks", () -> assertThat(web).hasHealthyAllocations(1));
                workload.enoughAnswers("at the end", traffic, now());
                workload.noneFailed(traffic);
            }
        }
    }

    private void restartAgent(NodeSpec client, ServiceTraffic traffic) {
        // If a heartbeat is due just when the agent stops, Nomad's leader replaces its tasks after this time.
        Duration grace = cluster.systems().nomad().timers().heartbeatGrace();
        Bound bound = new Bound(grace.toMillis() / 1e3, "s", "heartbeat_grace " + AgentTimers.seconds(grace) + " s");
        ProcessFault fault = new ProcessFault(client.name(), Service.NOMAD, Action.RESTART);
        try (var restart = inject("restart the Nomad agent of " + client.name(), fault)) {
            long down = now();
            premise("the agent runs as a new process", restart::awaitEffect);
            long up = now();
            measure("time-without-agent", Duration.ofNanos(up - restart.orderedAt()), bound);
            premise(
                    "clients sent requests while there was no agent",
                    () -> assertThat(traffic.requests())
                            .anyMatch(request -> request.startNanos() > down && request.startNanos() < up));
        }
    }

    /** The web server's main processes on this client, without workers, whether or not Nomad knows them. */
    private List<MachineProcess> processes(NodeSpec client) {
        return MachineProcess.matching(cluster.machines().of(client), "nginx: master");
    }

    /** Ids of all instances in Consul, healthy or not. */
    private List<String> instances(RunningJob job) {
        return cluster.consul().health().service(job.id()).stream()
                .map(ServiceInstance::service)
                .map(ServiceInstance.Service::id)
                .toList();
    }
}
