package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The configuration that Consul agents in server mode and in client mode share. */
public abstract class ConsulComponent implements Component {
    /** The gRPC ports that a Consul agent opens for Connect, without and with TLS. */
    static final int GRPC = 8502;

    public static final int GRPC_TLS = 8503;

    private static final int OFF = -1;

    /** Consul elects a leader within 2 s times its Raft multiplier, and Nomad waits 5 s for an answer of Consul. */
    private static final int LAST_QUICK_MULTIPLIER = 2;

    /**
     * Holds Nomad back at the machine's first start, until Consul has a leader. A Nomad server registers in Consul at once, and without a
     * leader that locks the agent's state. The client in the same process then gets no answer from Consul, and asks again only after 15 s.
     */
    private static final String AWAIT_LEADER = """
            [ -e /var/lib/nonet-booted ] || timeout 25 sh -c '
                ask() { path=$1 && shift && curl -fs --cacert %s --cert %s --key %s "$@" "https://127.0.0.1:%d/v1/$path"; }
                /usr/local/lib/nonet/wait-for port %<d
                # The agent itself may try its joins again only after 30 s.
                for server; do until ask agent/join/$server -X PUT; do sleep 0.3; done; done
                until ask status/leader | grep -q :; do sleep 0.3; done' sh %s
            """;

    ConsulComponent() {}

    @Override
    public String service() {
        return Agent.CONSUL.label();
    }

    @Override
    public List<Peers> links(Topology topology) {
        return List.of(
                new Peers(topology.consulServers(), Port.CONSUL_RPC),
                new Peers(topology.nodes(Agent.CONSUL), Port.CONSUL_SERF));
    }

    @Override
    public Optional<Port> api() {
        return Optional.of(Port.CONSUL_HTTPS);
    }

    /** The rights of a node identity. */
    @Override
    public Map<String, List<String>> consulTokens(Topology topology, NodeSpec node) {
        return Map.of(
                TokenNames.of(Agent.CONSUL, node),
                List.of(rule("node", node.name(), "write"), rule("service_prefix", "", "read")));
    }

    /** A line of an ACL policy. */
    public static String rule(String resource, String name, String policy) {
        return "%s \"%s\" { policy = \"%s\" }".formatted(resource, name, policy);
    }

    @Override
    public void write(NodeFiles files) {
        Topology topology = files.topology;
        String ip = files.address();
        files.variable(
                NodeFiles.versionVariable(Agent.CONSUL),
                topology.versions(files.node).consul());
        if (VersionFacts.NEEDS_HOME.holdsOn(topology, files.node)) {
            files.variable("export HOME", "/root");
        }
        files.beforeNomad.add("port:" + Port.CONSUL_HTTPS.number());

        ObjectNode config = files.configuration(NodeFiles.CONSUL);
        config.put("node_name", files.node.name());
        config.put("datacenter", topology.datacenter());
        config.put("data_dir", "/var/lib/consul");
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
        setVersionKeys(config, topology.versions(files.node));

        config.put("encrypt", files.gossipKey(Agent.CONSUL));
        NodeFiles.putCertificates(config.withObject("/tls/defaults"))
                .put("verify_incoming", true)
                .put("verify_outgoing", true);
        config.withObject("/tls/internal_rpc").put("verify_server_hostname", true);
        if (topology.acl()) {
            config.withObject("/acl")
                    .put("enabled", true)
                    .put("default_policy", "deny")
                    .put("down_policy", "extend-cache");
            config.withObject("/acl/tokens").put("agent", files.token(TokenNames.of(Agent.CONSUL, files.node)));
        }

        config.putObject("ui_config").put("enabled", true);
        List<String> servers = files.addressesOfOthers(topology.consulServers());
        if (!servers.isEmpty()) {
            servers.forEach(config.putArray("retry_join")::add);
            config.put("retry_interval", "1s");
        }
        config.putObject("performance").put("raft_multiplier", topology.raftMultiplier());
        config.put("disable_update_check", true);
        config.put("leave_on_terminate", false);
        config.put("log_level", "INFO");
        // With ACLs, Nomad waits for its token, which needs a leader.
        if (files.node.is(Role.NOMAD_SERVER)
                && files.node.is(Role.NOMAD_CLIENT)
                && !topology.acl()
                && topology.raftMultiplier() > LAST_QUICK_MULTIPLIER) {
            String script = AWAIT_LEADER.formatted(
                    NodeFiles.CA_FILE,
                    NodeFiles.CERTIFICATE_FILE,
                    NodeFiles.KEY_FILE,
                    Port.CONSUL_HTTPS.number(),
                    String.join(" ", servers));
            files.file(NodeFiles.startScript(Agent.NOMAD), script, NodeFiles.PUBLIC);
        }
    }

    /** Sets or removes the keys of a configuration that only some versions of Consul know. */
    public static void setVersionKeys(ObjectNode config, Versions versions) {
        ObjectNode ports = config.withObject("/ports");
        if (VersionFacts.GRPC_TLS_PORT.holdsFor(versions.consul())) {
            // Nomad places a sidecar only where this port is open, though Envoy uses the other.
            ports.put("grpc_tls", ports.path("grpc").asInt() == GRPC ? GRPC_TLS : OFF);
        } else {
            ports.remove("grpc_tls");
        }
    }
}
