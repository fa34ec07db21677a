package io.nonet.histories.internal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.BlockingQuery;
import io.nonet.client.consul.Consistency;
import io.nonet.histories.internal.history.Histories;
import io.nonet.histories.internal.judge.Budget;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.histories.internal.judge.Ruling;
import io.nonet.histories.internal.workload.Registers.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Runs the clients of workloads on stores in memory: correct ones pass, and each fault of a store or a client is found. */
class WorkloadTest {
    private static final String PREFIX = "p/";
    private static final int ROUNDS = 1500;

    @Test
    void correctRegistersPass() {
        TestingStore store = new TestingStore();
        assertThat(registers(store).ruling()).isEqualTo(Ruling.OK);
    }

    @Test
    void anOldValueReadInTheModeConsistentIsAViolation() {
        TestingStore store = answeringWithOldValuesIn(Consistency.CONSISTENT);
        assertThat(registers(store).ruling()).isEqualTo(Ruling.VIOLATION);
    }

    @Test
    void anOldValueReadInTheModeDefaultIsNoViolation() {
        TestingStore store = answeringWithOldValuesIn(Consistency.DEFAULT);
        Judgement judged = registers(store);
        assertThat(judged.ruling()).isEqualTo(Ruling.OK);
        assertThat(judged.figures())
                .hasEntrySatisfying(
                        "default: that were old", old -> assertThat(old).isPositive());
    }

    @Test
    void holdersThatNoticeALostLockPass() {
        Judgement judged = locks(false);
        assertThat(judged.ruling()).as(judged.reason()).isEqualTo(Ruling.OK);
        assertThat(judged.figures())
                .hasEntrySatisfying(
                        "times that a lock was held", held -> assertThat(held).isGreaterThan(100));
    }

    @Test
    void aHolderThatIgnoresALostLockIsAViolation() {
        assertThat(locks(true).ruling()).isEqualTo(Ruling.VIOLATION);
    }

    @Test
    void correctSetsPass() {
        Judgement judged = sets(new TestingStore());
        assertThat(judged.ruling()).as(judged.reason()).isEqualTo(Ruling.OK);
        assertThat(judged.figures())
                .hasEntrySatisfying("acknowledged", added -> assertThat(added).isGreaterThan(300));
    }

    @Test
    void anAcknowledgedElementThatIsNotWrittenIsAViolation() {
        Judgement judged = sets(new TestingStore() {
            private int asked;

            @Override
            public boolean compareAndSet(String key, String value, long expected) {
                return ++asked % 50 == 0 || super.compareAndSet(key, value, expected);
            }
        });
        assertThat(judged.ruling()).isEqualTo(Ruling.VIOLATION);
        assertThat(judged.figures())
                .hasEntrySatisfying("lost", lost -> assertThat(lost).isPositive());
    }

    @Test
    void correctWatchesPass() {
        Judgement judged = watches(new TestingStore(), false);
        assertThat(judged.ruling()).as(judged.reason()).isEqualTo(Ruling.OK);
    }

    @Test
    void aWatchThatSkipsAnIndexIsAViolation() {
        Judgement judged = watches(
                new TestingStore() {
                    @Override
                    Entry await(String key, BlockingQuery query) {
                        // As if it had waited on one that was not there yet until the time was up.
                        Entry answer = super.await(key, query);
                        boolean skips = query.index() % 50 == 1;
                        return skips ? new Entry(answer.value(), query.index() - 1, answer.freshness()) : answer;
                    }
                },
                false);
        assertThat(judged.ruling()).isEqualTo(Ruling.VIOLATION);
    }

    @Test
    void aWatcherThatStopsEarlyIsAViolation() {
        Judgement judged = watches(new TestingStore(), true);
        assertThat(judged.ruling()).isEqualTo(Ruling.VIOLATION);
        assertThat(judged.windows().get(0).reason()).contains("never saw it");
    }

    private static Judgement registers(TestingStore store) {
        Map<String, Consistency> keys = Map.of(
                RegisterClient.prefix(PREFIX, Consistency.CONSISTENT) + "0", Consistency.CONSISTENT,
                RegisterClient.prefix(PREFIX, Consistency.DEFAULT) + "0", Consistency.DEFAULT,
                RegisterClient.prefix(PREFIX, Consistency.STALE) + "0", Consistency.STALE);
        List<Runnable> clients = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            clients.add(new RegisterClient(store.recorder("c" + i), store, keys, new Random(i), false));
        }
        turns(store, clients);
        return judge(Workload.REGISTER, store);
    }

    /** @param ignorant whether clients do not notice that they have lost a lock */
    private static Judgement locks(boolean ignorant) {
        TestingStore store = new TestingStore() {
            @Override
            public Optional<Long> fencing(String key, String session) {
                Optional<Long> number = super.fencing(key, session);
                return ignorant ? number.or(() -> Optional.of(Long.MAX_VALUE)) : number;
            }

            @Override
            public boolean renew(String session) {
                return super.renew(session) || ignorant;
            }
        };
        List<Runnable> clients = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            clients.add(new LockClient(store.recorder("c" + i), store, List.of("p/a", "p/b"), new Random(i)));
        }
        Random random = new Random(7);
        clients.add(() -> {
            if (random.nextInt(100) == 0) {
                store.endSessionOfHolder("p/a");
            }
        });
        turns(store, clients);
        return judge(Workload.LOCK, store);
    }

    private static Judgement sets(TestingStore store) {
        SetClient.SetKeys keys = new SetClient.SetKeys(PREFIX);
        List<Runnable> clients = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            clients.add(new SetClient(store.recorder("c" + i), store, keys, new Random(i)));
        }
        turns(store, clients);
        SetClient last = new SetClient(store.recorder("last"), store, keys, new Random(3));
        assertThat(keys.all()).hasSizeGreaterThan(1).allMatch(last::read);
        return judge(Workload.SET, store);
    }

    private static Judgement watches(TestingStore store, boolean oneStops) {
        Runnable writer = WatchClient.writer(store.recorder("writer"), store, "p/k");
        Runnable one = new WatchClient(store.recorder("one"), "p/k", store::await);
        Runnable other = new WatchClient(store.recorder("other"), "p/k", store::await);
        turns(store, List.of(writer, one, other));
        writer.run();
        one.run();
        if (!oneStops) {
            other.run();
        }
        return judge(Workload.WATCH, store);
    }

    private static void turns(TestingStore store, List<Runnable> clients) {
        for (int round = 0; round < ROUNDS; round++) {
            clients.forEach(Runnable::run);
            store.advance(Duration.ofMillis(80));
        }
    }

    private static Judgement judge(Workload workload, TestingStore store) {
        return workload.judge(
                Histories.of(store.timeline.snapshot(), workload.model()),
                PREFIX,
                new Budget(System::nanoTime, Duration.ofMinutes(1), 1L << 28));
    }

    private static TestingStore answeringWithOldValuesIn(Consistency old) {
        return new TestingStore() {
            private final Random random = new Random(1);

            @Override
            public Entry read(String key, Consistency mode) {
                Entry now = super.read(key, mode);
                return mode == old && random.nextInt(20) == 0 ? new Entry("null", 0, now.freshness()) : now;
            }
        };
    }
}
