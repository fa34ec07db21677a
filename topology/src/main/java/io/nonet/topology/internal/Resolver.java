package io.nonet.topology.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.AllowList;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The resolver of a client's tasks: dnsmasq, which asks the node's Consul agent for names in its domains, and the machine's own
 * resolver for all others. So those still resolve while Consul is down.
 *
 * <p>Nothing listens on port 53, which stays free for tasks: the packet filter redirects the queries.
 *
 * <p>At the node's address, port 53 takes only UDP. If a Docker task maps that port, the task gets the queries instead.
 */
final class Resolver implements Component {
    /** The address that jobs know from a usual Docker host. The node has no interface with it. */
    static final String DOCKER_HOST = "172.17.0.1";

    private static final int PORT = 8653;

    @Override
    public String name() {
        return "dns";
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return node.is(Role.NOMAD_CLIENT);
    }

    /** DNS has no tokens, so the agent uses this one for it, and for any other request without a token. */
    @Override
    public Map<String, List<String>> consulTokens(Topology topology, NodeSpec node) {
        List<String> rules = new ArrayList<>(List.of(
                ConsulComponent.rule("node_prefix", "", "read"), ConsulComponent.rule("service_prefix", "", "read")));
        if (VersionFacts.TEMPLATES_SEND_NO_TOKEN.holdsOn(topology, node)) {
            rules.add(ConsulComponent.rule("key_prefix", "", "read"));
        }
        return Map.of(TokenNames.DNS, rules);
    }

    @Override
    public void write(NodeFiles files) {
        boolean hasConsul = files.topology.hasConsul();
        if (hasConsul && files.topology.acl()) {
            files.configuration(NodeFiles.CONSUL).withObject("/acl/tokens").put("default", files.token(TokenNames.DNS));
        }
        files.reservedPorts.add(Integer.toString(PORT));
        files.beforeNomad.add("port:" + PORT + ":" + files.address());
        files.file("/etc/nonet/dns.nft", packetFilter(files.address()), NodeFiles.PUBLIC);
        files.service(name(), """
                nft -f /etc/nonet/dns.nft && /usr/local/lib/nonet/use-resolver %s || exit 1
                # The host's engine may pass queries on to this address, from inside the node. They must not come back here.
                ! grep -q 'ExtServers.*[[ ]%s[] ]' /etc/nonet/resolv.conf || nft insert rule ip nonet_dns from_node ip daddr %<s th dport 53 return
                %s
                exec dnsmasq --keep-in-foreground --log-facility=- --conf-file=/dev/null --pid-file= --user=nobody --no-hosts \\
                    --cache-size=0 --bind-interfaces --listen-address=%s --port=%d %s %s
                """.formatted(
                        ClusterNames.ENGINE_GATEWAY,
                        DOCKER_HOST,
                        files.topology.offline() || !Egress.isFiltered(files.topology) ? "" : Egress.FIND_NAME_SERVERS,
                        files.address(),
                        PORT,
                        otherNames(files),
                        ClusterNames.domains(files.topology).stream()
                                .map(domain -> "--server=/" + domain + "/"
                                        + (hasConsul ? "127.0.0.1#" + Port.CONSUL_DNS.number() : ""))
                                .collect(Collectors.joining(" "))));
    }

    /** The options for names outside of those. Offline, only those of the nodes exist. */
    private static String otherNames(NodeFiles files) {
        if (!files.topology.offline()) {
            // The log tells the names of the addresses that the packet filter has refused.
            return AllowList.names(files.topology.allow()).stream()
                    .map(name -> " '--nftset=/" + name + "/4#" + Egress.TABLE.replace(' ', '#') + "#allowed'")
                    .collect(Collectors.joining("", "--resolv-file=/etc/nonet/resolv.conf --log-queries=extra", ""));
        }
        return files.topology.nodes().stream()
                .map(node -> " --host-record=" + node.name() + "," + files.addresses.of(node))
                .collect(Collectors.joining("", "--no-resolv '--address=/#/'", ""));
    }

    private static String packetFilter(String ip) {
        return """
                table ip nonet_dns
                delete table ip nonet_dns
                table ip nonet_dns {
                  chain to_resolver {
                    ip daddr { %1$s } meta l4proto { tcp, udp } th dport { 53, %4$d } dnat to %2$s:%3$d
                    ip daddr %2$s meta l4proto { tcp, udp } th dport %4$d dnat to %2$s:%3$d
                    # Not TCP: the check of a task that listens on this port would pass without the task.
                    ip daddr %2$s udp dport 53 dnat to %2$s:%3$d
                  }
                  # Both come after the port mappings of tasks.
                  chain from_bridges {
                    type nat hook prerouting priority -90; policy accept;
                    iifname { "docker0", "nomad" } jump to_resolver
                    iifname "br-*" jump to_resolver
                  }
                  chain from_node {
                    type nat hook output priority -90; policy accept;
                    jump to_resolver
                  }
                  chain guard {
                    type filter hook input priority 0; policy accept;
                    ct status dnat accept
                    iifname != "lo" meta l4proto { tcp, udp } th dport %3$d drop
                  }
                }
                """.formatted(DOCKER_HOST + ", " + ClusterNames.ENGINE_GATEWAY, ip, PORT, Port.CONSUL_DNS.number());
    }
}
