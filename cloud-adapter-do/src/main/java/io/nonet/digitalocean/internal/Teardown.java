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
import io.nonet.digitalocean.internal.api.Pauses.Retries;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Removes all resources of one run, no matter how far its launch or an earlier removal got: first the droplets, then the free ones.
 *
 * <p>A resource whose creation got no answer may appear late. So it looks for droplets again whenever it waits for something else, and lists
 * everything once more at the end. Only then it deletes the run's tag. A kind of free resource that cannot be removed keeps no other.
 */
final class Teardown {
    /** How long the API may refuse to delete a VPC that has no members any more. It usually takes under two minutes. */
    private static final Duration EMPTY_VPC_LIMIT = Duration.ofMinutes(5);

    /** The age of a run from which the lists certainly contain its VPC. */
    private static final Duration LISTED_AT_THE_LATEST = Duration.ofMinutes(10);

    private enum Kind {
        VPC,
        FIREWALL,
        KEY,
        TAG
    }

    private final Pauses pauses;
    private final Journal journal;
    private final RunId run;
    private final DropletRemoval droplets;
    private final Pauses watching = new Watching();
    private final DigitalOceanApi api;
    private final Set<String> removed = new HashSet<>();
    /** The kinds that it has given up. */
    private final Map<Kind, DigitalOceanException> failures = new EnumMap<>(Kind.class);

    private Optional<Tag> ownTag = Optional.empty();
    private boolean hadVpc;
    private long deadline;

    Teardown(DigitalOceanApi api, Pauses pauses, Journal journal, RunId run, Consumer<RunResources> progress) {
        this.pauses = pauses;
        this.journal = journal;
        this.run = run;
        this.droplets = new DropletRemoval(api, pauses, run, progress);
        this.api = api.waitingBy(watching);
    }

    /** Does what {@link DigitalOcean#down} promises. */
    int run() {
        droplets.await();
        deadline = pauses.nanos() + DropletRemoval.LIMIT.toNanos();
        removeFree();
        if (count() == 0 && ownTag.isEmpty() && failures.isEmpty() && !journal.isOpen(run)) {
            return 0;
        }
        int before;
        do {
            requireTimeLeft("DigitalOcean still reports resources of it.");
            before = count();
            pauses.pause(ExactlyOnce.USUAL_DELAY);
            droplets.await();
        } while (removeFree() || count() > before || mayHaveUnlistedDroplets());
        if (failures.isEmpty()) {
            requireNoForeignDroplets();
            attempt(Kind.TAG, this::removeTags);
        }
        requireNoFailure();
        journal.close(run);
        return count();
    }

    private int count() {
        return droplets.count() + removed.size();
    }

    /**
     * Removes all free resources but the tags, and returns whether it has found any. The VPC is first, since its deletion proves that the
     * firewall has no droplet to protect.
     */
    private boolean removeFree() {
        Set<String> found = new HashSet<>();
        attempt(Kind.VPC, () -> {
            for (Vpc vpc : run.own(api.vpcs())) {
                hadVpc = true;
                remove(vpc);
                found.add("vpc " + vpc.id());
            }
        });
        attempt(Kind.FIREWALL, () -> {
            for (Firewall firewall : run.own(api.firewalls())) {
                api.deleteFirewall(firewall.id());
                found.add("firewall " + firewall.id());
            }
        });
        attempt(Kind.KEY, () -> {
            for (SshKey key : run.own(api.keys())) {
                api.deleteKey(key.id());
                found.add("key " + key.id());
            }
        });
        attempt(Kind.TAG, () -> ownTag = ownTag(api.tags()));
        // A list may still contain what was deleted.
        return removed.addAll(found);
    }

    private void attempt(Kind kind, Runnable removal) {
        try {
            if (!failures.containsKey(kind)) {
                removal.run();
            }
        } catch (DigitalOceanException e) {
            failures.put(kind, e);
        }
    }

    private void remove(Vpc vpc) {
        long askAt = pauses.nanos() + EMPTY_VPC_LIMIT.toNanos();
        while (true) {
            try {
                api.deleteVpc(vpc.id());
                return;
            } catch (DigitalOceanException e) {
                if (!e.isInUse()) {
                    throw e;
                }
                if (pauses.nanos() > askAt) {
                    List<Vpc.Member> members = api.members(vpc.id());
                    if (members.isEmpty()) {
                        throw e;
                    }
                    // A member may be a droplet that is not listed yet.
                    requireTimeLeft("VPC " + vpc.name() + " still has members: "
                            + members.stream().map(Vpc.Member::urn).collect(Collectors.joining(", ")) + ".");
                    askAt = pauses.nanos() + EMPTY_VPC_LIMIT.toNanos();
                }
                watching.pause(DropletRemoval.POLL);
            }
        }
    }

    /**
     * A tag may go on counting droplets long after they are gone. So its count matters only for a new run whose VPC was never listed: then
     * the lists may be late, and not the count.
     */
    private boolean mayHaveUnlistedDroplets() {
        return !hadVpc
                && droplets.count() == 0
                && ownTag.filter(tag -> tag.count() > droplets.ofOthers().size())
                        .isPresent()
                && journal.clock().instant().isBefore(run.started().plus(LISTED_AT_THE_LATEST));
    }

    private Optional<Tag> ownTag(List<Tag> tags) {
        return tags.stream().filter(tag -> tag.name().equals(run.tag())).findFirst();
    }

    /** Deletes the tags that no other run uses. The run's own tag is last, since left resources are found by it. */
    private void removeTags() {
        boolean wasOnlyRun = removeSharedTags();
        if (api.deleteTag(run.tag()) || ownTag.isPresent()) {
            removed.add("tag");
        }
        if (!wasOnlyRun) {
            // If the other runs were removed at the same time, they have left the shared tags to this one.
            removeSharedTags();
        }
    }

    /** Deletes the tags that runs share if there is no other run, and returns whether that is so. */
    private boolean removeSharedTags() {
        Retries retries = new Retries(watching);
        while (true) {
            List<Tag> tags = api.tags();
            if (!tags.stream().flatMap(tag -> RunId.ofTag(tag.name()).stream()).allMatch(run::equals)) {
                return false;
            }
            try {
                for (Tag tag : tags) {
                    if (RunId.isSharedTag(tag.name()) && isUnused(tag)) {
                        // By one attempt: before a second one, another run may have started to use the tag.
                        api.deleteTagOnce(tag.name());
                        retries = new Retries(watching);
                    }
                }
                return true;
            } catch (DigitalOceanException e) {
                retries.await(e);
            }
        }
    }

    /** Somebody else may have given the tag to a resource. */
    private boolean isUnused(Tag tag) {
        return tag.count() == 0 || (tag.countsOnlyDroplets() && !api.hasDropletsOnce(tag.name()));
    }

    private void requireTimeLeft(String why) {
        if (pauses.nanos() > deadline) {
            throw new EnvironmentUnusableException(
                    "Run " + run + " could not be removed: after " + DropletRemoval.LIMIT.toMinutes() + " min " + why,
                    "Check at cloud.digitalocean.com what is left, and then run: nonet down --on digitalocean --run "
                            + run);
        }
    }

    private void requireNoFailure() {
        if (!failures.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Run " + run + " has no droplets any more, but some of its free resources may be left:\n"
                            + failures.values().stream()
                                    .map(Throwable::getMessage)
                                    .collect(Collectors.joining("\n")),
                    "Remove them once the API allows it: nonet down --on digitalocean --run " + run,
                    failures.values().iterator().next());
        }
    }

    private void requireNoForeignDroplets() {
        List<Droplet> others = droplets.ofOthers();
        if (!others.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Run " + run + " is removed, except for its tag " + run.tag() + ": "
                            + others.stream().map(Droplet::label).collect(Collectors.joining(", "))
                            + " have this tag, but no other tag of Nonet, so they were not created for the run.",
                    "Remove the tag from them, or delete them if they belong to the run; then remove the run again.");
        }
    }

    /** The pauses for free resources, during which droplets that appear late are deleted. */
    private final class Watching implements Pauses {
        @Override
        public long nanos() {
            return pauses.nanos();
        }

        @Override
        public void pause(Duration length) {
            long end = nanos() + length.toNanos();
            do {
                pauses.pause(Collections.min(List.of(Duration.ofNanos(end - nanos()), DropletRemoval.POLL)));
                droplets.await();
            } while (nanos() < end);
        }
    }
}
