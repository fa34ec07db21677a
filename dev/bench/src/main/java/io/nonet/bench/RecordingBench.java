package io.nonet.bench;

import io.nonet.observe.Freshness;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Outcome;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.RunFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Measures how long a workload's client needs to record a request, until it is in the run file; prints JSON. */
final class RecordingBench {
    private static final int ROUNDS = 7;
    private static final int REQUESTS = 20_000;
    /** The number of concurrent clients in the consistency scenario. */
    private static final int CLIENTS = 9;

    private RecordingBench() {}

    public static void main(String[] arguments) throws Exception {
        Figures figures = new Figures();
        for (int clients : new int[] {1, CLIENTS}) {
            for (int round = 0; round < ROUNDS; round++) {
                figures.add("ns a request, " + clients + " at a time", round(clients));
            }
        }
        System.out.println(figures.json());
    }

    /** Nanoseconds of elapsed time for each request of all clients. */
    private static long round(int clients) throws Exception {
        Path folder = Files.createTempDirectory("nonet-bench");
        Path path = folder.resolve("run.json");
        Clock clock = Clock.systemUTC();
        Timeline timeline = Timeline.start(clock);
        try (RunFile file = RunFile.create(path)) {
            timeline.addListener(file);
            timeline.record(new RunStarted(
                    "bench",
                    "bench",
                    clock.instant(),
                    Optional.empty(),
                    List.of(),
                    Map.of(),
                    Map.of(),
                    "bench",
                    Optional.empty()));
            List<Thread> threads = IntStream.range(0, clients)
                    .mapToObj(client -> "register via consul-" + client)
                    .map(name -> new Thread(() -> record(timeline, name, REQUESTS / clients)))
                    .toList();
            long start = System.nanoTime();
            threads.forEach(Thread::start);
            for (Thread thread : threads) {
                thread.join();
            }
            return (System.nanoTime() - start) / ((long) REQUESTS / clients * clients);
        } finally {
            Files.deleteIfExists(path);
            Files.delete(folder);
        }
    }

    private static void record(Timeline timeline, String client, int requests) {
        Freshness freshness =
                new Freshness("stale", Optional.of(123_456L), Optional.of(Duration.ofMillis(12)), Optional.of(true));
        for (int number = 0; number < requests; number++) {
            long start = timeline.nanos();
            Optional<String> key = Optional.of("consistency/12345678/stale-0");
            Optional<String> value = Optional.of("\"consul-0-" + number + "\"");
            Duration took = Duration.ofNanos(timeline.nanos() - start);
            Optional<String> error = Optional.empty();
            timeline.record(new Request(
                    client, "read", "consul-0", key, value, Outcome.OK, start, took, error, Optional.of(freshness)));
        }
    }
}
