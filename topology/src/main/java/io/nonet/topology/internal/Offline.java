package io.nonet.topology.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;

/** Packet filter rules by which a node and its tasks open connections only to other nodes. {@link Resolver} keeps their queries inside. */
final class Offline implements Component {
    @Override
    public String name() {
        return "offline";
    }

    @Override
    public boolean isChosenByName() {
        return false;
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return topology.offline();
    }

    @Override
    public String service() {
        return Links.NAME;
    }

    @Override
    public void write(NodeFiles files) {
        files.append(Links.RULES, """
                table inet nonet_offline
                delete table inet nonet_offline
                table inet nonet_offline {
                  set nodes {
                    type ipv4_addr
                    elements = { %s }
                  }
                  # The resolver of the host's engine is on the node's loopback interface, and asks from outside the node.
                  chain engine_resolver {
                    type filter hook output priority -150; policy accept;
                    ip daddr 127.0.0.11 reject
                  }
                  # Tells callers at once. After an address was translated, the interface is not known yet.
                  chain refuse {
                    ct status dnat return
                    ip daddr @nodes return
                    oifname "eth*" ct direction original reject
                  }
                  chain from_node {
                    type filter hook output priority 10; policy accept;
                    jump refuse
                  }
                  chain from_bridges {
                    type filter hook forward priority 10; policy accept;
                    jump refuse
                  }
                  chain leaving {
                    type filter hook postrouting priority 200; policy accept;
                    oifname != "eth*" accept
                    ip daddr @nodes accept
                    ct direction reply accept
                    drop
                  }
                }
                """.formatted(
                        String.join(", ", files.addresses.byNode().values())));
    }
}
