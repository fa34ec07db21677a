package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.MachineFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.discovery.AgentsView;
import io.nonet.jobs.internal.steps.MachineProcess;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.Replacement;
import io.nonet.scenarios.internal.Safety;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * A task is killed, a client loses power, or a Nomad agent is killed. The job must get its full count back in time, and no old task may be
 * left when the client or agent returns.
 */
@NonetTest
@Scenario(
        name = "keeping-the-count",
        summary = "Nomad restores a job's count after it loses a task, client or agent.",
        typicalSeconds = 65)
record KeepingTheCountScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final int COUNT = 3;
    private static final String MAY_FAIL = "clients use a lost instance until Consul reports it as failed";
    /** Long enough for an agent that does not find its tasks to stop or replace them. */
    private static final Duration STABLE_TIME = Duration.ofSeconds(5);

    /**
     * The job's {@code shutdown_delay} plus {@code kill_timeout}. A client that comes back may start its old tasks again, and stops them
     * when it learns that they are lost (nomad issue 17424).
     */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2 + 10);

    /**
     * How long a killed task takes to run again. {@code jitter} in {@code client/allocrunner/taskrunner/restarts/restarts.go} adds up to a
     * quarter of the restart delay. All nodes run on two cores, so starting a process and reporting it takes time.
     */
    private static final Bound RESTARTED =
            new Bound(1.25 + 5, "s", "restart delay 1 s and a quarter + 5 s for a busy machine");

    @Test
    @DisplayName("a killed task restarts on the same client")
    void aTaskThatDiesStartsAgainWhereItWas() {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run("web", COUNT);
            try (var traffic = workload.askFor("web")) {
                killTaskAndAwaitRestart(web);
                workload.enoughAnswers("at the end", traffic, now());
                workload.someMayHaveFailed(MAY_FAIL, traffic);
            }
        }
    }

    @Test
    @DisplayName("Nomad replaces the tasks of a client that loses power")
    void theTasksOfALostMachineAreReplacedAndItComesBackEmpty() {
        Replacement replacement = Replacement.expected(cluster, cluster.systems(), story);
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run("web", COUNT);
            premise(
                    "one allocation runs on " + victim().name(),
                    () -> assertThat(web.running())
                            .extracting(Allocation::nodeName)
                            .contains(victim().name()));
            try (var traffic = workload.askFor("web")) {
                powerOffAndAwaitReplacement(web, replacement);
                workload.enoughAnswers("at the end", traffic, now());
                workload.someMayHaveFailed(MAY_FAIL, traffic);
            }
            awaitReady();
            check(
                    "the job has its full count, and the client runs no old task",
                    Safety.within(
                            await("the full count", AgentsView.KNOWN_TO_SERVERS.plus(STOP_TIMEOUT))
                                    .during(STABLE_TIME),
                            () -> {
                                assertThat(web.running())
                                        .as("running allocations")
                                        .hasSize(COUNT);
                                assertThat(web.healthy())
                                        .as("healthy allocations")
                                        .hasSize(COUNT);
                                assertThat(processes())
                                        .as("old processes on %s", victim().name())
                                        .isEmpty();
                                assertThat(workload.servicesOn(victim()))
                                        .as("old services on %s", victim().name())
                                        .isEmpty();
                            }));
        }
    }

    @Test
    @DisplayName("tasks survive when their Nomad agent is killed")
    void theTasksOfAKilledAgentLiveOnAndAreFoundAgain() {
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob web = workload.run("web", COUNT);
            Set<String> before = web.runningIds();
            List<String> processes = processes();
            premise(
                    "the task's processes run on the client",
                    () -> assertThat(processes).isNotEmpty());
            try (var traffic = workload.askFor("web")) {
                String agent = cluster.machines().of(victim()).services().processId(Service.NOMAD);
                step(
                        "kill the Nomad agent of " + victim().name(),
                        () -> cluster.machines().of(victim()).services().kill(Service.NOMAD));
                step(
                        "wait until another agent runs in its place",
                        await("another agent", SOON),
                        () -> assertThat(cluster.machines()
                                        .of(victim())
                                        .services()
                                        .processId(Service.NOMAD))
                                .isNotEmpty()
                                .isNotEqualTo(agent));
                awaitReady();
                check(
                        "the same processes and allocations keep running",
                        Safety.within(await("same tasks", SOON).during(STABLE_TIME), () -> {
                            assertThat(processes()).isEqualTo(processes);
                            assertThat(web.runningIds()).isEqualTo(before);
                        }));
                workload.enoughAnswers("at the end", traffic, now());
                workload.noneFailed(traffic);
            }
            step(
                    "stop the task, to see that the new agent controls it",
                    () -> cluster.nomad()
                            .allocations()
                            .stop(web.runningOn(victim()).get(0).id()));
            check(
                    "the old processes ended, and the job has its full count",
                    await("a replacement", AgentsView.KNOWN_TO_SERVERS),
                    () -> {
                        assertThat(processes()).doesNotContainAnyElementsOf(processes);
                        assertThat(web.healthy()).hasSize(COUNT);
                    });
        }
    }

    private void killTaskAndAwaitRestart(RunningJob web) {
        Set<String> before = web.runningIds();
        List<String> killed = processes();
        premise(
                "the task's processes run on the client",
                () -> assertThat(killed).isNotEmpty());
        step(
                "kill the task's processes on " + victim().name(),
                () -> cluster.machines().of(victim()).exec(Duration.ofSeconds(5), List.of("pkill", "-KILL", "nginx")));
        long start = now();
        premise("the killed processes are gone", () -> assertThat(processes()).doesNotContainAnyElementsOf(killed));
        step("wait until the job has its full count again", await("all tasks running again", RESTARTED.twice()), () -> {
            assertThat(processes()).isNotEmpty().doesNotContainAnyElementsOf(killed);
            assertThat(web.running()).hasSize(COUNT);
        });
        measure("restart-time", since(start), RESTARTED);
        step(
                "wait until all allocations are healthy",
                await("all healthy", AgentsView.KNOWN_TO_SERVERS),
                () -> assertThat(web.healthy()).hasSize(COUNT));
        check(
                "Nomad restarted the task in the same allocation",
                () -> assertThat(web.runningIds()).isEqualTo(before));
    }

    private void powerOffAndAwaitReplacement(RunningJob web, Replacement replacement) {
        replacement.awaitHeartbeats(List.of(victim()));
        try (var powerCut = inject("power off " + victim().name(), new MachineFault(victim().name()))) {
            long down = now();
            premise("the client no longer answers", powerCut::awaitEffect);
            replacement.awaited(
                    "wait until the job has its full count on the other clients",
                    "replacement-time",
                    down,
                    () -> assertAllElsewhere(web.running()));
            step(
                    "wait until all allocations are healthy",
                    await("all healthy elsewhere", AgentsView.KNOWN_TO_SERVERS),
                    () -> assertAllElsewhere(web.healthy()));
            step("power on the client", powerCut::heal);
            step("wait until the client answers", powerCut::awaitHealed);
        }
    }

    private void assertAllElsewhere(List<Allocation> allocations) {
        assertThat(allocations).hasSize(COUNT).extracting(Allocation::nodeName).doesNotContain(victim().name());
    }

    /** Ids of the web server's processes on the victim, whether or not Nomad knows them. */
    private List<String> processes() {
        return MachineProcess.matching(cluster.machines().of(victim()), "^[^ ]*nginx").stream()
                .map(MachineProcess::id)
                .toList();
    }

    private NodeSpec victim() {
        return clients().get(0);
    }
}
