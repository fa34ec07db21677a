package io.nonet.digitalocean.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.api.ApiValue.Named;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.api.Pauses.Retries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates each resource of a run exactly once, although the API has no idempotency keys and answers get lost.
 *
 * <p>It writes to the journal what it will create, then makes the call. After a failure it first looks for what the call may have
 * created all the same. Only then does it repeat the call. If the API accepts several resources with the same name, it does not repeat
 * a call that may have created some. That holds for droplets: if one does not appear, the launch fails and is undone.
 */
record ExactlyOnce(Journal journal, CancellablePauses pauses, RunId run) {
    /** How long it usually takes, at most, until lists contain a new resource. */
    static final Duration USUAL_DELAY = Duration.ofSeconds(20);

    /** How long it may take in rare cases. Waiting that long is only worth it if the call cannot be repeated. */
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(2);

    private static final int ATTEMPTS = 20;
    private static final Duration POLL = Duration.ofSeconds(4);

    /** Creates one resource, of a kind whose names are unique in the account. */
    <T extends Named> T create(String kind, String name, Supplier<List<T>> list, Supplier<T> create) {
        return createAll(kind, true, List.of(name), list, missing -> List.of(create.get()))
                .get(0);
    }

    /**
     * Creates several resources of one kind.
     *
     * @param unique whether the API refuses a second resource with the same name
     * @param list lists the run's resources of this kind; others with the same name must not be in it
     * @param create creates resources with the given names by one call
     * @return in the order of the names
     * @throws DigitalOceanException if the API refuses for good, or for too long; some may have been created
     * @throws EnvironmentUnusableException if the launch is cancelled, all attempts fail, or it is unknown what was created; some may
     *     have been created
     */
    <T extends Named> List<T> createAll(
            String kind,
            boolean unique,
            List<String> names,
            Supplier<List<T>> list,
            Function<List<String>, List<T>> create) {
        journal.recordIntent(run, kind, names);
        Map<String, T> created = new LinkedHashMap<>();
        Retries retries = new Retries(pauses);
        boolean uncertain = false;
        for (int attempt = 1; created.size() < names.size(); attempt++) {
            if (attempt > ATTEMPTS) {
                throw new EnvironmentUnusableException(
                        "DigitalOcean did not create every requested " + kind + " after " + ATTEMPTS + " attempts.",
                        "Check its status page (status.digitalocean.com), and launch again later.");
            }
            pauses.requireNotCancelled();
            try {
                add(create.apply(missing(names, created)), names, created);
                if (created.size() < names.size()) {
                    uncertain = true;
                    find(list, names, created, unique ? USUAL_DELAY : LONGEST_DELAY);
                    if (!unique) {
                        requireNoneMissing(kind, missing(names, created), null);
                    }
                }
            } catch (DigitalOceanException e) {
                uncertain |= e.mayHaveHappened();
                if (!uncertain || (unique && e.isTransient())) {
                    retries.await(e);
                    find(list, names, created, uncertain ? USUAL_DELAY : Duration.ZERO);
                    continue;
                }
                // After a lost answer, the API may refuse because the resource exists already.
                find(list, names, created, LONGEST_DELAY);
                if (unique && created.size() < names.size()) {
                    throw e;
                }
                requireNoneMissing(kind, missing(names, created), e);
            }
        }
        return names.stream().map(name -> requireNonNull(created.get(name))).toList();
    }

    /** Looks for resources that an earlier call may have created, until all are there or the time is over. */
    private <T extends Named> void find(
            Supplier<List<T>> list, List<String> names, Map<String, T> created, Duration limit) {
        long end = pauses.nanos() + limit.toNanos();
        add(list.get(), names, created);
        while (created.size() < names.size() && pauses.nanos() < end) {
            pauses.pause(POLL);
            add(list.get(), names, created);
        }
    }

    private static <T extends Named> void add(List<T> found, List<String> names, Map<String, T> created) {
        found.stream().filter(one -> names.contains(one.name())).forEach(one -> created.putIfAbsent(one.name(), one));
    }

    private static <T> List<String> missing(List<String> names, Map<String, T> created) {
        return names.stream().filter(name -> !created.containsKey(name)).toList();
    }

    /** Fails if resources are missing that must not be requested again. */
    private void requireNoneMissing(String kind, List<String> missing, @Nullable DigitalOceanException failure) {
        if (missing.isEmpty()) {
            return;
        }
        String answer = failure == null
                ? "the answer did not name them"
                : String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        throw new EnvironmentUnusableException(
                "It is unclear whether DigitalOcean has created the " + kind + " " + String.join(", ", missing)
                        + " of run " + run + " (" + answer + "): nothing appeared within " + LONGEST_DELAY.toMinutes()
                        + " min, and another request might create duplicates that cost money.",
                "Launch again. nonet sweep --on digitalocean --older-than 0s --dry-run lists the resources of all runs,"
                        + " and nonet down --on digitalocean --run ID removes one.",
                failure);
    }
}
