package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ParallelTest {
    private static final List<Integer> ITEMS = IntStream.range(0, 20).boxed().toList();

    @Test
    void startsItemsInOrderAndLimitsTheirNumber() throws InterruptedException {
        Queue<Integer> begun = new ConcurrentLinkedQueue<>();
        CountDownLatch threeBegan = new CountDownLatch(3);
        CountDownLatch goOn = new CountDownLatch(1);
        Thread caller = new Thread(() -> Parallel.forEach(3, ITEMS, item -> {
            begun.add(item);
            threeBegan.countDown();
            await(goOn);
        }));

        caller.start();
        await(threeBegan);
        assertThat(begun).containsExactlyInAnyOrder(0, 1, 2);
        goOn.countDown();
        caller.join(TimeUnit.SECONDS.toMillis(10));
        assertThat(begun).containsExactlyInAnyOrderElementsOf(ITEMS);
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(10, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
