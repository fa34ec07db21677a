package io.nonet.topology.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.AllowList;
import io.nonet.topology.names.internal.VersionNumber;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Packet filter rules by which a node and its tasks open connections only to other nodes, and to the hosts of {@link Topology#allow}.
 *
 * <p>Unless the cluster is offline, two more things get out: queries to the machine's name servers, and the downloads of images and
 * artifacts. The filter knows a download by the group of its process, which the start scripts give only to the node's Docker engine and to
 * Nomad's downloader. It notes each destination that it refuses. {@link DockerEngine} sees to it that the engine only downloads.
 */
public final class Egress implements Component {
    /** Running clusters know it by this name, offline or not. Its set {@code nodes} has the addresses of the cluster. */
    public static final String TABLE = "inet nonet_offline";

    /** A client's file with a line for each log driver and volume that its {@link DockerEngine} has replaced. */
    public static final String ENGINE_CHANGES = "/run/nonet-engine-changes";

    /** Unlike any group that a task's image is likely to have, and within the range of a user namespace. */
    private static final int FETCH_GROUP = 64646;

    /**
     * All that those programs do has that group. So a download must also begin like one: as TLS, with GET, HEAD or CONNECT, or as SSH or
     * Git. The header of TCP has 8 words with timestamps, and 5 without.
     */
    private static final String DOWNLOADS =
            """
                meta skgid %1$d meta l4proto tcp ct direction original jump download
              }
              chain download {
                ct mark %1$d accept
                tcp flags & psh == 0 accept
                tcp doff 8 @th,256,16 %2$s ct mark set %1$d accept
                tcp doff 5 @th,160,16 %2$s ct mark set %1$d accept
                goto refuse
            """.formatted(FETCH_GROUP, "{ 0x1603, 0x4745, 0x4845, 0x434f, 0x5353, 0x3030 }");

    /**
     * Commands by which a client's filter learns the machine's name servers. Docker's resolver passes queries on from inside the node, and
     * does not tell to whom. So the node asks for the name {@code nonet-dns.test}, and the filter notes where that query would go.
     */
    static final String FIND_NAME_SERVERS = """
            until [ -e %s ]; do sleep 0.05; done && for server in $(sed -n 's/^nameserver  *//p' /etc/nonet/resolv.conf); do
                bash -c 'printf "\\0\\1\\1\\0\\0\\1\\0\\0\\0\\0\\0\\0\\11nonet-dns\\4test\\0\\0\\1\\0\\1" >"/dev/udp/$0/53"' "$server"
            done &""".formatted(Links.STARTED);

    Egress() {}

    /** Whether a cluster has these rules. */
    public static boolean isFiltered(Topology topology) {
        return !topology.allow().contains(AllowList.ALL);
    }

    /** Whether no agent can call anything outside. */
    public static boolean confinesAgents(Topology topology) {
        return topology.allow().isEmpty() && !exemptsClients(topology);
    }

    /** Whether the filter takes all HTTP calls of some Nomad client for downloads. Before 1.5, the client downloads artifacts itself. */
    public static boolean exemptsClients(Topology topology) {
        return isFiltered(topology)
                && !topology.offline()
                && topology.nomadClients().stream()
                        .anyMatch(client -> !VersionNumber.of(
                                        topology.versions(client).nomad())
                                .isAtLeast("1.5.0"));
    }

    /** Whether a client's filter lets calls to a host pass. */
    public enum Reach {
        /** The host is in the cluster, or allowed. */
        OPEN,
        OUTSIDE,
        /** Only the running client can tell, by resolving a name or a variable. */
        UNKNOWN
    }

    /** Tells what can be known without a cluster about a name or an address that a job uses. An empty one is the client itself. */
    public static Reach reach(Topology topology, String given) {
        String host = given.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if (!isFiltered(topology)
                || host.matches("|localhost|127\\.[\\d.]+|0\\.0\\.0\\.0|172\\.26\\.64\\.1")
                || host.matches("\\$\\{(attr\\.unique\\.network\\.ip-address|nomad_(host_)?(ip|addr)_.*)}")
                || host.equals(ClusterNames.ENGINE_GATEWAY)
                || topology.nodes().stream().anyMatch(node -> node.name().equals(host))
                || topology.allow().stream().anyMatch(allowed -> AllowList.covers(allowed, host))) {
            return Reach.OPEN;
        }
        boolean mayBeOpen = AllowList.isAddress(host)
                ? topology.subnet().filter(subnet -> subnet.contains(host)).isPresent()
                : host.contains("${")
                        || topology.allow().stream().anyMatch(AllowList::isAddress)
                        || ClusterNames.domains(topology).stream().anyMatch(domain -> host.endsWith("." + domain));
        return mayBeOpen ? Reach.UNKNOWN : Reach.OUTSIDE;
    }

    @Override
    public String name() {
        return "egress";
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return isFiltered(topology);
    }

    @Override
    public String service() {
        return Links.NAME;
    }

    @Override
    public void write(NodeFiles files) {
        boolean offline = files.topology.offline();
        if (!offline) {
            files.variable("FETCH", List.of("/usr/bin/setpriv", "--regid=" + FETCH_GROUP, "--clear-groups"));
        }
        files.append(Links.RULES, """
                # What the other sets have learnt outlasts a reload.
                table %1$s { set nodes { type ipv4_addr; }; }
                flush table %1$s
                flush set %1$s nodes
                table %1$s {
                  set nodes {
                    type ipv4_addr
                    elements = { %2$s }
                  }
                  # The resolver adds the addresses of allowed names.
                  set allowed { type ipv4_addr; }
                  set name_servers { type ipv4_addr; flags dynamic; size 16; }
                  set refused { type ipv4_addr . inet_service; flags dynamic; size 256; }
                  set refused_pings { type ipv4_addr; flags dynamic; size 256; }
                  chain refuse {
                    meta l4proto { tcp, udp } add @refused { ip daddr . th dport }
                    icmp type echo-request add @refused_pings { ip daddr }
                    meta l4proto tcp reject with tcp reset
                    reject
                  }
                  chain permit {
                    ip daddr @nodes accept
                    ct direction reply accept
                    ct state related accept
                    icmpv6 type != echo-request accept
                    jump more
                    # A connection that is older than these rules, such as that of SSH. No new one begins without a SYN.
                    tcp flags & (syn | ack) != syn accept
                  }
                  chain more {
                %3$s  }
                  # Tells callers at once. After an address was translated, the interface is not known yet.
                  chain check {
                    ct status dnat return
                    oifname != "eth*" return
                    jump permit
                    goto refuse
                  }
                  chain from_node {
                    type filter hook output priority 10; policy accept;
                    jump check
                  }
                  chain from_bridges {
                    type filter hook forward priority 10; policy accept;
                    jump check
                  }
                  chain leaving {
                    type filter hook postrouting priority 200; policy accept;
                    ct status ! dnat accept
                    oifname != "eth*" accept
                    ip daddr @nodes accept
                    ct direction reply accept
                    drop
                  }
                  # The resolver of the host's engine is on the node's loopback interface, and may ask from outside the node.
                  chain engine_resolver {
                    type filter hook output priority -150; policy accept;
                    %4$s
                  }
                }
                """.formatted(
                        TABLE,
                        String.join(", ", files.addresses.byNode().values()),
                        offline ? "" : more(files),
                        offline ? "ip daddr 127.0.0.11 reject" : ""));
    }

    private static String more(NodeFiles files) {
        List<String> rules = new ArrayList<>(List.of(
                "udp dport 53 @th,160,80 0x096e6f6e65742d646e73 add @name_servers { ip daddr } reject",
                // A node without tasks has no resolver of Nonet's, which would find them.
                (files.node.is(Role.NOMAD_CLIENT) ? "ip daddr @name_servers " : "")
                        + "meta l4proto { tcp, udp } th dport 53 accept",
                "# A droplet's system keeps its address and its time.",
                "meta skuid 100-999 udp dport { 67, 123 } accept",
                "ip daddr @allowed accept"));
        files.topology.allow().stream()
                .filter(AllowList::isAddress)
                .forEach(address -> rules.add("ip daddr " + address + " accept"));
        return rules.stream().collect(Collectors.joining("\n    ", "    ", "\n")) + DOWNLOADS;
    }
}
