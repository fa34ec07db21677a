package io.nonet.digitalocean.internal;

import io.nonet.digitalocean.internal.api.ApiValue.Droplet;
import io.nonet.digitalocean.internal.api.ApiValue.Firewall;
import io.nonet.digitalocean.internal.api.ApiValue.Named;
import io.nonet.digitalocean.internal.api.ApiValue.SshKey;
import io.nonet.digitalocean.internal.api.ApiValue.Tag;
import io.nonet.digitalocean.internal.api.ApiValue.Vpc;
import io.nonet.digitalocean.internal.api.DigitalOceanApi;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The existing resources of one run, found by its tag and its names.
 *
 * <p>Finding them costs five API calls, one for each kind of resource. Finding those of all runs costs one more for each run that
 * seems to have droplets without the tag {@code nonet}.
 *
 * @param tags the run's own tag, if it exists
 */
public record RunResources(
        RunId run,
        List<Droplet> droplets,
        List<Firewall> firewalls,
        List<Vpc> vpcs,
        List<SshKey> keys,
        List<Tag> tags) {
    /** When a run expires that has only its tag: later than any launch creates the SSH key, whose name contains the expiry. */
    private static final Duration ONLY_TAG_EXPIRES_AFTER = Duration.ofHours(1);

    /** Leaves out the firewalls, VPCs, keys and tags of others. */
    public RunResources {
        firewalls = named(run, firewalls);
        vpcs = named(run, vpcs);
        keys = named(run, keys);
        tags = tags.stream()
                .filter(tag -> tag.name().equals(run.tag()))
                .limit(1)
                .toList();
    }

    /** The resources of one run. Droplets are listed first, since only they cost money. */
    static RunResources of(DigitalOceanApi api, RunId run) {
        return new RunResources(run, droplets(api, run), api.firewalls(), api.vpcs(), api.keys(), api.tags());
    }

    /** The droplets of one run, by ID. */
    static List<Droplet> droplets(DigitalOceanApi api, RunId run) {
        return owned(run, api.droplets(run.tag()));
    }

    /** The resources of all runs that have any, oldest run first. */
    static List<RunResources> all(DigitalOceanApi api) {
        List<Droplet> droplets = api.droplets(RunId.COMMON_TAG);
        List<Firewall> firewalls = api.firewalls();
        List<Vpc> vpcs = api.vpcs();
        List<SshKey> keys = api.keys();
        List<Tag> tags = api.tags();
        Stream<RunId> named = Stream.of(firewalls, vpcs, keys)
                .flatMap(List::stream)
                .flatMap(resource -> RunId.ofResourceName(resource.name()).stream());
        Stream<RunId> tagged = Stream.concat(
                        tags.stream().map(Tag::name), droplets.stream().flatMap(droplet -> droplet.tags().stream()))
                .flatMap(tag -> RunId.ofTag(tag).stream());
        return Stream.concat(named, tagged)
                .distinct()
                .sorted(Comparator.comparing(RunId::started).thenComparing(RunId::toString))
                .map(run -> new RunResources(run, droplets(api, run, droplets, tags), firewalls, vpcs, keys, tags))
                .toList();
    }

    /** Lists a run's droplets by the run's own tag if somebody may have removed the tag {@code nonet} from some of them. */
    private static List<Droplet> droplets(DigitalOceanApi api, RunId run, List<Droplet> listed, List<Tag> tags) {
        List<Droplet> known = owned(run, listed);
        boolean others = tags.stream()
                .filter(tag -> tag.name().equals(run.tag()))
                .anyMatch(tag -> known.isEmpty() || tag.count() != known.size());
        return others ? droplets(api, run) : known;
    }

    /** Removes duplicates, too: if a list changes between two pages, both may contain the same droplet. */
    private static List<Droplet> owned(RunId run, List<Droplet> listed) {
        Map<Long, Droplet> byId = new TreeMap<>();
        listed.stream().filter(run::owns).forEach(droplet -> byId.putIfAbsent(droplet.id(), droplet));
        return List.copyOf(byId.values());
    }

    private static <T extends Named> List<T> named(RunId run, List<T> resources) {
        return resources.stream()
                .filter(resource -> RunId.ofResourceName(resource.name()).equals(Optional.of(run)))
                .toList();
    }

    RunResources withDroplets(List<Droplet> current) {
        return new RunResources(run, current, firewalls, vpcs, keys, tags);
    }

    boolean isEmpty() {
        return isEmptyExceptTag() && tags.isEmpty();
    }

    /** Whether nothing exists, except perhaps the run's tag. */
    boolean isEmptyExceptTag() {
        return droplets.isEmpty() && firewalls.isEmpty() && vpcs.isEmpty() && keys.isEmpty();
    }

    /** When the run expires; empty if only its tag is left, which does not contain the expiry. */
    public Optional<Instant> expires() {
        Stream<Instant> ofNames = Stream.of(vpcs, firewalls, keys)
                .flatMap(List::stream)
                .flatMap(resource -> RunId.expiryOfResourceName(resource.name()).stream());
        Stream<Instant> ofTags = droplets.stream()
                .flatMap(droplet -> droplet.tags().stream())
                .flatMap(tag -> RunId.expiryOfTag(tag).stream());
        return Stream.concat(ofNames, ofTags).findFirst();
    }

    /** A run that has only its tag expires an hour after its launch. */
    public boolean hasExpired(Instant now) {
        return !expires().orElse(run.started().plus(ONLY_TAG_EXPIRES_AFTER)).isAfter(now);
    }

    /** Whether it was launched at least that long ago. True for zero, even if it is from a computer whose clock is ahead. */
    public boolean isOlderThan(Duration age, Instant now) {
        return age.isZero() || !run.started().plus(age).isAfter(now);
    }

    /** The price of all droplets in US dollars an hour; the other resources are free. */
    public BigDecimal hourly() {
        return droplets.stream().map(Droplet::priceHourly).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Returns a text such as {@code droplets consul-0 (17), consul-1 (18), VPC nonet-run-…; $0.01786 an hour}. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        if (!droplets.isEmpty()) {
            parts.add(droplets.stream().map(Droplet::label).collect(Collectors.joining(", ", "droplets ", "")));
        }
        firewalls.forEach(firewall -> parts.add("firewall " + firewall.name()));
        vpcs.forEach(vpc -> parts.add("VPC " + vpc.name()));
        keys.forEach(key -> parts.add("key " + key.name()));
        tags.forEach(tag -> parts.add("tag " + tag.name()));
        return (parts.isEmpty() ? "nothing" : String.join(", ", parts)) + "; " + Quote.dollars(hourly()) + " an hour";
    }
}
