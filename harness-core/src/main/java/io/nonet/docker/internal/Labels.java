package io.nonet.docker.internal;

import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.topology.NodeSpec;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The labels on a cluster's containers, networks and volumes. Any process finds the cluster by them. */
public final class Labels {
    /** The variable that names the team's repository. */
    static final String REPOSITORY = "NONET_IMAGE_REPOSITORY";

    /** The label with the checksum of an image's recipe. */
    static final String CHECKSUM = "nonet.content";

    /** The label with the name under which an image was built. */
    static final String NAME = "nonet.image";

    public static final String CLUSTER = "nonet.cluster";
    static final String NODE = "nonet.node";
    static final String ROLE = "nonet.role";
    static final String RUN = "nonet.run";
    static final String EXPIRES = "nonet.expires";
    static final String OWNER = "nonet.owner";
    static final String DETACHED = "nonet.detached";
    static final String DIRECTORY = "nonet.directory";
    /** On the network, and beside {@link #CHANGE}: the topology as JSON; see {@link io.nonet.cluster.internal.TopologyText}. */
    static final String TOPOLOGY = "nonet.topology";
    /** Beside {@link #TOPOLOGY}: the {@link HostPorts}. */
    static final String PORTS = "nonet.ports";
    /** On a volume for each change of the nodes: its number, from 1. */
    static final String CHANGE = "nonet.change";
    /** On a volume that exists once the launch has finished. */
    static final String COMPLETE = "nonet.complete";

    /** The {@linkplain Owner#mark mark} of the process that launched the cluster, or that made a temporary container. */
    static final String PROCESS = TemporaryContainer.PROCESS;
    /** On a volume that exists until the cluster is to outlast that process. */
    static final String TEMPORARY = "nonet.temporary";

    /** On the {@link RelayContainer}. */
    static final String RELAY = "nonet.relay";

    /** On a node that publishes no port. */
    static final String UNPUBLISHED = "nonet.unpublished";

    /** On one of the {@link GatewayContainers}: its address. */
    static final String GATEWAY = "nonet.gateway";

    private Labels() {}

    public static Map<String, String> of(String cluster, Lease lease) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put(CLUSTER, cluster);
        labels.put(RUN, lease.run());
        labels.put(EXPIRES, lease.expires().toString());
        labels.put(OWNER, lease.owner().toString());
        labels.put(DETACHED, Boolean.toString(lease.detached()));
        labels.put(DIRECTORY, lease.directory().toString());
        return labels;
    }

    static Map<String, String> ofNode(Map<String, String> ofCluster, NodeSpec node) {
        Map<String, String> labels = new LinkedHashMap<>(ofCluster);
        labels.put(NODE, node.name());
        labels.put(ROLE, node.role().label());
        return labels;
    }

    /** The lease in these labels; empty if its owner or its expiry time is missing or invalid. */
    static Optional<Lease> lease(Map<String, String> labels) {
        try {
            Optional<Owner> owner = Owner.parse(labels.getOrDefault(OWNER, ""))
                    .map(found -> found.withMark(labels.getOrDefault(PROCESS, "")));
            return owner.map(found -> new Lease(
                    labels.getOrDefault(RUN, ""),
                    found,
                    Boolean.parseBoolean(labels.get(DETACHED)),
                    Instant.parse(labels.getOrDefault(EXPIRES, "")),
                    Path.of(labels.getOrDefault(DIRECTORY, "."))));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
