package io.nonet.trial.internal.traffic;

import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.jobs.internal.running.Sender;
import io.nonet.observe.Timeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Keeps staggered requests in flight at each instance of a slow service, so that a task that stops without finishing its requests is
 * certain to cut one off.
 */
final class PacedSender extends Sender {
    private static final Duration TICK = Duration.ofMillis(20);

    private final ProbeClient client;
    private final Supplier<List<Target>> listed;
    private final RequestPace pace;
    private final Timeline timeline;
    /** When each instance got its latest request. */
    private final Map<Optional<Target>, Long> latest = new HashMap<>();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final RepeatedWork ticks;

    PacedSender(
            String service, ProbeClient client, Supplier<List<Target>> listed, RequestPace pace, Timeline timeline) {
        super(service, timeline);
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

    private void sendIfDue(Optional<Target> target) {
        String sender = "client of " + target.map(Target::toString).orElse("no instance");
        Long last = latest.get(target);
        if ((last == null || timeline.nanos() - last >= pace.step().toNanos()) && underWay(sender) < pace.atOnce()) {
            UnderWay request = begin(sender);
            latest.put(target, request.start());
            threads.execute(() -> send(request, client.aimedAt(target)));
        }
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
