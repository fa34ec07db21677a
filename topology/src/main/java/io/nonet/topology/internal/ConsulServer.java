package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.stream.Stream;

/** Configures a node's Consul agent in server mode. */
final class ConsulServer extends ConsulComponent {
    @Override
    public String name() {
        return Role.CONSUL_SERVER.label();
    }

    /** Consul recognises servers by these alone ({@code verify_server_hostname}). */
    @Override
    public List<String> certificateNames(Topology topology, NodeSpec node) {
        return ClusterNames.domains(topology).stream()
                .map(domain -> "server." + topology.datacenter() + "." + domain)
                .flatMap(server -> Stream.of(server, node.name() + "." + server))
                .toList();
    }

    @Override
    public void write(NodeFiles files) {
        super.write(files);
        ObjectNode config = files.configuration(NodeFiles.CONSUL);
        config.put("server", true);
        config.put("bootstrap_expect", files.topology.consulServers().size());
        config.putObject("connect").put("enabled", files.topology.connect());
        if (files.topology.acl()) {
            config.withObject("/acl/tokens").put("initial_management", files.token(TokenNames.operator(Agent.CONSUL)));
            files.operatorToken(Agent.CONSUL, "CONSUL_HTTP_TOKEN");
        }
    }
}
