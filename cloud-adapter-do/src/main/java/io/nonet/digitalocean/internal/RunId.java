package io.nonet.digitalocean.internal;

import io.nonet.digitalocean.internal.api.ApiValue.Droplet;
import io.nonet.digitalocean.internal.api.ApiValue.Named;
import io.nonet.topology.Role;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The ID of one launch, such as {@code nonet-20300102-030405-1f0c}, and the tags and names by which its resources are found.
 *
 * <p>Droplets have tags. VPCs, firewalls and SSH keys cannot have any, so their names contain the run and its expiry. All tags
 * except {@code nonet} begin with {@code nonet:}, even those for roles. Production clusters in the same account use tags such as
 * {@code consul-server}, by which their firewalls and their {@code retry_join} find members.
 *
 * @param cluster the cluster's name, a DNS label
 * @param started whole seconds
 * @param tail four hexadecimal digits, so that launches in the same second differ
 */
public record RunId(String cluster, Instant started, String tail) {
    /** A tag of every droplet of every run. */
    static final String COMMON_TAG = "nonet";

    private static final String RUN_TAG = "nonet:run-";
    private static final String ROLE_TAG = "nonet:role-";
    private static final Pattern EXPIRES_TAG = Pattern.compile("nonet:expires-(\\d{1,12})");
    private static final Pattern RESOURCE_NAME = Pattern.compile("nonet-run-(.+)-expires-(\\d{1,12})");
    private static final Pattern ID =
            Pattern.compile("([a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?)-(\\d{8}-\\d{6})-([0-9a-f]{4})");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT)
            .withZone(ZoneOffset.UTC)
            .withResolverStyle(ResolverStyle.STRICT);

    /** The ID of a launch that begins now. */
    public static RunId begin(String cluster, Clock clock) {
        String tail = String.format("%04x", new SecureRandom().nextInt(0x10000));
        return new RunId(cluster, clock.instant().truncatedTo(ChronoUnit.SECONDS), tail);
    }

    /** Parses the text of {@link #toString}; empty for anything else, so that no resource of others is taken for ours. */
    public static Optional<RunId> parse(String text) {
        Matcher parts = ID.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(new RunId(parts.group(1), TIME.parse(parts.group(2), Instant::from), parts.group(3)))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return cluster + "-" + TIME.format(started) + "-" + tail;
    }

    /** The tag that only this run's droplets have. */
    String tag() {
        return RUN_TAG + this;
    }

    /** All tags of a new droplet with this role. */
    List<String> tags(Role role, Instant expires) {
        return List.of(COMMON_TAG, tag(), "nonet:expires-" + expires.getEpochSecond(), ROLE_TAG + role.label());
    }

    /** The name of this run's VPC, firewall and SSH key. */
    String resourceName(Instant expires) {
        return "nonet-run-" + this + "-expires-" + expires.getEpochSecond();
    }

    /** The run in a tag; empty for other tags. */
    static Optional<RunId> ofTag(String tag) {
        return tag.startsWith(RUN_TAG) ? parse(tag.substring(RUN_TAG.length())) : Optional.empty();
    }

    /** The run in the name of a VPC, firewall or SSH key; empty for names that Nonet did not give. */
    static Optional<RunId> ofResourceName(String name) {
        Matcher parts = RESOURCE_NAME.matcher(name);
        return parts.matches() ? parse(parts.group(1)) : Optional.empty();
    }

    /** The expiry in a tag; empty for other tags. */
    static Optional<Instant> expiryOfTag(String tag) {
        Matcher parts = EXPIRES_TAG.matcher(tag);
        return parts.matches() ? Optional.of(Instant.ofEpochSecond(Long.parseLong(parts.group(1)))) : Optional.empty();
    }

    /** The expiry in the name of a VPC, firewall or SSH key; empty for names that Nonet did not give. */
    static Optional<Instant> expiryOfResourceName(String name) {
        Matcher parts = RESOURCE_NAME.matcher(name);
        return parts.matches() ? Optional.of(Instant.ofEpochSecond(Long.parseLong(parts.group(2)))) : Optional.empty();
    }

    /**
     * Whether a droplet was created for this run: it has the run's tag and at least one of those that runs share, since a user may
     * have removed some. A droplet with only the run's tag got it from somebody else.
     */
    boolean owns(Droplet droplet) {
        return droplet.tags().contains(tag()) && droplet.tags().stream().anyMatch(RunId::isSharedTag);
    }

    /** Those of the VPCs, firewalls or SSH keys that were created for this run. */
    <T extends Named> List<T> own(List<T> resources) {
        return resources.stream()
                .filter(resource -> ofResourceName(resource.name()).equals(Optional.of(this)))
                .toList();
    }

    /** Whether several runs can have this tag; the last of them to be removed deletes it. */
    static boolean isSharedTag(String tag) {
        return tag.equals(COMMON_TAG)
                || expiryOfTag(tag).isPresent()
                || Stream.of(Role.values()).anyMatch(role -> tag.equals(ROLE_TAG + role.label()));
    }
}
