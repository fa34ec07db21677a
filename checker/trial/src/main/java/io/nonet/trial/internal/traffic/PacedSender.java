package io.nonet.trial.internal.traffic;

import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.observe.Observation;
import io.nonet.observe.Outcome;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Answered;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Keeps staggered requests in flight at each instance of a slow service, so that a task that stops without finishing its requests is
 * certain to cut one off.
 */
final class PacedSender implements Sender {
    private static final Duration TICK = Duration.ofMillis(20);

    private final String service;
    private final ProbeClient client;
    private final Supplier<List<Target>> listed;
    private final RequestPace pace;
    private final Timeline timeline;
    private final Queue<Answered> requests = new ConcurrentLinkedQueue<>();
    private final Set<UnderWay> underWay = ConcurrentHashMap.newKeySet();
    /** When each instance got its latest request. */
    private final Map<Optional<Target>, Long> latest = new HashMap<>();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final RepeatedWork ticks;

    /** @param target empty if no instance is listed */
    private record UnderWay(Optional<Target> target, long start) {}

    PacedSender(
            String service, ProbeClient client, Supplier<List<Target>> listed, RequestPace pace, Timeline timeline) {
        this.service = service;
        this.client = client;
        this.listed = listed;
        this.pace = pace;
        this.timeline = timeline;
        this.ticks = RepeatedWork.start(TICK, List.of(this::tick));
    }

    private void tick() {
        List<Target> targets = listed.get();
        if (targets.isEmpty()) {
            sendIfDue(Optional.empty());
        }
        targets.forEach(target -> sendIfDue(Optional.of(target)));
    }

    private synchronized void sendIfDue(Optional<Target> target) {
        long now = timeline.nanos();
        Long last = latest.get(target);
        if ((last == null || now - last >= pace.step().toNanos())
                && underWay.stream().filter(one -> one.target().equals(target)).count() < pace.atOnce()) {
            UnderWay request = new UnderWay(target, now);
            latest.put(target, now);
            underWay.add(request);
            threads.execute(() -> send(request));
        }
    }

    private void send(UnderWay request) {
        try {
            Answered answer = client.request(request.target(), request.start());
            requests.add(answer);
            timeline.record(new Observation.Request(
                    "client of " + answer.target(),
                    client.operation(),
                    answer.target(),
                    Optional.of(service),
                    Optional.empty(),
                    answer.isFailure() ? Outcome.FAIL : Outcome.OK,
                    answer.startNanos(),
                    answer.latency(),
                    answer.error()));
        } finally {
            underWay.remove(request);
        }
    }

    @Override
    public List<Answered> requests() {
        return List.copyOf(requests);
    }

    @Override
    public synchronized long answeredUntil() {
        return underWay.stream().map(UnderWay::start).reduce(timeline.nanos(), Math::min);
    }

    /** Drops the requests that are under way. */
    @Override
    public void close() {
        try {
            ticks.close();
        } finally {
            threads.shutdownNow();
        }
    }
}
