package io.nonet.cli.internal.use;

import io.nonet.jobs.internal.relay.Forwarder;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.stream.internal.LostException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Gives new connections to the healthy instances in turn. One that has just failed comes last, since its checks take a while to notice. */
final class InstanceChoice implements Forwarder.Choice {
    private static final Duration AVOIDED_FOR = Duration.ofSeconds(5);

    private final LongSupplier nanos;
    private final Consumer<String> say;

    /** The times of the instances whose last connection failed. */
    private final Map<Target, Long> failedAt = new HashMap<>();

    private List<Target> healthy = List.of();
    private int turn;

    InstanceChoice(LongSupplier nanos, Consumer<String> say) {
        this.nanos = nanos;
        this.say = say;
    }

    synchronized void use(List<Target> instances) {
        healthy = instances;
        failedAt.keySet().retainAll(instances);
    }

    @Override
    public synchronized List<Target> inOrder() {
        long now = nanos.getAsLong();
        List<Target> order = new ArrayList<>(healthy);
        Collections.rotate(order, turn--);
        order.sort(Comparator.comparing(target -> {
            Long failure = failedAt.get(target);
            return failure != null && now - failure < AVOIDED_FOR.toNanos();
        }));
        return order;
    }

    @Override
    public synchronized void connected(Target target) {
        if (failedAt.remove(target) != null) {
            say.accept(target + " takes connections again");
        }
    }

    @Override
    public synchronized void failed(Target target, IOException why) {
        // The relay's failure says nothing about the instance.
        if (!(why instanceof LostException) && failedAt.put(target, nanos.getAsLong()) == null) {
            say.accept(target
                    + (why instanceof ConnectException ? " refuses connections" : " does not answer")
                    + (healthy.size() > 1 ? "; trying the others" : ""));
        }
    }
}
