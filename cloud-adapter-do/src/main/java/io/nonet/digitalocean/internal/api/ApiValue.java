package io.nonet.digitalocean.internal.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An object in the API's answers, where field names are in snake_case. */
@JsonNaming(SnakeCaseStrategy.class)
public interface ApiValue {
    interface Named extends ApiValue {
        String name();
    }

    /** The account of a token; {@code dropletLimit} is the number of droplets that it may have at once. */
    record Account(int dropletLimit, String status, String statusMessage) implements ApiValue {}

    /** An operation on a droplet; {@code status} is {@code in-progress}, {@code completed} or {@code errored}. */
    record Action(long id, String status) implements ApiValue {
        public boolean isErrored() {
            return status.equals("errored");
        }
    }

    /**
     * A virtual machine.
     *
     * @param name not unique
     * @param status {@code new}, {@code active}, {@code off} or {@code archive}
     * @param networks have no addresses at first
     */
    record Droplet(long id, String name, String status, Networks networks, List<String> tags, Cost size)
            implements Named {
        public record Networks(List<Address> v4) implements ApiValue {
            public Networks {
                v4 = List.copyOf(v4);
            }
        }

        /** An address; {@code type} is {@code public} or {@code private}. */
        public record Address(String ipAddress, String type) implements ApiValue {}

        /** The price in US dollars an hour; null if the API does not say. */
        public record Cost(@Nullable BigDecimal priceHourly) implements ApiValue {}

        public Droplet {
            networks = requireNonNullElse(networks, new Networks(List.of()));
            tags = List.copyOf(tags);
            size = requireNonNullElse(size, new Cost(null));
        }

        /** Returns its name and ID for messages, such as {@code consul-0 (17)}. */
        public String label() {
            return name + " (" + id + ")";
        }

        /** Whether it is active and has both addresses. */
        public boolean isReady() {
            return state().equals("active");
        }

        /** The status and the missing addresses, such as {@code active without a public address}. */
        public String state() {
            return status
                    + (publicAddress().isEmpty() ? " without a public address" : "")
                    + (privateAddress().isEmpty() ? " without a private address" : "");
        }

        /** The address for the operator; empty at first. */
        public Optional<String> publicAddress() {
            return address("public");
        }

        /** The address for the other nodes; empty at first. */
        public Optional<String> privateAddress() {
            return address("private");
        }

        /** The price in US dollars an hour; 0 if the API does not say. */
        public BigDecimal priceHourly() {
            return requireNonNullElse(size.priceHourly(), BigDecimal.ZERO);
        }

        private Optional<String> address(String type) {
            return networks.v4().stream()
                    .filter(address -> address.type().equals(type))
                    .map(Address::ipAddress)
                    .filter(address -> !address.isEmpty())
                    .findFirst();
        }
    }

    /**
     * A firewall.
     *
     * @param status {@code waiting}, {@code succeeded} or {@code failed}
     * @param pendingChanges the droplets that do not have its rules yet
     */
    record Firewall(String id, String name, String status, List<Change> pendingChanges) implements Named {
        /** A droplet whose rules are being changed. */
        public record Change(long dropletId) implements ApiValue {}

        public Firewall {
            pendingChanges = List.copyOf(pendingChanges);
        }
    }

    /**
     * An image that droplets boot from.
     *
     * @param slug empty for an image that is being retired
     * @param regions the slugs of the regions that have it
     */
    record Image(long id, String slug, String distribution, String status, List<String> regions) implements ApiValue {
        public Image {
            regions = List.copyOf(regions);
        }

        /** Whether new droplets in a region can boot from it. */
        public boolean isIn(String region) {
            return !slug.isEmpty() && status.equals("available") && regions.contains(region);
        }
    }

    record Region(String slug, boolean available) implements ApiValue {}

    /**
     * A size of droplets.
     *
     * @param priceHourly in US dollars
     * @param regions the slugs of the regions that have it
     * @param available whether new droplets can have this size
     */
    record Size(
            String slug,
            BigDecimal priceHourly,
            List<String> regions,
            boolean available,
            @Nullable JsonNode gpuInfo) implements ApiValue {
        public Size {
            regions = List.copyOf(regions);
        }

        /** Whether new droplets in a region can have this size. */
        public boolean isIn(String region) {
            return available && regions.contains(region);
        }

        public boolean hasGpu() {
            return slug.startsWith("gpu")
                    || (gpuInfo != null && gpuInfo.path("count").asInt(0) > 0);
        }
    }

    /** A public SSH key of the account, for new droplets. */
    record SshKey(long id, String name, String publicKey) implements Named {}

    /** A tag of resources. */
    record Tag(String name, @Nullable Resources resources) implements Named {
        public record Resources(int count, @Nullable Resources droplets) implements ApiValue {}

        /** The number of resources with the tag, which the API may update late; -1 if it does not say. */
        public int count() {
            return resources == null ? -1 : resources.count();
        }

        /** Whether all that it counts are droplets, and not volumes or images. */
        public boolean countsOnlyDroplets() {
            Resources droplets = resources == null ? null : resources.droplets();
            return droplets != null && droplets.count() == count();
        }
    }

    /** A private network; {@code ipRange} is in CIDR notation. */
    record Vpc(String id, String name, String region, String ipRange) implements Named {
        /** A resource in a VPC, such as {@code do:droplet:17}. */
        public record Member(String urn) implements ApiValue {}
    }
}
