package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Trouble;
import io.nonet.trial.internal.round.Troubles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The periods of a test in which unplanned trouble of the host or the cluster, such as an overload, may have harmed a job. All other time
 * is called calm.
 *
 * <p>Trouble reaches on until the jobs' checks have run again. If a task's first failure lies within that reach, it may have been the cause,
 * and so of all that follows. But not if the same goes on happening in calm time, or if the task {@linkplain TaskEvents#failsWithoutWaiting has waited for nothing}.
 */
public final class TroubledTime {
    /** A job that has had three quarters of the time was not kept from anything. */
    private static final int PARTS = 4;

    /** Failures that are closer together may be one event, which hits several instances. */
    private static final Duration APART = Duration.ofSeconds(5);

    /** Longer than any trial, and safe to add to. */
    private static final long FOR_EVER = Duration.ofDays(365).toNanos();

    private final List<Long> failures;
    private final List<Stretch> reach;
    private final boolean explainsAnything;

    private record Stretch(long from, long to) {}

    /**
     * Works it out for the jobs of a cluster.
     *
     * @param timeout of a request
     * @param events of each group
     * @param zero when the timeline began, by the clock of the events
     * @param down the groups that have lacked instances. A task of another may fail at once because it needs them
     */
    public TroubledTime(
            Troubles troubles, Duration timeout, Map<Group, TaskEvents> events, Instant zero, Set<Group> down) {
        this.failures = events.values().stream()
                .flatMap(own -> own.failures(zero).stream())
                .sorted()
                .toList();
        long aftermath = events.keySet().stream()
                .flatMap(group -> group.services().stream())
                .flatMap(service -> service.checks().stream())
                .mapToLong(check -> check.cycle().toNanos())
                .reduce(timeout.toNanos(), Math::max);
        List<Stretch> direct = merged(troubles.all().stream()
                .map(one -> new Stretch(one.from(), one.hasLastingEffect() ? FOR_EVER : one.to() + aftermath)));
        List<Long> calm =
                failures.stream().filter(time -> !touches(direct, time, time)).toList();
        boolean failsByItself = (!calm.isEmpty() && calm.getLast() - calm.get(0) >= APART.toNanos())
                || events.entrySet().stream()
                        .anyMatch(own -> own.getValue().failsWithoutWaiting()
                                && Set.of(own.getKey()).containsAll(down));
        List<Stretch> following = failures.stream()
                .limit(1)
                .filter(first -> !failsByItself && touches(direct, first, first))
                .map(first -> new Stretch(first, FOR_EVER))
                .toList();
        long lost = covered(
                merged(troubles.all().stream().map(one -> new Stretch(one.from(), one.to()))),
                troubles.begin(),
                troubles.end());
        this.reach = merged(Stream.concat(direct.stream(), following.stream()));
        this.explainsAnything = !failsByItself
                && (!following.isEmpty()
                        || troubles.all().stream().anyMatch(Trouble::hasLastingEffect)
                        || lost * PARTS >= troubles.end() - troubles.begin());
    }

    /** Whether it explains a failure that has no moment of its own, such as that a job did not get healthy in time. */
    public boolean explainsTheOutcome() {
        return explainsAnything;
    }

    /** Whether a task has ended by itself, or was restarted for its check, in calm time. */
    boolean hasCalmFailure() {
        return failures.stream().anyMatch(time -> !touches(time, time));
    }

    /** Whether any part of this time is troubled. */
    boolean touches(long from, long to) {
        return touches(reach, from, to);
    }

    /** A moment on a timeline that has only the calm time. */
    long calm(long moment) {
        return moment - covered(reach, 0, moment);
    }

    private static boolean touches(List<Stretch> stretches, long from, long to) {
        return stretches.stream().anyMatch(one -> one.from() <= to && from <= one.to());
    }

    private static long covered(List<Stretch> stretches, long from, long to) {
        return stretches.stream()
                .mapToLong(one -> Math.max(0, Math.min(to, one.to()) - Math.max(from, one.from())))
                .sum();
    }

    private static List<Stretch> merged(Stream<Stretch> stretches) {
        List<Stretch> merged = new ArrayList<>();
        stretches.sorted(Comparator.comparingLong(Stretch::from)).forEachOrdered(next -> {
            int last = merged.size() - 1;
            if (last >= 0 && next.from() <= merged.get(last).to()) {
                merged.set(
                        last,
                        new Stretch(
                                merged.get(last).from(),
                                Math.max(merged.get(last).to(), next.to())));
            } else {
                merged.add(next);
            }
        });
        return merged;
    }
}
