package io.nonet.topology.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program or feature that a node runs, such as a Consul server or a Docker engine. It declares all that it needs on the node: files,
 * names in the certificate, connections to other nodes, Linux capabilities and ACL tokens. To add one, write a class and add it to
 * {@link Components}.
 */
public interface Component {
    /** Returns its name in a group's {@code runs}, such as {@code nomad-client}. */
    String name();

    /** Whether a node runs it. A component that is not among the {@code ComponentNames} overrides this with a rule of its own. */
    default boolean runsOn(Topology topology, NodeSpec node) {
        return node.runs().contains(name());
    }

    /** The folder under {@code /etc/service} of the service that runs it. A reset, and healing, start that service if it is down. */
    default String service() {
        return name();
    }

    /** Adds its files to those of a node, and says what Nomad must wait for there. */
    void write(NodeFiles files);

    /** The DNS names that the node's certificate needs. */
    default List<String> certificateNames(Topology topology, NodeSpec node) {
        return List.of();
    }

    /** The connections that it opens to other nodes. Each gets a link, so that faults can cut it. */
    default List<Peers> links(Topology topology) {
        return List.of();
    }

    /** The port of its HTTPS API, which the host reaches through a link. */
    default Optional<Port> api() {
        return Optional.empty();
    }

    /** The Linux capabilities that a container needs for it, beyond the usual ones, such as {@code SYS_ADMIN}; or {@code ALL}. */
    default List<String> capabilities(NodeSpec node) {
        return List.of();
    }

    /** Returns the Consul tokens that it needs in a cluster with ACLs, by name, each with its rules. Components that name the same token share it. */
    default Map<String, List<String>> consulTokens(Topology topology, NodeSpec node) {
        return Map.of();
    }

    /** The nodes to which a component connects on one port. */
    record Peers(List<NodeSpec> nodes, Port port) {}
}
