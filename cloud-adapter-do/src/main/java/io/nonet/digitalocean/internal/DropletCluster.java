package io.nonet.digitalocean.internal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Addresses;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The description of a cluster on DigitalOcean, through which one command passes it to the next. It contains no secrets.
 *
 * @param hourly the price of all droplets in US dollars an hour
 * @param range the range of the private network
 * @param binaries where the droplets get their programs; they download them if the file does not say
 * @param operator the address that the firewall admits; empty if the file does not say
 * @param droplets in node order; empty until they are created
 * @param complete whether the launch was finished
 */
record DropletCluster(
        RunId run,
        String region,
        BigDecimal hourly,
        Lease lease,
        Topology topology,
        Subnet range,
        Binaries binaries,
        Optional<OperatorAddress> operator,
        List<NodeDroplet> droplets,
        boolean complete) {
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .withConfigOverride(
                    String.class, text -> text.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .withConfigOverride(List.class, list -> list.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .build();

    /** The fields of {@code droplets.json}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Stored(
            String run,
            String region,
            String dollarsAnHour,
            String range,
            String binaries,
            boolean complete,
            @Nullable StoredOperator operator,
            @Nullable StoredLease lease,
            String topology,
            List<StoredDroplet> droplets) {}

    private record StoredOperator(String address, boolean lookedUp) {}

    private record StoredLease(
            String run, String owner, String mark, boolean detached, String expires, String directory) {}

    private record StoredDroplet(
            String node,
            long id,
            @JsonProperty("public") String publicAddress,
            @JsonProperty("private") String privateAddress) {}

    DropletCluster withDroplets(List<NodeDroplet> created) {
        return new DropletCluster(run, region, hourly, lease, topology, range, binaries, operator, created, complete);
    }

    DropletCluster withOperator(OperatorAddress admitted) {
        return new DropletCluster(
                run, region, hourly, lease, topology, range, binaries, Optional.of(admitted), droplets, complete);
    }

    DropletCluster asComplete() {
        return new DropletCluster(run, region, hourly, lease, topology, range, binaries, operator, droplets, true);
    }

    Addresses addresses() {
        Map<String, String> byNode = new LinkedHashMap<>();
        droplets.forEach(droplet -> byNode.put(droplet.node().name(), droplet.privateAddress()));
        return new Addresses(range, byNode);
    }

    String json() {
        Stored stored = new Stored(
                run.toString(),
                region,
                hourly.toPlainString(),
                range.toString(),
                binaries.name().toLowerCase(Locale.ROOT),
                complete,
                operator.map(admitted -> new StoredOperator(admitted.cidr(), admitted.isLookedUp()))
                        .orElse(null),
                new StoredLease(
                        lease.run(),
                        lease.owner().toString(),
                        RunEnd.markOf(lease.owner()),
                        lease.detached(),
                        lease.expires().toString(),
                        lease.directory().toString()),
                TopologyText.write(topology, new Addresses(range, Map.of())),
                droplets.stream()
                        .map(one -> new StoredDroplet(
                                one.node().name(), one.id(), one.publicAddress(), one.privateAddress()))
                        .toList());
        return JSON.valueToTree(stored).toPrettyString() + "\n";
    }

    /**
     * Parses the text of {@link #json}.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    static DropletCluster read(String text) {
        try {
            Stored stored =
                    Optional.ofNullable(JSON.readValue(text, Stored.class)).orElseThrow(() -> invalid("run"));
            RunId run = RunId.parse(stored.run()).orElseThrow(() -> invalid("run"));
            StoredLease lease = Optional.ofNullable(stored.lease()).orElseThrow(() -> invalid("lease"));
            Topology topology =
                    TopologyText.read(run.cluster(), stored.topology()).orElseThrow(() -> invalid("topology"));
            return new DropletCluster(
                    run,
                    stored.region(),
                    new BigDecimal(stored.dollarsAnHour()),
                    new Lease(
                            lease.run(),
                            Owner.parse(lease.owner()).orElseThrow(() -> invalid("lease.owner")),
                            lease.detached(),
                            Instant.parse(lease.expires()),
                            Path.of(lease.directory())),
                    topology,
                    Subnet.parse(stored.range()),
                    stored.binaries().equals("upload") ? Binaries.UPLOAD : Binaries.DOWNLOAD,
                    Optional.ofNullable(stored.operator())
                            .map(admitted -> new OperatorAddress(admitted.address(), admitted.lookedUp())),
                    stored.droplets().stream()
                            .map(one -> new NodeDroplet(
                                    topology.node(one.node()), one.id(), one.publicAddress(), one.privateAddress()))
                            .toList(),
                    stored.complete());
        } catch (JsonProcessingException | DateTimeException | TopologyException | NumberFormatException e) {
            throw new IllegalArgumentException("not a record of a droplet cluster: " + e.getMessage(), e);
        }
    }

    private static IllegalArgumentException invalid(String field) {
        return new IllegalArgumentException("not a record of a droplet cluster: " + field + " is missing or invalid");
    }
}
