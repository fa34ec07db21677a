package io.nonet.scenarios.nomad;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.ApiException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Jobs;
import io.nonet.cluster.Cluster;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.BatchWork;
import io.nonet.scenarios.internal.Safety;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Batch jobs of every type without faults: each unit of work runs exactly once, or as often as the job file says. Units are counted by the
 * marks that they write to Consul, not by Nomad's reports.
 */
@NonetTest
@Needs(clients = 3, shippedJobs = true, consul = true)
@Scenario(name = "batch", summary = "Every kind of batch job runs as often as its job file says.", typicalSeconds = 50)
record BatchScenario(Cluster cluster, Story story) implements BatchWork {
    /** Long enough to see a run too many: twice the interval of the periodic job. */
    private static final Duration STABLE_TIME = Duration.ofSeconds(4);
    /** Adds two times the {@code delay} of 5 s before the job is tried on another client, and 3 s for each of nine containers. */
    private static final Duration ALL_ATTEMPTS_TIMEOUT = KNOWN.plusSeconds(2 * 5 + 9 * 3);
    /** Runs of the periodic job: each takes 3 s, and the next one starts with an even second. */
    private static final int RUNS = 3;

    @Test
    @DisplayName("a batch job does each unit of work once")
    void eachUnitOfABatchJobRunsOnce() {
        RunningJob batch = run(shipped("batch"));
        awaitEnded(batch.id(), KNOWN);
        checkEachRanOnce(UNITS);
    }

    @Test
    @DisplayName("a sysbatch job runs once on each client")
    void aSysbatchJobRunsOnceOnEachClient() {
        RunningJob sysbatch = run(shipped("sysbatch"));
        awaitEnded(sysbatch.id(), KNOWN);
        List<String> clients = names(clients());
        checkEachRanOnce(clients);
        check(
                "each client ran its own task",
                () -> assertThat(clients)
                        .allSatisfy(client -> assertThat(marks().values(client)).containsOnly(client)));
    }

    @Test
    @DisplayName("a parameterized job runs once per dispatch and gets its payload")
    void aParameterizedJobRunsOnceForEachDispatchAndSeesWhatItWasSent() {
        RunningJob job = run(shipped("parameterized"));
        Jobs jobs = cluster.nomad().jobs();
        Map<String, String> sent =
                Map.of("bread", "two loaves", "milk", "a litre of milk", "salt", "ünicode & \"quotes\"");
        List<String> dispatched = step(
                "dispatch the job three times",
                () -> sent.entrySet().stream()
                        .map(unit -> dispatch(job, unit.getKey(), unit.getValue()))
                        .toList());
        dispatched.forEach(id -> awaitEnded(id, KNOWN));
        checkEachRanOnce(sent.keySet());
        sent.forEach((unit, payload) -> check(
                "the task for " + unit + " got its payload",
                () -> assertThat(marks().values(unit)).containsOnly(payload)));
        check(
                "Nomad refuses a dispatch without the required meta",
                () -> assertThatThrownBy(() -> jobs.dispatch(job.id(), new byte[] {1}, Map.of()))
                        .isInstanceOf(ApiException.class)
                        .hasMessageContaining("required meta keys: [unit]"));
        check(
                "Nomad refuses a dispatch without a payload",
                () -> assertThatThrownBy(() -> jobs.dispatch(job.id(), new byte[0], Map.of("unit", "nothing")))
                        .isInstanceOf(ApiException.class)
                        .hasMessageContaining("Payload is not provided but required"));
    }

    @Test
    @DisplayName("the runs of a periodic job do not overlap")
    void aPeriodicJobDoesNotOverlapItself() {
        RunningJob periodic = run(shipped("periodic"));
        step(
                "wait until " + RUNS + " runs of the periodic job are done",
                await("runs of the periodic job", SOON.multipliedBy(2)),
                () -> assertThat(marks().timesDone(Set.of())).hasSizeGreaterThanOrEqualTo(RUNS));
        Set<String> children = stopAndAwaitRuns(periodic, KNOWN).stream()
                .map(BatchWork::unitOfRun)
                .collect(toSet());
        check(
                "no two runs overlapped",
                () -> assertThat(marks().maxConcurrent()).isEqualTo(1));
        checkEachRanOnce(children);
        check(
                "no run started after the job was stopped",
                Safety.within(
                        await("runs of the periodic job", SOON).during(STABLE_TIME),
                        () -> assertThat(children(periodic.id())).hasSize(children.size())));
    }

    @Test
    @DisplayName("a task that fails twice is retried until it succeeds")
    void aTaskThatFailsTwiceIsRetriedUntilItSucceeds() {
        RunningJob retried = run(shipped("retries"));
        awaitEnded(retried.id(), KNOWN);
        check(
                "the task ran three times",
                () -> assertThat(marks().timesBegun(Set.of())).isEqualTo(Map.of("retried", 3)));
        check(
                "one attempt succeeded",
                () -> assertThat(marks().timesDone(Set.of())).isEqualTo(Map.of("retried", 1)));
        check(
                "all attempts ran in one allocation",
                () -> assertThat(retried.allocations())
                        .extracting(Allocation::clientStatus)
                        .containsExactly("complete"));
    }

    @Test
    @DisplayName("a task that always fails is given up after its last attempt")
    void aTaskThatAlwaysFailsIsGivenUpAfterAllItsAttempts() {
        RunningJob retried = run(shipped("retries").withMeta("succeeds", "never"));
        step(
                "wait until three allocations have failed",
                await("three failed allocations", ALL_ATTEMPTS_TIMEOUT),
                () -> assertThat(retried.allocations())
                        .extracting(Allocation::clientStatus)
                        .containsExactly("failed", "failed", "failed"));
        check(
                "each allocation failed on another client",
                () -> assertThat(retried.allocations())
                        .extracting(Allocation::nodeName)
                        .doesNotHaveDuplicates());
        awaitEnded(retried.id(), KNOWN);
        check(
                "each allocation ran the task three times, then Nomad gave up",
                Safety.within(
                        await("attempts", SOON).during(STABLE_TIME),
                        () -> assertThat(marks().timesBegun(Set.of())).isEqualTo(Map.of("retried", 9))));
        check(
                "no attempt succeeded",
                () -> assertThat(marks().timesDone(Set.of("retried"))).isEqualTo(Map.of("retried", 0)));
    }
}
