package io.nonet.histories.internal.workload;

import io.nonet.client.ClientException;
import io.nonet.client.consul.BlockingQuery;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.histories.internal.workload.Recorder.CallResult;
import io.nonet.histories.internal.workload.Registers.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Watches a value through one agent: each run waits for the next change after the previous answer. Every call is recorded.
 *
 * <p>It uses the mode {@code consistent}, the only one that must not miss a change. In others, a replaced leader may answer.
 * Run it in one thread; {@link #lastAnswered} may be read in any.
 */
final class WatchClient implements Runnable {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    /** Long enough that watchers see most values one by one. */
    private static final Duration PAUSE = Duration.ofMillis(150);
    /** Shorter than faults last, so that it sends a new request during each. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    private final Recorder recorder;
    private final String key;
    private final BiFunction<String, BlockingQuery, Entry> watch;
    private BlockingQuery query = BlockingQuery.starting(MAX_WAIT);
    /** When the last answered request was sent. */
    private volatile long lastAnswered = -1;

    /** @param watch makes a blocking query for a key; throws a {@link ClientException} if there is no answer */
    WatchClient(Recorder recorder, String key, BiFunction<String, BlockingQuery, Entry> watch) {
        this.recorder = recorder;
        this.key = key;
        this.watch = watch;
    }

    /** Clients that write a value, and clients that watch it through all servers and some other agents. */
    static WorkloadClients all(WorkloadContext context) {
        String key = context.prefix() + "watched";
        List<Runnable> writers = context.agentsInClientMode().stream()
                .map(agent -> writer(context.recorder("writer", agent), context.registers(agent), key))
                .toList();
        List<WatchClient> watchers = context.consulAgents().stream()
                .map(agent -> new WatchClient(context.recorder("watcher", agent), key, context.registers(agent)::await))
                .toList();
        // They continue after the writers, until they have seen the last write.
        RepeatedWork watching = RepeatedWork.start(WorkloadClients.PAUSE, List.copyOf(watchers));
        return new WorkloadClients(
                RepeatedWork.start(PAUSE, writers),
                () -> {
                    Optional<String> problem =
                            awaitAll(watchers, context.cluster().timeline().nanos());
                    watching.close();
                    return problem;
                },
                watching::close);
    }

    /** Waits until each watcher has an answer to a request that it sent after the last write; returns what failed, if anything. */
    private static Optional<String> awaitAll(List<WatchClient> watchers, long lastWrite) {
        WorkloadContext.await(LIMIT, () -> watchers.stream().allMatch(one -> one.lastAnswered > lastWrite));
        return watchers.stream()
                .filter(one -> one.lastAnswered <= lastWrite)
                .findFirst()
                .map(one -> "no answer after the last write for the watch through " + one.recorder.agent());
    }

    /** Writes a new value in each run, and records the call. */
    static Runnable writer(Recorder recorder, Registers registers, String key) {
        AtomicInteger written = new AtomicInteger();
        return () -> {
            String value = "\"" + recorder.agent() + "-" + written.incrementAndGet() + "\"";
            recorder.write("write", key, value, () -> registers.write(key, value));
        };
    }

    @Override
    public void run() {
        long start = recorder.nanos();
        String waited = "[" + query.index() + ",";
        Supplier<CallResult> call = () -> {
            Entry entry = watch.apply(key, query);
            query = query.after(entry.index());
            return CallResult.read(waited + entry.index() + "," + entry.value() + "]", entry.freshness());
        };
        if (recorder.read("watch", key, waited + "null,null]", Optional.empty(), call)) {
            lastAnswered = start;
        }
    }
}
