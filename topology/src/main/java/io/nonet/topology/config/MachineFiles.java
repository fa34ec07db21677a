package io.nonet.topology.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Addresses;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Driver;
import io.nonet.topology.Link;
import io.nonet.topology.LinkTable;
import io.nonet.topology.ListenedLink;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.VersionFacts;
import io.nonet.topology.Versions;
import io.nonet.topology.pki.ClusterSecrets;
import io.nonet.topology.pki.Identity;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** Renders the files that turn a bare machine into a node. */
public final class MachineFiles {
    private static final String CA_FILE = "/etc/nonet/tls/ca.pem";
    private static final String CERTIFICATE_FILE = "/etc/nonet/tls/node.pem";
    private static final String KEY_FILE = "/etc/nonet/tls/node-key.pem";

    private static final int SECRET = 0600;
    private static final int PUBLIC = 0644;

    private static final String ENVIRONMENT = "/etc/nonet/machine.env";
    private static final String CONSUL = "/etc/consul.d/consul.json";
    private static final int OFF = -1;

    private final Topology topology;
    private final NodeSpec node;
    private final Addresses addresses;
    private final List<ListenedLink> links;

    /** @param links all links that go through the node's Toxiproxy */
    MachineFiles(Topology topology, NodeSpec node, Addresses addresses, List<ListenedLink> links) {
        this.topology = topology;
        this.node = node;
        this.addresses = addresses;
        this.links = links;
    }

    /**
     * All files of one node: certificates, agent configuration, links, and the environment of its start scripts.
     *
     * <p>The user's own files, and files with a private key or gossip key, have mode 0600; all others 0644. The same arguments
     * always give the same files.
     *
     * @throws TopologyException if the node is not in the topology, or has no address or identity
     */
    public static List<MachineFile> render(
            Topology topology, NodeSpec node, Addresses addresses, ClusterSecrets secrets) {
        var rendered = new MachineFiles(
                topology, node, addresses, LinkTable.of(topology).at(node));
        List<MachineFile> files = new ArrayList<>(certificates(node, secrets));
        files.add(new MachineFile(ENVIRONMENT, rendered.environment(), PUBLIC));
        files.add(new MachineFile("/etc/nonet/link/toxiproxy.json", rendered.proxies(), PUBLIC));
        files.add(new MachineFile("/etc/nonet/link/rules.nft", rendered.packetFilter(), PUBLIC));
        files.add(new MachineFile(CONSUL, rendered.consul(secrets.consulGossipKey()), SECRET));
        if (node.role().runsNomad()) {
            files.add(new MachineFile("/etc/nomad.d/nomad.json", rendered.nomad(secrets.nomadGossipKey()), SECRET));
        }
        for (Agent agent : Agent.values()) {
            files.addAll(userFiles(agent, topology.configuration(agent, node.role())));
        }
        return List.copyOf(files);
    }

    /** The TLS files of a node: the CA certificate, the node's certificate, and its key. */
    public static List<MachineFile> certificates(NodeSpec node, ClusterSecrets secrets) {
        Identity identity = secrets.of(node);
        return List.of(
                new MachineFile(CA_FILE, secrets.caCertificatePem(), PUBLIC),
                new MachineFile(CERTIFICATE_FILE, identity.certificatePem(), PUBLIC),
                new MachineFile(KEY_FILE, identity.privateKeyPem(), SECRET));
    }

    /**
     * The files of a node that contain an agent's version or depend on it, rendered for another version.
     *
     * @param read returns the current content of a file of the node, by its path
     * @throws TopologyException if it is not a version
     */
    public static List<MachineFile> upgrade(Agent agent, String version, UnaryOperator<String> read) {
        // Also checks the version. The other agent's does not matter here.
        Versions versions = Versions.DEFAULT.with(agent, version);
        String environment = read.apply(ENVIRONMENT)
                .replaceAll("(?m)^(" + variable(agent) + "=).*$", "$1" + Matcher.quoteReplacement(version));
        MachineFile changed = new MachineFile(ENVIRONMENT, environment, PUBLIC);
        if (agent == Agent.NOMAD) {
            return List.of(changed);
        }
        try {
            ObjectNode config = new JsonMapper().readValue(read.apply(CONSUL), ObjectNode.class);
            setVersionKeys(config, versions);
            return List.of(changed, new MachineFile(CONSUL, config.toPrettyString() + "\n", SECRET));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("reading a configuration as JSON", e);
        }
    }

    /**
     * The variables that the machine's start scripts read, as shell assignments. Only the list of servers is quoted: names and versions
     * contain nothing that a shell would expand.
     */
    String environment() {
        List<String> lines = new ArrayList<>();
        lines.add("NODE=" + node.name());
        lines.add("ROLE=" + node.role().label());
        lines.add("CLUSTER=" + topology.name());
        for (Agent agent : Agent.values()) {
            if (agent.runsOn(node.role())) {
                lines.add(variable(agent) + "=" + topology.versions(node).of(agent));
            }
        }
        if (VersionFacts.NEEDS_HOME.holdsOn(topology, node)) {
            lines.add("export HOME=/root");
        }
        if (node.role() == Role.NOMAD_CLIENT) {
            lines.add("DOCKERD=" + (topology.drivers().contains(Driver.DOCKER) ? "yes" : "no"));
            lines.add("NOMAD_SERVERS='"
                    + topology.nomadServers().stream().map(addresses::of).collect(Collectors.joining(" ")) + "'");
        }
        return String.join("\n", lines) + "\n";
    }

    private static String variable(Agent agent) {
        return agent.name() + "_VERSION";
    }

    /**
     * The user's own configuration files. An agent reads the files of its folder in alphabetical order, and later values win. So their
     * names come after those of Nonet's files, including the ones that start scripts write there.
     */
    private static List<MachineFile> userFiles(Agent agent, List<ConfigurationFile> configuration) {
        List<MachineFile> files = new ArrayList<>();
        for (ConfigurationFile file : configuration) {
            String name = file.name().replaceFirst("(?s).*[/\\\\]", "").replaceAll("[^A-Za-z0-9._-]", "-");
            String path = "/etc/%s.d/user-%02d-%s".formatted(agent.label(), files.size() + 1, name);
            files.add(new MachineFile(path, file.text(), SECRET));
        }
        return files;
    }

    String consul(String gossipKey) {
        String ip = addresses.of(node);
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        config.put("node_name", node.name());
        config.put("datacenter", topology.datacenter());
        config.put("data_dir", "/var/lib/consul");
        if (node.role() == Role.CONSUL_SERVER) {
            config.put("server", true);
            config.put("bootstrap_expect", topology.consulServers().size());
            config.putObject("connect").put("enabled", false);
        }
        config.put("bind_addr", ip);
        config.put("advertise_addr", ip);
        config.put("client_addr", "127.0.0.1");
        config.putObject("addresses").put("https", "127.0.0.1 " + ip).put("dns", "127.0.0.1");
        config.putObject("ports")
                .put("http", OFF)
                .put("https", Port.CONSUL_HTTPS.number())
                .put("grpc", OFF)
                .put("serf_lan", Port.CONSUL_SERF.number())
                .put("serf_wan", OFF)
                .put("server", Port.CONSUL_RPC.number())
                .put("dns", Port.CONSUL_DNS.number());
        setVersionKeys(config, topology.versions(node));
        config.put("encrypt", gossipKey);
        putCertificates(config.withObject("/tls/defaults"))
                .put("verify_incoming", true)
                .put("verify_outgoing", true);
        config.withObject("/tls/internal_rpc").put("verify_server_hostname", true);
        config.putObject("ui_config").put("enabled", true);
        List<String> servers = othersOf(topology.consulServers());
        if (!servers.isEmpty()) {
            servers.forEach(config.putArray("retry_join")::add);
            config.put("retry_interval", "1s");
        }
        config.putObject("performance").put("raft_multiplier", topology.raftMultiplier());
        config.put("disable_update_check", true);
        config.put("leave_on_terminate", false);
        config.put("log_level", "INFO");
        return config.toPrettyString() + "\n";
    }

    /** Sets or removes the keys that only some versions of Consul know. */
    private static void setVersionKeys(ObjectNode config, Versions versions) {
        ObjectNode ports = config.withObject("/ports");
        if (versions.hasGrpcTlsPort()) {
            ports.put("grpc_tls", OFF);
        } else {
            ports.remove("grpc_tls");
        }
    }

    private static ObjectNode putCertificates(ObjectNode tls) {
        return tls.put("ca_file", CA_FILE).put("cert_file", CERTIFICATE_FILE).put("key_file", KEY_FILE);
    }

    String nomad(String gossipKey) {
        String ip = addresses.of(node);
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        config.put("name", node.name());
        config.put("region", topology.region());
        config.put("datacenter", topology.datacenter());
        config.put("data_dir", "/var/lib/nomad");
        config.put("bind_addr", ip);
        config.putObject("addresses")
                .put("http", "127.0.0.1 " + ip)
                .put("rpc", ip)
                .put("serf", ip);
        config.putObject("advertise").put("http", ip).put("rpc", ip).put("serf", ip);
        putCertificates(config.putObject("tls"))
                .put("http", true)
                .put("rpc", true)
                .put("verify_server_hostname", true)
                .put("verify_https_client", true);
        // The Consul agent on this node. For joining, Nomad uses the addresses below, which work without Consul.
        putCertificates(config.putObject("consul"))
                .put("address", endpoint("127.0.0.1", Port.CONSUL_HTTPS))
                .put("ssl", true)
                .put("server_auto_join", false)
                .put("client_auto_join", false);
        if (node.role() == Role.NOMAD_SERVER) {
            putServer(config.putObject("server"), gossipKey);
        } else {
            putClient(config.putObject("client"));
            putPlugins(config, topology.drivers());
        }
        config.putObject("ui").put("enabled", true);
        config.put("disable_update_check", true);
        config.put("leave_on_terminate", false);
        config.put("leave_on_interrupt", false);
        config.put("log_level", "INFO");
        return config.toPrettyString() + "\n";
    }

    private void putServer(ObjectNode server, String gossipKey) {
        server.put("enabled", true);
        server.put("bootstrap_expect", topology.nomadServers().size());
        server.put("encrypt", gossipKey);
        server.put("raft_multiplier", topology.raftMultiplier());
        List<String> others = othersOf(topology.nomadServers());
        if (!others.isEmpty()) {
            ObjectNode join = server.putObject("server_join").put("retry_interval", "1s");
            var servers = join.putArray("retry_join");
            others.forEach(ip -> servers.add(endpoint(ip, Port.NOMAD_SERF)));
        }
    }

    private void putClient(ObjectNode client) {
        client.put("enabled", true);
        var servers = client.putArray("servers");
        topology.nomadServers().forEach(server -> servers.add(endpoint(addresses.of(server), Port.NOMAD_RPC)));
        client.putObject("reserved").put("reserved_ports", reservedPorts());
        String drivers = topology.drivers().stream().map(Driver::label).collect(Collectors.joining(","));
        client.putObject("options")
                // These ask the metadata services of clouds, and would delay the start until they time out.
                .put("fingerprint.denylist", "env_aws,env_gce,env_azure,env_digitalocean")
                .put("driver.allowlist", drivers);
    }

    /** The ports of the node's Toxiproxy. Without this, Nomad would give those from 20000 up to tasks. */
    private String reservedPorts() {
        int first = links.get(0).listenPort();
        int last = links.get(links.size() - 1).listenPort();
        return Port.TOXIPROXY_CONTROL.number() + "," + first + "-" + last;
    }

    private static void putPlugins(ObjectNode config, Set<Driver> drivers) {
        if (drivers.contains(Driver.RAW_EXEC)) {
            config.withObject("/plugin/raw_exec/config").put("enabled", true);
        }
        if (drivers.contains(Driver.DOCKER)) {
            ObjectNode docker = config.withObject("/plugin/docker/config").put("allow_privileged", false);
            docker.putObject("volumes").put("enabled", true);
            // Keep images that no task uses: without access to a registry they could not be pulled again.
            docker.putObject("gc").put("image", false);
        }
    }

    /** The addresses of these nodes without this one: an agent that reached only itself would find the others late. */
    private List<String> othersOf(List<NodeSpec> nodes) {
        return nodes.stream()
                .filter(other -> !other.equals(node))
                .map(addresses::of)
                .toList();
    }

    private static String endpoint(String ip, Port port) {
        return ip + ":" + port.number();
    }

    /** The configuration of Toxiproxy: one proxy for each link. */
    String proxies() {
        ArrayNode proxies = JsonNodeFactory.instance.arrayNode();
        for (ListenedLink listened : links) {
            Link link = listened.link();
            proxies.addObject()
                    .put("name", link.name())
                    .put("listen", listened.listen(addresses.of(node)))
                    .put("upstream", endpoint(addresses.of(link.to()), link.port()))
                    .put("enabled", true);
        }
        return proxies.toPrettyString() + "\n";
    }

    /**
     * The rules of the packet filter, for nft. They redirect the connections to the proxies, and block nodes and tasks from the host's
     * proxies and from Toxiproxy's control port. Loading them again replaces them.
     */
    String packetFilter() {
        // Engines differ in the source address of what comes through a published port. Tasks use their bridges, not
        // eth0.
        String fromHost = "iifname \"eth*\" ip daddr " + addresses.of(node) + " ip saddr != { "
                + String.join(", ", addresses.byNode().values()) + " }";
        String redirected = forHostLinks(listened -> listened.link().port().number() + " : " + listened.listenPort());
        String gossip = Port.CONSUL_SERF.number() + ", " + Port.NOMAD_SERF.number();
        String guarded = Port.TOXIPROXY_CONTROL.number() + ", "
                + forHostLinks(listened -> Integer.toString(listened.listenPort()));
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

                  chain answer_probes {
                    type filter hook input priority -10; policy accept;
                    # What /usr/local/lib/nonet/probe of another node sends: "nonet-pr…", 16 bytes. No agent sees it.
                    udp dport { %s } udp length 24 @th,64,64 0x6e6f6e65742d7072 reject with icmp type port-unreachable
                  }
                }
                """.formatted(redirects(), fromHost, redirected, guarded, fromHost, guarded, guarded, gossip);
    }

    /** The elements of the map {@code redirects}: address, port and listen port of each link that the node opens. */
    private String redirects() {
        StringJoiner elements = new StringJoiner(",\n", "    elements = {\n", "\n    }\n");
        elements.setEmptyValue(""); // nft refuses an empty list
        for (ListenedLink listened : links) {
            Link link = listened.link();
            if (!link.fromHost()) {
                String target = addresses.of(link.to()) + " . " + link.port().number();
                elements.add("      " + target + " : " + listened.listenPort());
            }
        }
        return elements.toString();
    }

    /** A list with one item for each link that the host opens. */
    private String forHostLinks(Function<ListenedLink, String> item) {
        return links.stream()
                .filter(listened -> listened.link().fromHost())
                .map(item)
                .collect(Collectors.joining(", "));
    }
}
