package io.nonet.digitalocean.internal;

import io.nonet.digitalocean.internal.api.ApiValue.Droplet;
import io.nonet.digitalocean.internal.api.ApiValue.Firewall;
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

    /** Leaves out the droplets, firewalls, VPCs, keys and tags of others. */
    public RunResources {
        droplets = owned(run, droplets);
        firewalls = run.own(firewalls);
        vpcs = run.own(vpcs);
        keys = run.own(keys);
        tags = tags.stream()
                .filter(tag -> tag.name().equals(run.tag()))
                .limit(1)
                .toList();
    }

    /** Only the droplets of a run. */
    static RunResources ofDroplets(RunId run, List<Droplet> droplets) {
        return new RunResources(run, droplets, List.of(), List.of(), List.of(), List.of());
    }

    /** The droplets of one run, by ID. */
    static List<Droplet> droplets(DigitalOceanApi api, RunId run) {
        return owned(run, api.droplets(run.tag()));
    }

    /** The resources of all runs that have any, oldest run first. */
    static List<RunResources> all(DigitalOceanApi api) {
        return byRun(api.droplets(), api.firewalls(), api.vpcs(), api.keys(), api.tags());
    }

    /** Only the droplets of all runs that have any, oldest run first. Asks for no other kind of resource. */
    static List<RunResources> allDroplets(DigitalOceanApi api) {
        return byRun(api.droplets(), List.of(), List.of(), List.of(), List.of()).stream()
                .filter(found -> !found.droplets().isEmpty())
                .toList();
    }

    private static List<RunResources> byRun(
            List<Droplet> droplets, List<Firewall> firewalls, List<Vpc> vpcs, List<SshKey> keys, List<Tag> tags) {
        Stream<RunId> named = Stream.of(firewalls, vpcs, keys)
                .flatMap(List::stream)
                .flatMap(resource -> RunId.ofResourceName(resource.name()).stream());
        Stream<RunId> tagged = Stream.concat(
                        tags.stream().map(Tag::name), droplets.stream().flatMap(droplet -> droplet.tags().stream()))
                .flatMap(tag -> RunId.ofTag(tag).stream());
        return Stream.concat(named, tagged)
                .distinct()
                .sorted(Comparator.comparing(RunId::started).thenComparing(RunId::toString))
                .map(run -> new RunResources(run, droplets, firewalls, vpcs, keys, tags))
                .toList();
    }

    /** Removes duplicates, too: if a list changes between two pages, both may contain the same droplet. */
    private static List<Droplet> owned(RunId run, List<Droplet> listed) {
        Map<Long, Droplet> byId = new TreeMap<>();
        listed.stream().filter(run::owns).forEach(droplet -> byId.putIfAbsent(droplet.id(), droplet));
        return List.copyOf(byId.values());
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
