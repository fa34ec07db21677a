package io.nonet.pipeline.internal.launch;

import io.nonet.scenarios.trial.Disturbance;
import io.nonet.trial.internal.jobs.InconclusiveException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Launches the cluster with the longest disturbances first. A launch keeps two processors busy, and a disturbance mostly waits. So more launches
 * at once would end no sooner, and only hold up the cluster that ends last.
 *
 * @param shares the disturbances of each cluster, in the order of their launches
 * @param atOnce how many launches may run at the same time
 */
record LaunchOrder(List<List<Disturbance>> shares, int atOnce) {
    /** The order for a single cluster. */
    static final LaunchOrder NONE = new LaunchOrder(List.of(), 1);

    static LaunchOrder of(List<List<Disturbance>> shares, ToLongFunction<List<Disturbance>> seconds, int processors) {
        return new LaunchOrder(
                shares.stream()
                        .sorted(Comparator.comparingLong(seconds).reversed())
                        .toList(),
                Math.max(1, processors / 2));
    }

    /** Makes the turns for one run of the trial. */
    Map<List<Disturbance>, Turn> turns() {
        List<Turn> inOrder = new ArrayList<>();
        Map<List<Disturbance>, Turn> turns = new HashMap<>();
        for (List<Disturbance> share : shares) {
            Turn before = inOrder.size() < atOnce ? Turn.AT_ONCE : inOrder.get(inOrder.size() - atOnce);
            Turn turn = new Turn(before.ended(), new CountDownLatch(1));
            inOrder.add(turn);
            turns.put(share, turn);
        }
        return turns;
    }

    /** The turn of one cluster. */
    record Turn(CountDownLatch begins, CountDownLatch ended) {
        static final Turn AT_ONCE = new Turn(new CountDownLatch(0), new CountDownLatch(0));

        /** Waits for it, and launches. The next one gets its turn also if that fails. */
        <T> T take(Supplier<T> launch) {
            try {
                begins.await();
                return launch.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InconclusiveException("interrupted");
            } finally {
                ended.countDown();
            }
        }
    }
}
