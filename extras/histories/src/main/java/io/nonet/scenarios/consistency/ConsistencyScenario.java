package io.nonet.scenarios.consistency;

import static io.nonet.scenarios.consistency.Promise.label;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Fault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.client.consul.Consistency;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.TimingError;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Model;
import io.nonet.histories.internal.judge.Budget;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.histories.internal.judge.Judges;
import io.nonet.histories.internal.judge.Ruling;
import io.nonet.histories.internal.workload.RunningWorkload;
import io.nonet.histories.internal.workload.Workload;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.junit.internal.VacuousScenarioError;
import io.nonet.scenarios.consistency.Promise.Guarantee;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Clients read, write and compare-and-set keys in every consistency mode, each through its own agent, during a fault of the servers. Then
 * the scenario judges their history by what Consul promises, see {@link Promise}.
 *
 * <p>In mode {@code stale}, an isolated follower must return old values. This proves that the judge would find them in the other modes, too.
 */
@NonetTest
@Scenario(
        name = "consistency",
        summary = "Reads and writes under faults are as consistent as Consul promises.",
        typicalSeconds = 190)
record ConsistencyScenario(RunningCluster cluster, Story story, Random random) implements ClusterStory {
    /** This many calls must succeed in each mode before, during and after the fault, since fewer would prove nothing. */
    private static final long ENOUGH_CALLS = 20;
    /** Longer than an election, and longer than the lease of an old leader, at a Raft multiplier of 1. */
    private static final Duration FAULT_TIME = Duration.ofSeconds(8);

    private static final Duration WAIT_LIMIT = Duration.ofSeconds(40);
    private static final Duration READY_AGAIN = Duration.ofMinutes(3);
    private static final Duration JUDGE_TIME = Duration.ofSeconds(30);
    private static final long JUDGE_MEMORY = 256L << 20;

    @ParameterizedTest(name = "{displayName}: {0}")
    @DisplayName("Consul keeps its consistency promises")
    @EnumSource
    void consulKeepsItsPromises(ServerFault disturbance) {
        RaftSteps raft = RaftSteps.consul(cluster, story);
        NodeSpec leader = raft.leader();
        List<String> followers = names(without(leader, cluster.topology().consulServers()));
        RunningWorkload workload =
                new RunningWorkload(Workload.REGISTER, cluster, cluster.machines(), cluster.systems(), random);
        try (workload) {
            awaitCalls(workload, "before the fault", 0);
            disturbance
                    .fault(cluster.topology(), leader.name(), followers)
                    .ifPresentOrElse(
                            fault -> injectAndHeal("cause the fault: " + disturbance, fault, workload),
                            () -> restartAll(raft, workload));
            step(
                    "wait until the cluster is ready",
                    () -> cluster.readiness().check().heal(READY_AGAIN));
            awaitCalls(workload, "after the fault", now());
        } catch (RuntimeException | AssertionError late) {
            // The calls so far may have shown something worse.
            if (!Thread.currentThread().isInterrupted()) {
                Stream.of(Consistency.values())
                        .filter(mode -> isBroken(new Promise(mode, disturbance), workload))
                        .forEach(mode -> judge(
                                new Promise(mode, disturbance),
                                workload.history().only(keys(workload, mode))));
            }
            throw late;
        }
        History history = workload.history();
        measure("longest time without an acknowledged write", longestWriteGap(history), "s");
        Optional<VacuousScenarioError> undecided = Optional.empty();
        for (Consistency mode : Consistency.values()) {
            try {
                judge(new Promise(mode, disturbance), history.only(keys(workload, mode)));
            } catch (VacuousScenarioError e) {
                // The next mode may have a violation.
                undecided = Optional.of(e);
            }
        }
        if (undecided.isPresent()) {
            throw undecided.get();
        }
    }

    private boolean isBroken(Promise promise, RunningWorkload workload) {
        History calls = workload.history().only(keys(workload, promise.mode()));
        return judge(promise.guarantee() == Guarantee.LINEARIZABLE ? calls : calls.relaxed())
                        .ruling()
                == Ruling.VIOLATION;
    }

    private void injectAndHeal(String description, Fault fault, RunningWorkload workload) {
        Duration time =
                FAULT_TIME.multipliedBy(cluster.systems().consul().timers().raftMultiplier());
        try (var injection = inject(description, fault)) {
            premise("the fault took effect", injection::awaitEffect);
            long effectiveSince = now();
            step(
                    "keep the fault for " + time.toSeconds() + " s",
                    () -> await("the end of the fault", time.plus(WAIT_LIMIT))
                            .until(() -> now() - effectiveSince > time.toNanos()));
            awaitCalls(workload, "during the fault", effectiveSince);
            step("heal the fault", injection::heal);
            step("wait until the fault is gone", injection::awaitHealed);
        }
    }

    private void restartAll(RaftSteps raft, RunningWorkload workload) {
        long start = now();
        raft.leaderLast((server, leader) -> restart(raft, server, leader));
        long end = now();
        // These calls cannot be awaited: the restarts are over.
        for (Consistency mode : Consistency.values()) {
            premise(
                    "at least " + ENOUGH_CALLS + " calls in mode " + label(mode) + " succeeded during the restarts",
                    () -> assertThat(workload.acknowledgedBetween(keys(workload, mode), start, end))
                            .isGreaterThanOrEqualTo(ENOUGH_CALLS));
        }
    }

    private void awaitCalls(RunningWorkload workload, String when, long since) {
        for (Consistency mode : Consistency.values()) {
            story.enoughSince(
                    since,
                    "at least " + ENOUGH_CALLS + " calls in mode " + label(mode) + " succeeded " + when,
                    () -> await(
                                    ENOUGH_CALLS + " successful calls",
                                    WAIT_LIMIT.plus(
                                            cluster.systems().consul().timers().slack()))
                            .untilAsserted(() -> assertThat(workload.acknowledgedSince(keys(workload, mode), since))
                                    .isGreaterThanOrEqualTo(ENOUGH_CALLS)));
        }
    }

    private void judge(Promise promise, History history) {
        String mode = label(promise.mode());
        Judgement strict = judge(history);
        Judgement relaxed = judge(history.relaxed());
        measure(mode + ": operations", history.operations().size(), "operations");
        measure(mode + ": reads of old values", relaxed.figures().getOrDefault("that were old", 0L), "reads");
        measure(mode + ": oldest read", relaxed.figures().getOrDefault("oldest, ns", 0L) / 1e6, "ms");
        Judgement judged = promise.guarantee() == Guarantee.LINEARIZABLE ? strict : relaxed;
        String name = mode + ", " + promise.disturbance() + ": " + label(promise.guarantee());
        cluster.timeline().record(judged.observation(name, history));
        cluster.timeline().record(promise.observation(judged, relaxed));
        premise(
                "the history of mode " + mode + " can be judged",
                () -> assertThat(judged.ruling()).as(judged.reason()).isNotEqualTo(Ruling.UNKNOWN));
        check(
                name + "; allowed: " + promise.allowed() + " ("
                        + promise.sources().get(0) + ")",
                () -> assertThat(judged.windows())
                        .as("operations that break this promise")
                        .isEmpty());
        if (promise.mode() == Consistency.STALE && promise.disturbance() == ServerFault.FOLLOWER_ISOLATED) {
            // Without a fault a follower is only milliseconds behind.
            check(
                    "the isolated follower returned old values",
                    TimingError.unless(() -> assertThat(relaxed.figures())
                            .hasEntrySatisfying(
                                    "oldest, ns",
                                    oldest -> assertThat(oldest)
                                            .isGreaterThan(
                                                    FAULT_TIME.dividedBy(2).toNanos()))));
        }
    }

    private Judgement judge(History history) {
        return Judges.of(Model.REGISTER, Duration.ZERO)
                .judge(history, new Budget(cluster.timeline()::nanos, JUDGE_TIME, JUDGE_MEMORY));
    }

    private static String keys(RunningWorkload workload, Consistency mode) {
        return workload.prefix() + label(mode) + "-";
    }

    /** The longest time between two acknowledged writes or compare-and-sets, in seconds; 0 if there are fewer than two. */
    private static double longestWriteGap(History history) {
        long[] answers = history.operations().stream()
                .filter(operation -> operation.ok() && Set.of("write", "cas").contains(operation.function()))
                .mapToLong(operation -> operation.completedAt().orElse(0))
                .sorted()
                .toArray();
        return IntStream.range(1, answers.length)
                        .mapToLong(i -> answers[i] - answers[i - 1])
                        .max()
                        .orElse(0)
                / 1e9;
    }

    private void restart(RaftSteps raft, NodeSpec server, NodeSpec leader) {
        long leaderIndex = raft.system().raft(leader).appliedIndex();
        ProcessFault fault = new ProcessFault(server.name(), Service.CONSUL, Action.RESTART);
        try (var restart = inject("restart the Consul agent of " + server.name(), fault)) {
            premise("the agent runs as a new process", restart::awaitEffect);
        }
        raft.awaitCaughtUp(server, leaderIndex);
        step(
                "wait until all servers are healthy",
                () -> cluster.readiness().check().heal(READY_AGAIN));
    }
}
