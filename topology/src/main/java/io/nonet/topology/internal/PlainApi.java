package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Lets a client's tasks call the agents in plain HTTP. The packet filter redirects their connections to an HAProxy on the same node, which
 * adds mutual TLS and keeps the destination. So nothing plain leaves the node, and no agent has a plain port.
 */
public final class PlainApi implements Component {
    private static final int PORT = 8499;
    private static final int CONSUL_HTTP = 8500;
    /** What tasks call their own node: the loopback, a usual Docker host, and the gateways of Docker's and Nomad's bridges. */
    private static final List<String> OWN_NODE =
            List.of("127.0.0.1", Resolver.DOCKER_HOST, ClusterNames.ENGINE_GATEWAY, "172.26.64.1");

    @Override
    public String name() {
        return "plain-api";
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return topology.plainApi() && node.is(Role.NOMAD_CLIENT);
    }

    @Override
    public void write(NodeFiles files) {
        files.reservedPorts.add(Integer.toString(PORT));
        files.beforeNomad.add("port:" + PORT);
        files.file("/etc/nonet/plain-api.nft", packetFilter(files), NodeFiles.PUBLIC);
        writeProxy(files, List.of());
        files.service(name(), """
                umask 077
                cat %s %s >/etc/nonet/tls/plain-api.pem && nft -f /etc/nonet/plain-api.nft || exit 1
                exec haproxy -db -f /etc/nonet/plain-api.cfg
                """.formatted(NodeFiles.CERTIFICATE_FILE, NodeFiles.KEY_FILE));
    }

    private static String packetFilter(NodeFiles files) {
        return """
                table ip nonet_plain
                delete table ip nonet_plain
                table ip nonet_plain {
                  chain to_proxy {
                    ip daddr { %1$s, %2$s } tcp dport { %3$d, %4$d } redirect to :%5$d
                  }
                  chain from_bridges {
                    type nat hook prerouting priority -110; policy accept;
                    iifname { "docker0", "nomad" } jump to_proxy
                    iifname "br-*" jump to_proxy
                  }
                  chain from_node {
                    type nat hook output priority -110; policy accept;
                    # Toxiproxy carries the host's connections. The mark is that of /usr/local/lib/nonet/probe.
                    meta skuid { "haproxy", "toxiproxy" } return
                    meta mark 0x10 return
                    jump to_proxy
                  }
                  chain guard {
                    type filter hook input priority 0; policy accept;
                    ct status dnat accept
                    iifname != "lo" tcp dport %5$d drop
                  }
                }
                """.formatted(
                        String.join(", ", OWN_NODE),
                        String.join(", ", files.addresses.byNode().values()),
                        CONSUL_HTTP,
                        Port.NOMAD_HTTPS.number(),
                        PORT);
    }

    /**
     * Nomad has one port for both, so a connection that begins with a TLS record is passed on as it is.
     *
     * @param asWritten the systems that run the user's files verbatim. All calls reach them as they are
     */
    public static void writeProxy(NodeFiles files, List<Agent> asWritten) {
        String unchanged = asWritten.stream()
                .map(agent -> "  use_backend as_it_is if { dst_port %d }\n"
                        .formatted(agent == Agent.CONSUL ? CONSUL_HTTP : Port.NOMAD_HTTPS.number()))
                .collect(Collectors.joining());
        String text = """
                global
                  user haproxy
                  nbthread 1
                  maxconn 400
                defaults
                  mode tcp
                  retries 0
                  timeout connect 10s
                  # Longer than a blocking query.
                  timeout client 11m
                  timeout server 11m
                frontend api
                  bind 0.0.0.0:%1$d
                  tcp-request connection reject unless { dst_port %2$d %3$d }
                  tcp-request inspect-delay 1m
                  tcp-request content set-dst ipv4(127.0.0.1) if { dst %5$s }
                  tcp-request content set-dst-port int(%4$d) if { dst_port %2$d }
                  tcp-request content accept if { req.len gt 0 }
                  use_backend as_it_is if { req.payload(0,1) -m bin 16 }
                %7$s  default_backend add_tls
                backend as_it_is
                  server same 0.0.0.0
                backend add_tls
                  server same 0.0.0.0 ssl crt /etc/nonet/tls/plain-api.pem ca-file %6$s verify required verifyhost localhost
                """.formatted(
                        PORT,
                        CONSUL_HTTP,
                        Port.NOMAD_HTTPS.number(),
                        asWritten.contains(Agent.CONSUL) ? CONSUL_HTTP : Port.CONSUL_HTTPS.number(),
                        String.join(" ", OWN_NODE),
                        NodeFiles.CA_FILE,
                        unchanged);
        files.file("/etc/nonet/plain-api.cfg", text, NodeFiles.PUBLIC);
    }
}
