package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A link is the TCP traffic from one node to a port of another, which passes a Toxiproxy so that faults can cut or delay it. The node's
 * Toxiproxy, and the packet filter rules that send the agents' connections through it.
 *
 * <p>The filter takes everything for the host that reaches the node's address from the cluster's network, and from
 * none of its nodes. That includes helper containers.
 */
public final class Links implements Component {
    static final String NAME = "link";
    /** The service loads them before any agent starts. */
    static final String RULES = "/etc/nonet/link/rules.nft";

    /** A script that gives the links their faults again. The service runs it, if it exists, just before it becomes Toxiproxy. */
    public static final String FAULTS = "/etc/nonet/link/faults.sh";

    /** Exists once the service has started since the machine did. */
    public static final String STARTED = "/run/nonet-link-started";

    /** The number of the only group whose processes Toxiproxy's control port serves. No user of a node is in it. */
    private static final int CONTROLLERS = Port.TOXIPROXY_CONTROL.number();

    /** Root puts this before a command that calls Toxiproxy's control port. */
    public static final String AS_CONTROLLER = "chpst -u :0:" + CONTROLLERS;

    /** Replaces the script of the machine image. */
    private static final String RUN = """
            #!/bin/sh
            exec 2>&1
            nft -f %1$s || exit 1
            [ ! -e %2$s ] || . %2$s
            : >%3$s
            export LOG_LEVEL=info
            exec chpst -u toxiproxy /usr/local/bin/toxiproxy-server -host 0.0.0.0 -port %4$s -config /etc/nonet/link/toxiproxy.json
            """.formatted(RULES, FAULTS, STARTED, Port.TOXIPROXY_CONTROL.number());

    Links() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return true;
    }

    /** The capabilities are for the packet filter, and to make an agent's disk fail where Yama restricts tracing. */
    @Override
    public List<String> capabilities(NodeSpec node) {
        return List.of("NET_ADMIN", "SYS_PTRACE");
    }

    @Override
    public void write(NodeFiles files) {
        files.file("/etc/nonet/link/toxiproxy.json", proxies(files), NodeFiles.PUBLIC);
        files.append(RULES, packetFilter(files));
        files.file("/etc/service/link/run", RUN, NodeFiles.EXECUTABLE);
        files.reservedPorts.add(Integer.toString(Port.TOXIPROXY_CONTROL.number()));
        files.reservedPorts.add(
                files.links.get(0).listenPort() + "-" + files.links.getLast().listenPort());
    }

    /** The configuration of Toxiproxy: one proxy for each link. */
    private static String proxies(NodeFiles files) {
        ArrayNode proxies = JsonNodeFactory.instance.arrayNode();
        for (ListenedLink listened : files.links) {
            Link link = listened.link();
            proxies.addObject()
                    .put("name", link.name())
                    .put("listen", listened.listen(files.address()))
                    .put("upstream", NodeFiles.endpoint(files.addresses.of(link.to()), link.port()))
                    .put("enabled", true);
        }
        return proxies.toPrettyString() + "\n";
    }

    /**
     * The rules of the packet filter, for nft. They redirect the connections to the proxies, and block nodes and tasks from the host's
     * proxies, and all but {@link #AS_CONTROLLER} from Toxiproxy's control port. Loading them again replaces them.
     */
    private static String packetFilter(NodeFiles files) {
        // Engines differ in the source address of what comes through a published port. Tasks use their bridges, not
        // eth0.
        String fromHost = "iifname \"eth*\" ip daddr " + files.address() + " ip saddr != { "
                + String.join(", ", files.addresses.byNode().values()) + " }";
        String redirected =
                forHostLinks(files, listened -> listened.link().port().number() + " : " + listened.listenPort());
        String gossip = Port.CONSUL_SERF.number() + ", " + Port.NOMAD_SERF.number();
        String ofHost = forHostLinks(files, listened -> Integer.toString(listened.listenPort()));
        String guarded = Port.TOXIPROXY_CONTROL.number() + ", " + ofHost;
        return """
                table inet nonet
                delete table inet nonet

                table inet nonet {
                  map redirects {
                    type ipv4_addr . inet_service : inet_service
                %s  }

                  chain redirect_links {
                    type nat hook output priority -100; policy accept;
                    # What Toxiproxy itself sends goes out as it is: it would come back to it for ever.
                    meta skuid "toxiproxy" return
                    meta l4proto tcp redirect to : ip daddr . tcp dport map @redirects
                  }

                  chain redirect_host {
                    type nat hook prerouting priority -100; policy accept;
                    # What comes through published ports comes from none of the nodes.
                    %s meta l4proto tcp redirect to : tcp dport map { %s }
                  }

                  chain guard {
                    type filter hook input priority 0; policy accept;
                    tcp dport { %s } %s accept
                    # What comes over SSH comes from the node itself.
                    iifname != "lo" tcp dport { %s } drop
                    tcp dport { %s } meta nfproto ipv6 drop
                  }

                  chain guard_control {
                    type filter hook output priority 0; policy accept;
                    oifname "lo" tcp dport %d jump only_controllers
                  }

                  chain only_controllers {
                    meta skgid %d accept
                    # Others may connect, which tells the agents' scripts that Toxiproxy runs, but send no data.
                    tcp flags & syn == syn accept
                    tcp doff 5 ip length 40 accept
                    tcp doff 8 ip length 52 accept
                    reject with tcp reset
                  }

                  chain answer_probes {
                    type filter hook input priority -10; policy accept;
                    # What /usr/local/lib/nonet/probe of another node sends: "nonet-pr…", 16 bytes. No agent sees it.
                    udp dport { %s } udp length 24 @th,64,64 0x6e6f6e65742d7072 reject with icmp type port-unreachable
                  }
                }
                """.formatted(
                        redirects(files),
                        fromHost,
                        redirected,
                        ofHost,
                        fromHost,
                        guarded,
                        guarded,
                        Port.TOXIPROXY_CONTROL.number(),
                        CONTROLLERS,
                        gossip);
    }

    /** The elements of the map {@code redirects}: address, port and listen port of each link that the node opens. */
    private static String redirects(NodeFiles files) {
        StringJoiner elements = new StringJoiner(",\n", "    elements = {\n", "\n    }\n");
        elements.setEmptyValue(""); // nft refuses an empty list
        for (ListenedLink listened : files.links) {
            Link link = listened.link();
            if (!link.fromHost()) {
                String target =
                        files.addresses.of(link.to()) + " . " + link.port().number();
                elements.add("      " + target + " : " + listened.listenPort());
            }
        }
        return elements.toString();
    }

    /** A list with one item for each link that the host opens. */
    private static String forHostLinks(NodeFiles files, Function<ListenedLink, String> item) {
        return files.links.stream()
                .filter(listened -> listened.link().fromHost())
                .map(item)
                .collect(Collectors.joining(", "));
    }
}
