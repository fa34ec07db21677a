package io.nonet.topology.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.Link;

/**
 * A link and the port on which Toxiproxy listens for it. This is the Toxiproxy of the node that connects; if the host
 * connects, it is that of the target node.
 *
 * @param listenPort TCP port on that node
 */
public record ListenedLink(Link link, int listenPort) {
    public ListenedLink {
        requireNonNull(link, "link");
    }

    /**
     * The address and port on which Toxiproxy listens: loopback for connections of its own node, else the node's address,
     * because connections from outside cannot be redirected to loopback.
     *
     * @param address of that node
     */
    public String listen(String address) {
        return (link.fromHost() ? address : "127.0.0.1") + ":" + listenPort;
    }
}
