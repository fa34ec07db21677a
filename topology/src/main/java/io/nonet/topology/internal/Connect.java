package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Configures a node for Consul's service mesh: gRPC for Envoy on Nomad clients, and ACL rights on Nomad servers. */
final class Connect implements Component {

    @Override
    public String name() {
        return "connect";
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return topology.connect() && node.runs(Agent.NOMAD);
    }

    @Override
    public String service() {
        return Agent.CONSUL.label();
    }

    /** Servers create the sidecars' tokens, and write the gateways' configuration entries. */
    @Override
    public Map<String, List<String>> consulTokens(Topology topology, NodeSpec node) {
        Map<String, List<String>> tokens = new TreeMap<>();
        if (node.is(Role.NOMAD_SERVER)) {
            tokens.put(TokenNames.of(Agent.NOMAD, node), List.of("acl = \"write\"", "mesh = \"write\""));
        }
        if (node.is(Role.NOMAD_CLIENT) && VersionFacts.SIDECARS_GET_NO_TOKEN.holdsOn(topology, node)) {
            List<String> services = List.of(ConsulComponent.rule("service_prefix", "", "write"));
            // Envoy's stream takes no notice of the agent's default token (hashicorp/nomad#11073). Native tasks use
            // HTTP, which does.
            tokens.put(TokenNames.ANONYMOUS, services);
            tokens.put(TokenNames.DNS, services);
        }
        return tokens;
    }

    /** gRPC stays on the loopback interface. Envoy reaches it through a Unix socket, for which Consul 1.14.3 gives it no TLS. */
    @Override
    public void write(NodeFiles files) {
        if (!files.node.is(Role.NOMAD_CLIENT)) {
            return;
        }
        ObjectNode consul = files.configuration(NodeFiles.CONSUL);
        consul.withObject("/connect").put("enabled", true);
        consul.withObject("/ports").put("grpc", ConsulComponent.GRPC);
        // Before 1.14 the only port has TLS, and Envoy has no certificate for it.
        consul.withObject("/tls/grpc").put("verify_incoming", false);
        ConsulComponent.setVersionKeys(consul, files.topology.versions(files.node));
        files.configuration(NodeFiles.NOMAD)
                .withObject("/consul")
                .put("grpc_address", "127.0.0.1:" + ConsulComponent.GRPC);
        files.reservedPorts.add(ConsulComponent.GRPC + "-" + ConsulComponent.GRPC_TLS);
    }
}
