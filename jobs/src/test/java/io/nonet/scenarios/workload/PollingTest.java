package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PollingTest {
    @Test
    void anInterruptEndsTheWait() {
        Thread waiting = Thread.currentThread();
        try {
            assertThatThrownBy(() -> Polling.await("nothing", Polling.SOON).until(() -> {
                        waiting.interrupt();
                        return false;
                    }))
                    .hasMessage("interrupted while waiting for nothing");
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void anInterruptedWaitTellsWhatItSawLast() {
        Thread waiting = Thread.currentThread();
        AtomicInteger checks = new AtomicInteger();
        Callable<Integer> count = () -> {
            if (checks.incrementAndGet() % 3 == 0) {
                waiting.interrupt();
                new CountDownLatch(1).await();
            }
            return checks.get();
        };
        try {
            assertThatThrownBy(() -> Polling.await("ten", Polling.SOON).until(count, seen -> seen == 10))
                    .hasMessage("interrupted while waiting for ten; the last value was 2");
            Thread.interrupted();
            assertThatThrownBy(() -> Polling.await("ten", Polling.SOON).untilAsserted(() -> {
                        throw new AssertionError("it is " + count.call());
                    }))
                    .hasMessage("interrupted while waiting for ten; the last check said: it is 5");
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void anInterruptAlsoEndsALookThatHangs() {
        Thread waiting = Thread.currentThread();
        try {
            assertThatThrownBy(() -> Polling.await("nothing", Polling.SOON).until(() -> {
                        waiting.interrupt();
                        new CountDownLatch(1).await();
                        return true;
                    }))
                    .hasMessage("interrupted while waiting for nothing");
        } finally {
            Thread.interrupted();
        }
    }
}
