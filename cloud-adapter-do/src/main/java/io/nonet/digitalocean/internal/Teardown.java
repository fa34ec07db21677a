package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.api.ApiValue.Droplet;
import io.nonet.digitalocean.internal.api.ApiValue.Firewall;
import io.nonet.digitalocean.internal.api.ApiValue.SshKey;
import io.nonet.digitalocean.internal.api.ApiValue.Tag;
import io.nonet.digitalocean.internal.api.ApiValue.Vpc;
import io.nonet.digitalocean.internal.api.DigitalOceanApi;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.api.Pauses;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Removes all resources of one run, no matter how far its launch or an earlier removal got: first the droplets, then firewall, VPC
 * and SSH key.
 *
 * <p>It deletes each droplet by a separate call, and repeats that until the droplet is gone. So one that cannot be deleted yet does
 * not keep the others. At the end it lists everything once more, since a resource whose creation got no answer may appear late. Only
 * then it deletes the run's tag.
 */
final class Teardown {
    /** A droplet with a pending event cannot be deleted, for ten minutes at times. The other resources need two more. */
    static final Duration LIMIT = Duration.ofMinutes(15);

    private static final Duration POLL = Duration.ofSeconds(4);

    /** The time between two calls to delete the same droplet; a new one may ignore the first. */
    private static final Duration DELETE_AGAIN = Duration.ofSeconds(30);

    /** After too many calls in a short time, the API refuses more for up to a minute. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private final DigitalOceanApi api;
    private final Pauses pauses;
    private final Journal journal;
    private final RunId run;
    private final long deadline;
    private final Consumer<RunResources> progress;
    private final Set<String> removed = new HashSet<>();
    /** When to delete each droplet again, in {@link Pauses#nanos}, by its ID. */
    private final Map<Long, Long> deleteAt = new HashMap<>();
    /** The errors of the last calls to delete droplets, by their ID. */
    private final Map<Long, DigitalOceanException> errors = new HashMap<>();
    /** The resources that were listed last; empty before the first list. */
    private Optional<RunResources> last = Optional.empty();

    Teardown(DigitalOceanApi api, Pauses pauses, Journal journal, RunId run, Consumer<RunResources> progress) {
        this.api = api;
        this.pauses = pauses;
        this.journal = journal;
        this.run = run;
        this.progress = progress;
        this.deadline = pauses.nanos() + LIMIT.toNanos();
    }

    /** Does what {@link DigitalOcean#down} promises; starts again after each error that may pass. */
    int run() {
        while (true) {
            try {
                return removeAll();
            } catch (DigitalOceanException e) {
                if (!e.isTransient() || pauses.nanos() > deadline) {
                    throw notRemoved(String.valueOf(e.getMessage()), e);
                }
                pauses.pause(POLL);
                pauseAfter(e);
            }
        }
    }

    /** Waits as long as the API asks for, up to a minute. */
    private void pauseAfter(DigitalOceanException error) {
        Duration asked = error.retryAfter();
        pauses.pause(asked.compareTo(LONGEST_PAUSE) < 0 ? asked : LONGEST_PAUSE);
    }

    private EnvironmentUnusableException notRemoved(String why, @Nullable Throwable cause) {
        return new EnvironmentUnusableException(
                "Run " + run + " could not be removed. "
                        + last.map(known -> "At the last check, this was left of it: " + known)
                                .orElse("It is unknown what is left of it, and droplets cost money")
                        + ". Reason: " + why,
                "Remove it as soon as the API works again: nonet down --on digitalocean --run " + run
                        + ". If that does not help, delete these resources by hand.",
                cause);
    }

    private int removeAll() {
        RunResources left = list();
        if (left.isEmpty() && removed.isEmpty() && !journal.isOpen(run)) {
            return 0;
        }
        do {
            remove(left);
            pauses.pause(ExactlyOnce.USUAL_DELAY);
            left = list();
            if (!left.isEmpty()) {
                requireTimeLeft("resources appeared again.");
            }
        } while (!left.isEmptyExceptTag() || !removeTags());
        journal.close(run);
        return removed.size();
    }

    private RunResources list() {
        return report(RunResources.of(api, run));
    }

    private RunResources report(RunResources left) {
        last = Optional.of(left);
        progress.accept(left);
        return left;
    }

    private void requireTimeLeft(String why) {
        if (pauses.nanos() > deadline) {
            list();
            throw notRemoved("after " + LIMIT.toMinutes() + " min " + why, null);
        }
    }

    private void remove(RunResources left) {
        removeDroplets();
        left.vpcs().forEach(this::awaitEmpty);
        for (Firewall firewall : left.firewalls()) {
            api.deleteFirewall(firewall.id());
            removed.add("firewall " + firewall.id());
        }
        left.vpcs().forEach(this::removeVpc);
        for (SshKey key : left.keys()) {
            api.deleteKey(key.id());
            removed.add("key " + key.id());
        }
    }

    private void removeDroplets() {
        for (List<Droplet> left = droplets(); !left.isEmpty(); left = droplets()) {
            left.stream()
                    .filter(droplet -> deleteAt.getOrDefault(droplet.id(), Long.MIN_VALUE) <= pauses.nanos())
                    .forEach(this::delete);
            requireAuthorized(left);
            requireTimeLeft("DigitalOcean has not deleted the droplets yet"
                    + errors.values().stream()
                            .findFirst()
                            .map(error -> ": " + error.getMessage())
                            .orElse("."));
            pauses.pause(POLL);
        }
    }

    private List<Droplet> droplets() {
        List<Droplet> droplets = RunResources.droplets(api, run);
        last.ifPresent(known -> report(known.withDroplets(droplets)));
        errors.keySet().retainAll(droplets.stream().map(Droplet::id).toList());
        return droplets;
    }

    /** Asks for the deletion of a droplet. An error does not end the removal: the other droplets cost money, too. */
    private void delete(Droplet droplet) {
        removed.add("droplet " + droplet.id());
        deleteAt.put(droplet.id(), pauses.nanos() + DELETE_AGAIN.toNanos());
        try {
            api.deleteDropletOnce(droplet.id());
            errors.remove(droplet.id());
        } catch (DigitalOceanException e) {
            errors.put(droplet.id(), e);
            pauseAfter(e);
        }
    }

    /** Fails at once if the token may not delete any droplet. */
    private void requireAuthorized(List<Droplet> left) {
        if (removed.size() == left.size()
                && errors.size() == left.size()
                && errors.values().stream().allMatch(DigitalOceanException::isUnauthorized)) {
            throw errors.values().iterator().next();
        }
    }

    /** The VPC proves that no droplet is left: it cannot be deleted while it contains one. */
    private void awaitEmpty(Vpc vpc) {
        for (List<Vpc.Member> members = api.members(vpc.id()); !members.isEmpty(); members = api.members(vpc.id())) {
            requireTimeLeft("VPC " + vpc.name() + " still has members: "
                    + members.stream().map(Vpc.Member::urn).collect(Collectors.joining(", ")) + ".");
            pauses.pause(POLL);
            // A member may be a droplet whose creation got no answer.
            removeDroplets();
        }
    }

    private void removeVpc(Vpc vpc) {
        while (true) {
            try {
                api.deleteVpc(vpc.id());
                removed.add("vpc " + vpc.id());
                return;
            } catch (DigitalOceanException e) {
                if (!e.isInUse()) {
                    throw e;
                }
                requireTimeLeft("VPC " + vpc.name() + " cannot be deleted: " + e.getMessage());
                pauses.pause(POLL);
                awaitEmpty(vpc);
            }
        }
    }

    /**
     * Deletes the tags that no other run uses. The run's own tag is last, since left resources are found by it.
     *
     * @return false while a resource has the run's own tag
     */
    private boolean removeTags() {
        List<Tag> tags = api.tags();
        Optional<Tag> own =
                tags.stream().filter(tag -> tag.name().equals(run.tag())).findFirst();
        if (own.filter(tag -> tag.count() > 0).isPresent()) {
            requireNoForeignDroplets();
            return false;
        }
        boolean isOnlyRun = removeSharedTags(tags);
        if (own.isPresent()) {
            api.deleteTag(run.tag());
            removed.add("tag");
        }
        if (!isOnlyRun) {
            // If the other runs were removed at the same time, they have left the shared tags to this one.
            removeSharedTags(api.tags());
        }
        return true;
    }

    /**
     * Deletes the tags that runs share if there is no other run. The number of a tag's resources does not tell, since the API updates
     * it late.
     *
     * @return whether there is no other run
     */
    private boolean removeSharedTags(List<Tag> tags) {
        boolean isOnlyRun =
                tags.stream().flatMap(tag -> RunId.ofTag(tag.name()).stream()).allMatch(run::equals);
        if (isOnlyRun) {
            // By one attempt each: before a second one, another run may have started to use the tag.
            tags.stream()
                    .filter(tag -> RunId.isSharedTag(tag.name()) && tag.count() == 0)
                    .forEach(tag -> api.deleteTagOnce(tag.name()));
        }
        return isOnlyRun;
    }

    /** Fails if the only droplets with the run's tag are those of others. */
    private void requireNoForeignDroplets() {
        List<Droplet> tagged = api.droplets(run.tag());
        if (!tagged.isEmpty() && tagged.stream().noneMatch(run::owns)) {
            throw new EnvironmentUnusableException(
                    "Run " + run + " is removed, except for its tag " + run.tag() + ": "
                            + tagged.stream()
                                    .sorted(Comparator.comparingLong(Droplet::id))
                                    .map(Droplet::label)
                                    .collect(Collectors.joining(", "))
                            + " have this tag, but no other tag of Nonet, so they were not created for the run.",
                    "Remove the tag from them, or delete them if they belong to the run; then remove the run again.");
        }
    }
}
