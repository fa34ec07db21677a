package io.nonet.scenarios.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.observe.Observation.Request;
import io.nonet.observe.Outcome;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.internal.WriteTraffic.Writer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WriteTrafficTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Timeline timeline = new Timeline(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC), nanos::get);

    /** Stores the writes. Each one takes the next of the given times, and the one after the last time fails. */
    private final class TestingStore implements Writer {
        private final Map<String, String> written = new ConcurrentHashMap<>();
        private final ConcurrentLinkedQueue<Long> times;
        private final CountDownLatch done = new CountDownLatch(1);

        TestingStore(Long... times) {
            this.times = new ConcurrentLinkedQueue<>(List.of(times));
        }

        @Override
        public void write(String key, String value) {
            Long time = times.poll();
            if (time == null) {
                done.countDown();
                throw new IllegalStateException("that was all");
            }
            nanos.addAndGet(time);
            written.put(key, value);
        }
    }

    @Test
    void writesEachKeyOnceAndRecordsIt() throws InterruptedException {
        TestingStore store = new TestingStore(5L, 5L, 5L);
        WriteTraffic traffic = run(store);

        assertThat(traffic.acknowledged()).hasSize(3).isEqualTo(store.written);
        assertThat(timeline.snapshot().values(Request.class))
                .hasSize(3)
                .allMatch(request -> request.outcome() == Outcome.OK)
                .allMatch(request -> request.latency().equals(Duration.ofNanos(5)))
                .extracting(Request::startNanos)
                .containsExactly(0L, 5L, 10L);
    }

    @Test
    void countsAcknowledgedWritesSinceAMoment() throws InterruptedException {
        WriteTraffic traffic = run(new TestingStore(5L, 5L, 5L));

        assertThat(traffic.acknowledgedSince(5)).isEqualTo(2);
        assertThat(traffic.acknowledgedSince(15)).isZero();
    }

    @Test
    void findsTheLongestGapThatEndsAfterAMoment() throws InterruptedException {
        WriteTraffic traffic = run(new TestingStore(5L, 900L, 5L, 70L, 5L));

        assertThat(traffic.longestGapAfter(0)).isEqualTo(Duration.ofNanos(900));
        assertThat(traffic.longestGapAfter(905)).isEqualTo(Duration.ofNanos(70));
        assertThat(traffic.longestGapAfter(2000)).isEqualTo(Duration.ZERO);
    }

    @Test
    void addsUpUnusuallyLongGaps() throws InterruptedException {
        WriteTraffic traffic = run(new TestingStore(5L, 900L, 5L, 70L, 5L));

        assertThat(traffic.gapsAfter(0, Duration.ofNanos(5))).isEqualTo(Duration.ofNanos(900 + 70));
        assertThat(traffic.gapsAfter(905, Duration.ofNanos(5))).isEqualTo(Duration.ofNanos(70));
        assertThat(traffic.gapsAfter(0, Duration.ofNanos(900))).isEqualTo(Duration.ZERO);
    }

    /** Writes until the store fails; closing the traffic must report that error. */
    private WriteTraffic run(TestingStore store) throws InterruptedException {
        WriteTraffic traffic = new WriteTraffic(Map.of("a-node", store), 1, timeline);
        store.done.await();
        assertThatThrownBy(traffic::close).hasMessageContaining("that was all");
        return traffic;
    }
}
