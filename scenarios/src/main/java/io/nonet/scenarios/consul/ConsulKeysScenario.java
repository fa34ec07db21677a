package io.nonet.scenarios.consul;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.Answer;
import io.nonet.client.consul.BlockingQuery;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.consul.KeyValues;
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
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Clients that share keys do not overwrite each other's changes, and do not miss any. */
@NonetTest
@Scenario(
        name = "consul-keys",
        summary = "Compare-and-set, recursive deletes and blocking queries work on keys.",
        typicalSeconds = 10)
record ConsulKeysScenario(Cluster cluster, Story story) implements ClusterStory {
    private static final int INCREMENTS = 50;
    private static final int CHANGES = 10;
    private static final String LAST_VALUE = Integer.toString(CHANGES);
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final Duration WAIT = Duration.ofSeconds(3);
    /** Consul adds a random time, up to a sixteenth, so that clients do not all ask again at once ({@code blockingQuery}). */
    private static final Bound WAIT_BOUND =
            new Bound(3 * 17 / 16.0 + 2, "s", "17/16 × wait 3 s + 2 s for a busy machine");

    @Test
    @DisplayName("compare-and-set loses no concurrent increment")
    void noIncrementOfACounterIsLost() {
        String key = "counter";
        AtomicInteger done = new AtomicInteger();
        AtomicInteger refused = new AtomicInteger();
        cluster.consul().kv().put(key, "0");
        List<Runnable> counters = cluster.topology().nodes().stream()
                .map(node -> cluster.consul(node).kv())
                .<Runnable>map(kv -> () -> (increment(kv, key) ? done : refused).incrementAndGet())
                .toList();
        try (var counting = RepeatedWork.start(PAUSE, counters)) {
            step(
                    "increment one key from all nodes with compare-and-set",
                    () -> await("increments", SOON).until(() -> done.get() >= INCREMENTS));
            step("stop the increments", counting::close);
        }
        measure("increments", done.get(), "writes");
        premise("some increments conflicted", () -> assertThat(refused.get()).isPositive());
        check(
                "the key counts every acknowledged increment",
                () -> assertThat(cluster.consul().kv().get(key).orElseThrow().text())
                        .isEqualTo(done.toString()));
    }

    private static boolean increment(KeyValues kv, String key) {
        KeyValue read = kv.get(key).orElseThrow();
        return kv.compareAndSet(key, Integer.toString(Integer.parseInt(read.text()) + 1), read.modifyIndex());
    }

    @Test
    @DisplayName("a recursive delete removes one tree of keys and nothing else")
    void aTreeIsDeletedAndNothingBesideIt() {
        KeyValues kv = cluster.consul().kv();
        step(
                "write a tree of keys, and keys with similar names",
                () -> List.of("orders/1", "orders/2/lines/1", "orders/2", "orders", "orders-archived/1", "customers/1")
                        .forEach(key -> kv.put(key, key)));
        step("delete the tree", () -> kv.deleteRecursively("orders/"));
        for (NodeSpec node : cluster.topology().nodes()) {
            check(
                    node.name() + " lists all other keys",
                    () -> assertThat(cluster.consul(node).kv().keys(""))
                            .contains("customers/1", "orders", "orders-archived/1")
                            .doesNotContain("orders/1", "orders/2", "orders/2/lines/1"));
        }
    }

    @Test
    @DisplayName("a blocking query returns when its key changes, and only then")
    void whoWaitsIsWokenByAChangeAndByNothingElse() {
        String key = "settings/colour";
        ConsulClient writer = cluster.consul();
        ConsulClient reader = cluster.consul(clients().get(0));
        writer.kv().put(key, "0");
        KeyWatch watch = new KeyWatch(reader.kv(), key);
        try (var waiting = RepeatedWork.start(PAUSE, List.of(watch))) {
            for (int i = 0; i < CHANGES; i++) {
                String value = Integer.toString(i);
                step(
                        "wait until the reader has value " + value,
                        () -> await("value " + value, SOON).until(() -> watch.hasSeen(value)));
                writer.kv().put(key, Integer.toString(i + 1));
            }
            step(
                    "wait until the reader has the last value",
                    () -> await("the last value", SOON).until(() -> watch.hasSeen(LAST_VALUE)));
            step("stop the reader", waiting::close);
        }
        check(
                "the index never went back",
                () -> assertThat(List.copyOf(watch.indexes)).isSorted());
        check(
                "each change had its own index",
                () -> assertThat(watch.indexes).doesNotHaveDuplicates().hasSize(CHANGES + 1));
        checkWaitsWithoutChange(reader, writer, key);
    }

    private void checkWaitsWithoutChange(ConsulClient reader, ConsulClient writer, String key) {
        BlockingQuery query =
                new BlockingQuery(reader.kv().get(key).orElseThrow().modifyIndex(), WAIT);
        try (var others = RepeatedWork.start(PAUSE, List.of(() -> writer.kv().put("settings/size", "large")))) {
            long asked = now();
            Answer<Optional<KeyValue>> answer = step(
                    "wait for a change of the key while another key changes",
                    () -> reader.kv().get(key, query));
            Duration waited = since(asked);
            check(
                    "changes of another key did not end the blocking query",
                    () -> assertThat(waited).isGreaterThanOrEqualTo(WAIT));
            measure("blocking-query-time", waited, WAIT_BOUND);
            check(
                    "the index did not change",
                    () -> assertThat(answer.metadata().index()).isEqualTo(query.index()));
            step("stop the other writes", others::close);
        }
    }

    /** Reads a key by blocking queries until it has its last value, and keeps all values and indexes. */
    private static final class KeyWatch implements Runnable {
        private final KeyValues kv;
        private final String key;
        private final ConcurrentLinkedQueue<Long> indexes = new ConcurrentLinkedQueue<>();
        private final ConcurrentLinkedQueue<String> values = new ConcurrentLinkedQueue<>();
        private BlockingQuery query = BlockingQuery.starting(Duration.ofMinutes(1));

        KeyWatch(KeyValues kv, String key) {
            this.kv = kv;
            this.key = key;
        }

        @Override
        public void run() {
            if (hasSeen(LAST_VALUE)) {
                // Another query would wait for a change that never comes.
                return;
            }
            Answer<Optional<KeyValue>> answer = kv.get(key, query);
            query = query.after(answer.metadata());
            indexes.add(answer.metadata().index());
            values.add(answer.value().orElseThrow().text());
        }

        boolean hasSeen(String value) {
            return values.contains(value);
        }
    }
}
