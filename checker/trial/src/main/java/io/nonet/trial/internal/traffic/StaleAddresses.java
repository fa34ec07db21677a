package io.nonet.trial.internal.traffic;

import io.nonet.jobs.internal.relay.Target;
import io.nonet.trial.internal.round.Group;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lists the instances of a service with a delay, like a caller that learns late that one has stopped. Nonet's own clients follow the
 * catalog so closely that only luck would decide whether a request meets an instance that has stopped. Thread-safe.
 */
final class StaleAddresses implements Supplier<List<Target>> {
    private final Supplier<List<Target>> listed;
    private final BooleanSupplier isLate;
    private final LongSupplier nanos;
    private final Map<Target, Long> lastListed = new LinkedHashMap<>();

    StaleAddresses(Supplier<List<Target>> listed, BooleanSupplier isLate, LongSupplier nanos) {
        this.listed = listed;
        this.isLate = isLate;
        this.nanos = nanos;
    }

    @Override
    public List<Target> get() {
        List<Target> now = listed.get();
        List<Target> known = remember(now);
        // Without any instance the outage is certain, and its cause is a different one.
        return now.isEmpty() || !isLate.getAsBoolean() ? now : known;
    }

    private synchronized List<Target> remember(List<Target> now) {
        long moment = nanos.getAsLong();
        now.forEach(target -> lastListed.put(target, moment));
        lastListed.values().removeIf(seen -> moment - seen > Group.CALLERS_LAG.toNanos());
        return List.copyOf(lastListed.keySet());
    }
}
