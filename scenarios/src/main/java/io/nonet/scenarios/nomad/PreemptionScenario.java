package io.nonet.scenarios.nomad;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.Nodes;
import io.nonet.client.nomad.NomadOperator;
import io.nonet.client.nomad.SchedulerConfiguration;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * A job that finds no memory evicts allocations of lower priority, but no more than it needs. They run again once there is memory.
 *
 * <p>System jobs can do so by default, services only if the scheduler's configuration allows it. The evicted job's priority must be lower
 * by at least ten ({@code filterAndGroupPreemptibleAllocs} in {@code scheduler/preemption.go} of Nomad 1.4.3).
 */
@NonetTest
@Scenario(
        name = "preemption",
        summary = "A high-priority job evicts lower ones, which run again after it.",
        typicalSeconds = 30)
record PreemptionScenario(RunningCluster cluster, Story story) implements ClusterStory {
    /** The priority of {@code can-wait} plus ten. */
    private static final int LOWEST_THAT_EVICTS = 30;
    /** The number of {@code can-wait} allocations that fill a client's memory. */
    private static final int PER_CLIENT = 2;

    @Test
    @DisplayName("a system job evicts only as many allocations as it needs")
    void aSystemJobEvictsAsFewAsItNeedsAndTheyComeBack() {
        RunningJob work = fillClients();
        Set<String> others = new HashSet<>(work.runningIds());
        JobSpec spec = withShareOfMemory("must-run");
        int clients = clients().size();
        JobPlan plan = cluster.nomad().jobs().plan(spec);
        check(
                "a plan reports how many allocations the system job will evict",
                () -> assertThat(plan.updates("agents").preemptions()).isEqualTo(clients));

        RunningJob system = step("run the system job", () -> RunningJob.run(cluster, spec));
        check(
                "the system job runs on each client",
                await("one on each client", SOON),
                () -> assertThat(system.running())
                        .extracting(Allocation::nodeName)
                        .containsExactlyInAnyOrderElementsOf(names(clients())));
        check("one allocation per client is evicted and waits for memory", () -> awaitEvicted(work, clients));
        List<Allocation> evicted = evicted(work);
        check(
                "each was evicted by the system job on its client",
                () -> assertThat(evictorByClient(evicted))
                        .isEqualTo(system.running().stream().collect(toMap(Allocation::nodeName, Allocation::id))));
        evicted.forEach(this::checkEvictedGracefully);
        evicted.forEach(allocation -> others.remove(allocation.id()));
        check(
                "all other allocations keep running",
                () -> assertThat(work.runningIds()).isEqualTo(others));

        step("stop the system job", () -> cluster.nomad().jobs().stop(system.id(), false));
        check("the evicted allocations run again", () -> awaitAllPlaced(work));
    }

    @Test
    @DisplayName("a service evicts only if allowed, and only priorities lower by ten")
    void aServiceEvictsOnlyWhenItMayAndOnlyWhatIsTenLower() {
        NomadOperator operator = cluster.nomad().operator();
        SchedulerConfiguration initially = operator.schedulerConfiguration();
        premise(
                "services may not evict others, which is the default",
                () -> assertThat(initially).isEqualTo(SchedulerConfiguration.DEFAULT));
        try (var workload = WorkloadSteps.begin(cluster, cluster.machines(), story)) {
            RunningJob work = fillClients();
            JobSpec web = withShareOfMemory("web").withCount(1);
            checkStaysBlocked(work, withPriority(web, LOWEST_THAT_EVICTS));
            step(
                    "allow services to evict others",
                    () -> operator.setSchedulerConfiguration(
                            initially.with(initially.preemptionConfig().withServices(true))));
            try {
                premise(
                        "services may evict others",
                        () -> assertThat(operator.schedulerConfiguration()
                                        .preemptionConfig()
                                        .serviceSchedulerEnabled())
                                .isTrue());
                checkStaysBlocked(work, withPriority(web, LOWEST_THAT_EVICTS - 1));
                RunningJob service = step(
                        "run the service with a priority that is higher by ten",
                        () -> RunningJob.run(cluster, withPriority(web, LOWEST_THAT_EVICTS)));
                check("the service is healthy", () -> workload.awaitHealthy(service, 1));
                check("one allocation is evicted and waits for memory", () -> awaitEvicted(work, 1));
                Allocation room = service.running().get(0);
                check(
                        "the service evicted it, on its own client",
                        () -> assertThat(evictorByClient(evicted(work)))
                                .containsExactly(Map.entry(room.nodeName(), room.id())));
                checkEvictedGracefully(evicted(work).get(0));
            } finally {
                operator.setSchedulerConfiguration(initially);
            }
            step("stop the service", () -> cluster.nomad().jobs().stop(web.id(), false));
            check("the evicted allocations run again", () -> awaitAllPlaced(work));
        }
    }

    private static Map<String, String> evictorByClient(List<Allocation> evicted) {
        return evicted.stream().collect(toMap(Allocation::nodeName, Allocation::preemptedByAllocation));
    }

    /** Checks that an evicted task shut down gracefully before its successor started. */
    private void checkEvictedGracefully(Allocation evicted) {
        Task old = onlyTask(evicted.id());
        Task successor = onlyTask(evicted.preemptedByAllocation());
        check("the evicted task on " + evicted.nodeName() + " shut down gracefully", () -> {
            assertThat(old.events()).contains("Killing");
            assertThat(old.output()).containsExactly("at work", "saved");
            assertThat(old.exitedGracefully()).isTrue();
        });
        check(
                "its memory was used only after that",
                () -> assertThat(requireNonNull(successor.state().startedAt()))
                        .isAfter(requireNonNull(old.state().finishedAt())));
    }

    private Task onlyTask(String allocation) {
        List<Task> tasks = Task.of(cluster.nomad(), allocation);
        assertThat(tasks).hasSize(1);
        return tasks.get(0);
    }

    /** Submits a service, and checks that it finds no memory and evicts nothing. */
    private void checkStaysBlocked(RunningJob work, JobSpec service) {
        String evaluation = step(
                "run a service of priority " + service.json().path("Priority").asInt(),
                () -> cluster.nomad().jobs().run(service).evaluationId());
        check("the service finds no memory and waits", await("the evaluation of the service", SOON), () -> {
            Evaluation result = cluster.nomad().evaluations().read(evaluation).orElseThrow();
            assertThat(result.status()).isEqualTo("complete");
            assertThat(result.blockedEval()).isNotEmpty();
            assertThat(result.failedGroups())
                    .hasEntrySatisfying(
                            "web",
                            failure -> assertThat(failure.dimensionExhausted()).containsOnlyKeys("memory"));
        });
        check("the service evicts nothing", () -> assertThat(evicted(work)).isEmpty());
    }

    private static JobSpec withPriority(JobSpec spec, int priority) {
        return spec.with(job -> job.put("Priority", priority));
    }

    /** Runs two allocations of {@code can-wait} on each client, so that no client has memory for a third. */
    private RunningJob fillClients() {
        long share = share();
        RunningJob work = step(
                "fill the memory of each client with low-priority work",
                () -> RunningJob.run(
                        cluster,
                        withShareOfMemory("can-wait")
                                .withCount(PER_CLIENT * clients().size())));
        premise("two low-priority allocations run on each client", () -> awaitAllPlaced(work));
        premise(
                "no client has memory for a third one",
                () -> assertThat(memory())
                        .allSatisfy((client, megabytes) -> assertThat(megabytes - PER_CLIENT * share)
                                .as("free MiB on " + client)
                                .isLessThan(share)));
        return work;
    }

    /** In MiB: two fifths of the smallest client's memory, so two allocations fit, and a third does not. */
    private long share() {
        return Collections.min(memory().values()) * 2 / 5;
    }

    private Map<String, Long> memory() {
        Nodes nodes = cluster.nomad().nodes();
        return nodes.current().stream()
                .collect(toMap(
                        NodeStub::name,
                        node -> nodes.read(node.id()).orElseThrow().memoryForTasks()));
    }

    /** One of the jobs in this artifact; each allocation needs a share of memory. */
    private JobSpec withShareOfMemory(String job) {
        long share = share();
        return shipped(job).with(json -> {
            for (JsonNode group : json.path("TaskGroups")) {
                group.withObject("/Tasks/0/Resources").put("MemoryMB", share);
            }
        });
    }

    private static List<Allocation> evicted(RunningJob work) {
        return work.allocations().stream()
                .filter(allocation -> allocation.desiredStatus().equals("evict"))
                .toList();
    }

    private void awaitEvicted(RunningJob work, int evicted) {
        await("the end of the evicted allocations", SOON)
                .untilAsserted(() -> assertThat(evicted(work)).hasSize(evicted).allMatch(Allocation::isEnded));
        await("a blocked evaluation of " + work.id(), SOON).untilAsserted(() -> {
            assertThat(work.running()).hasSize(PER_CLIENT * clients().size() - evicted);
            assertThat(cluster.nomad().jobs().history(work.id()).evaluations())
                    .filteredOn(evaluation -> evaluation.status().equals("blocked"))
                    .singleElement()
                    .satisfies(
                            evaluation -> assertThat(evaluation.failedGroups().values())
                                    .singleElement()
                                    .satisfies(failure -> assertThat(failure.dimensionExhausted())
                                            .containsOnlyKeys("memory")));
        });
    }

    private void awaitAllPlaced(RunningJob work) {
        await("two of " + work.id() + " on each client", SOON).untilAsserted(() -> {
            Map<String, Long> byClient = work.running().stream().collect(groupingBy(Allocation::nodeName, counting()));
            assertThat(byClient)
                    .hasSize(clients().size())
                    .allSatisfy((client, count) -> assertThat(count).isEqualTo(PER_CLIENT));
        });
    }
}
