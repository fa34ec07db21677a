package io.nonet.scenarios.consul;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.KeyValue;
import io.nonet.client.consul.KeyValues;
import io.nonet.client.consul.SessionSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** One session at a time holds a lock on a key, and the end of the session releases it. */
@NonetTest
@Scenario(
        name = "consul-locks",
        summary = "One session at a time holds a lock; the end of a session frees it.",
        typicalSeconds = 10)
record ConsulLocksScenario(Cluster cluster, Story story) implements ClusterStory {
    private static final String LOCK = "locks/sorter";
    private static final int TURNS = 10;
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final Duration LOCK_DELAY = Duration.ofSeconds(3);
    /** A busy machine runs all nodes on two cores, and this takes a few calls. */
    private static final Bound REACQUIRED = new Bound(3 + 2, "s", "lock delay 3 s + 2 s for a busy machine");

    @Test
    @DisplayName("only one session at a time holds a lock")
    void oneAtATimeHoldsALock() {
        AtomicInteger holders = new AtomicInteger();
        AtomicInteger mostHolders = new AtomicInteger();
        AtomicInteger refused = new AtomicInteger();
        List<Contender> contenders = clients().stream()
                .map(node -> contender(node, SessionSpec.named("contender")))
                .toList();
        List<Runnable> work = contenders.stream()
                .<Runnable>map(contender -> () -> {
                    if (!contender.acquire()) {
                        refused.incrementAndGet();
                        return;
                    }
                    mostHolders.accumulateAndGet(holders.incrementAndGet(), Math::max);
                    // This call gives another client time to take the lock by mistake.
                    contender.requireHeld();
                    holders.decrementAndGet();
                    contender.release();
                })
                .toList();
        try (var working = RepeatedWork.start(PAUSE, work)) {
            step(
                    "let clients on three nodes take one lock " + TURNS + " times each",
                    () -> await("each contender's turns", SOON.multipliedBy(2)).until(() -> {
                        working.requireGoing();
                        return contenders.stream().allMatch(contender -> contender.turns.get() >= TURNS);
                    }));
            step("stop the clients", working::close);
        }
        premise(
                "some attempts to take the lock were refused",
                () -> assertThat(refused.get()).isPositive());
        check(
                "no two clients held the lock at once",
                () -> assertThat(mostHolders.get()).isEqualTo(1));
        check(
                "the LockIndex counts each time that the lock was taken",
                () -> assertThat(entry(LOCK).lockIndex())
                        .isEqualTo(contenders.stream()
                                .mapToInt(contender -> contender.turns.get())
                                .sum()));
    }

    @Test
    @DisplayName("a lock stays closed for the lock delay after its session ends")
    void aLockStaysClosedForAWhileAfterItsHoldersSessionEnds() {
        Contender first = contender(clients().get(0), SessionSpec.named("first").withLockDelay(LOCK_DELAY));
        Contender second = contender(clients().get(1), SessionSpec.named("second"));
        check(
                "the first client gets the lock",
                () -> assertThat(first.acquire()).isTrue());
        check(
                "the second client does not get it",
                () -> assertThat(second.acquire()).isFalse());

        long ended = now();
        step(
                "end the session of the first client",
                () -> cluster.consul().sessions().destroy(first.session()));
        check(
                "no session holds the lock",
                () -> assertThat(entry(LOCK).session()).isEmpty());
        step(
                "wait until the second client gets the lock",
                () -> await("the lock", LOCK_DELAY.plus(SOON)).until(second::acquire));
        Duration delay = since(ended);
        check(
                "the second client had to wait for the lock delay",
                () -> assertThat(delay).isGreaterThanOrEqualTo(LOCK_DELAY));
        measure("lock-delay", delay, REACQUIRED);

        step("release the lock", second::release);
        Contender third = contender(clients().get(2), SessionSpec.named("third"));
        check(
                "a third client gets the lock at once",
                () -> assertThat(third.acquire()).isTrue());
    }

    @Test
    @DisplayName("the end of a session releases or deletes its keys")
    void aSessionsEndReleasesItsKeysOrDeletesThem() {
        KeyValues kv = cluster.consul(clients().get(0)).kv();
        String releasing = session(clients().get(0), SessionSpec.named("releases"));
        String deleting = session(clients().get(1), SessionSpec.named("deletes").deletingKeys());
        step("lock one key with each of two sessions", () -> {
            assertThat(kv.acquire("held/to-release", "work", releasing)).isTrue();
            assertThat(kv.acquire("held/to-delete", "work", deleting)).isTrue();
        });
        step(
                "end both sessions",
                () -> List.of(releasing, deleting)
                        .forEach(id -> cluster.consul().sessions().destroy(id)));
        check("the released key keeps its value and has no holder", () -> {
            assertThat(entry("held/to-release").text()).isEqualTo("work");
            assertThat(entry("held/to-release").session()).isEmpty();
        });
        check(
                "the other key is deleted",
                () -> assertThat(kv.get("held/to-delete")).isEmpty());
        check(
                "an ended session cannot be renewed",
                () -> assertThat(cluster.consul().sessions().renew(releasing)).isEmpty());
    }

    private Contender contender(NodeSpec node, SessionSpec spec) {
        return new Contender(cluster.consul(node).kv(), node, session(node, spec), new AtomicInteger());
    }

    private String session(NodeSpec node, SessionSpec spec) {
        return cluster.consul(node).sessions().create(spec);
    }

    private KeyValue entry(String key) {
        return cluster.consul().kv().get(key).orElseThrow();
    }

    /** A client that takes the lock through the agent of its node. */
    private record Contender(KeyValues kv, NodeSpec node, String session, AtomicInteger turns) {
        boolean acquire() {
            boolean acquired = kv.acquire(LOCK, node.name(), session);
            if (acquired) {
                turns.incrementAndGet();
            }
            return acquired;
        }

        void requireHeld() {
            KeyValue entry = kv.get(LOCK).orElseThrow();
            assertThat(entry.session()).as("who holds the lock").isEqualTo(session);
            assertThat(entry.text()).as("what the holder wrote").isEqualTo(node.name());
        }

        void release() {
            assertThat(kv.release(LOCK, node.name(), session)).isTrue();
        }
    }
}
