package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.api.ApiValue.Droplet;
import io.nonet.digitalocean.internal.api.DigitalOceanApi;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.api.Pauses;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the droplets of one run, which are all that costs money. It makes no call about any other kind of resource.
 *
 * <p>No call is repeated at once: what fails is tried again at a later {@link #step}. So neither a droplet that cannot be deleted, nor a
 * page of the list that cannot be read, keeps the other droplets.
 */
final class DropletRemoval {
    /** A droplet with a pending event cannot be deleted, for ten minutes at times. */
    static final Duration LIMIT = Duration.ofMinutes(15);

    static final Duration POLL = Duration.ofSeconds(4);

    /** The time between two calls to delete the same droplet; a new one may ignore the first. */
    private static final Duration DELETE_AGAIN = Duration.ofSeconds(30);

    /** After too many calls in a short time, the API refuses more for up to a minute. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private final DigitalOceanApi api;
    private final Pauses pauses;
    private final RunId run;
    private final Consumer<RunResources> progress;
    /** The droplets that had the run's tag at the last look, by their ID. */
    private final Map<Long, Droplet> tagged = new TreeMap<>();
    /** Those with a GPU, which have a list of their own. */
    private final Map<Long, Droplet> withGpu = new TreeMap<>();
    /** When to delete each droplet again, in {@link Pauses#nanos}, by its ID. */
    private final Map<Long, Long> deleteAt = new HashMap<>();
    /** The errors of the last calls to delete droplets, by their ID. */
    private final Map<Long, DigitalOceanException> errors = new HashMap<>();

    private final Set<Long> deleted = new HashSet<>();
    private boolean mayHaveGpus = true;
    private long listAt = Long.MIN_VALUE;
    private long deadline;

    DropletRemoval(DigitalOceanApi api, Pauses pauses, RunId run, Consumer<RunResources> progress) {
        this.api = api;
        this.pauses = pauses;
        this.run = run;
        this.progress = progress;
        this.deadline = pauses.nanos() + LIMIT.toNanos();
    }

    /** Returns once the API lists no droplet of the run. Throws what {@link #step} throws. */
    void await() {
        deadline = pauses.nanos() + LIMIT.toNanos();
        while (!step()) {
            pauses.pause(POLL);
        }
    }

    /**
     * Lists the droplets, and asks for the deletion of those that are due. Returns whether none is left.
     *
     * @throws EnvironmentUnusableException if the API refuses for good, or after {@link #LIMIT}
     */
    boolean step() {
        if (pauses.nanos() < listAt) {
            return false;
        }
        Optional<DigitalOceanException> unlisted = list(tagged, found -> api.listDropletsOnce(run.tag(), found));
        unlisted.ifPresent(error -> listAt = after(error, Duration.ZERO));
        deleteDue();
        if (mayHaveGpus) {
            // Nonet creates none, but finds those of earlier releases. If this list fails, the run's VPC still shows
            // them.
            mayHaveGpus = list(withGpu, found -> api.listGpuDropletsOnce(run.tag(), found))
                            .isPresent()
                    || !withGpu.isEmpty();
            deleteDue();
        }
        RunResources left = left();
        if (unlisted.isEmpty() || !left.droplets().isEmpty()) {
            progress.accept(left);
        }
        if (unlisted.isEmpty() && left.droplets().isEmpty()) {
            return true;
        }
        requireHope(unlisted);
        return false;
    }

    /** The number of droplets that it has asked to delete. */
    int count() {
        return deleteAt.size();
    }

    /** The droplets that have the run's tag, but were not created for it. */
    List<Droplet> ofOthers() {
        return tagged.values().stream().filter(droplet -> !run.owns(droplet)).toList();
    }

    /** Renews the known droplets from a list, and returns its failure. A list that fails only adds to them. */
    private static Optional<DigitalOceanException> list(Map<Long, Droplet> known, Consumer<Consumer<Droplet>> call) {
        Map<Long, Droplet> found = new HashMap<>();
        try {
            call.accept(droplet -> found.put(droplet.id(), droplet));
            known.clear();
            return Optional.empty();
        } catch (DigitalOceanException e) {
            return Optional.of(e);
        } finally {
            known.putAll(found);
        }
    }

    private RunResources left() {
        Map<Long, Droplet> all = new HashMap<>(tagged);
        all.putAll(withGpu);
        return RunResources.ofDroplets(run, List.copyOf(all.values()));
    }

    private void deleteDue() {
        for (Droplet droplet : left().droplets()) {
            long id = droplet.id();
            if (deleteAt.getOrDefault(id, Long.MIN_VALUE) > pauses.nanos()) {
                continue;
            }
            try {
                api.deleteDropletOnce(id);
                deleted.add(id);
                errors.remove(id);
                deleteAt.put(id, pauses.nanos() + DELETE_AGAIN.toNanos());
            } catch (DigitalOceanException e) {
                errors.put(id, e);
                deleteAt.put(id, after(e, DELETE_AGAIN));
            }
        }
    }

    /** When to repeat a call: as the API asks, up to a minute, or else after the usual time. */
    private long after(DigitalOceanException error, Duration usual) {
        Duration asked = error.retryAfter();
        return pauses.nanos() + (asked.isZero() ? usual : Collections.min(List.of(asked, LONGEST_PAUSE))).toNanos();
    }

    private void requireHope(Optional<DigitalOceanException> unlisted) {
        List<Droplet> left = left().droplets();
        errors.keySet().retainAll(left.stream().map(Droplet::id).toList());
        if (unlisted.isPresent() && !unlisted.get().isTransient()) {
            throw notRemoved(String.valueOf(unlisted.get().getMessage()), unlisted.get());
        }
        Optional<DigitalOceanException> error = errors.values().stream().findFirst();
        boolean mayDeleteNone = deleted.isEmpty()
                && errors.size() == left.size()
                && errors.values().stream().allMatch(DigitalOceanException::isUnauthorized);
        if (error.isPresent() && mayDeleteNone) {
            throw notRemoved(String.valueOf(error.get().getMessage()), error.get());
        }
        if (pauses.nanos() > deadline) {
            String why = error.or(() -> unlisted)
                    .map(last -> ": " + last.getMessage())
                    .orElse(".");
            throw notRemoved(
                    "after " + LIMIT.toMinutes() + " min DigitalOcean has not deleted the droplets yet" + why, null);
        }
    }

    private EnvironmentUnusableException notRemoved(String why, @Nullable Throwable cause) {
        RunResources left = left();
        return new EnvironmentUnusableException(
                "Run " + run + " could not be removed. "
                        + (left.droplets().isEmpty()
                                ? "It is unknown what is left of it, and droplets cost money"
                                : "At the last check, this was left of it: " + left)
                        + ". Reason: " + why,
                "Remove it as soon as the API works again: nonet down --on digitalocean --run " + run
                        + ". If that does not help, delete its droplets by hand.",
                cause);
    }
}
