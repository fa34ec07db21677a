package io.nonet.jobs.internal.relay;

import java.net.InetSocketAddress;

/** Where a request goes: an address on the cluster's network, and the node that has it. */
public record Target(String node, String address, int port) {
    public InetSocketAddress socketAddress() {
        return new InetSocketAddress(address, port);
    }

    @Override
    public String toString() {
        return node + " " + address + ":" + port;
    }
}
