package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Component.Peers;
import java.util.List;
import java.util.Map;

/** Configures a node's Nomad agent in server mode. */
final class NomadServer extends NomadComponent {
    @Override
    public String name() {
        return Role.NOMAD_SERVER.label();
    }

    /** Nomad recognises servers by this alone ({@code verify_server_hostname}). */
    @Override
    public List<String> certificateNames(Topology topology, NodeSpec node) {
        return List.of("server." + topology.region() + ".nomad");
    }

    @Override
    public List<Peers> links(Topology topology) {
        return List.of(
                new Peers(topology.nomadServers(), Port.NOMAD_RPC),
                new Peers(topology.nomadServers(), Port.NOMAD_SERF));
    }

    /** It registers itself, and may look up the other servers. */
    @Override
    public Map<String, List<String>> consulTokens(Topology topology, NodeSpec node) {
        return Map.of(
                TokenNames.of(Agent.NOMAD, node),
                List.of(
                        ConsulComponent.rule("agent", node.name(), "read"),
                        ConsulComponent.rule("node_prefix", "", "read"),
                        ConsulComponent.rule("service", "nomad", "write")));
    }

    @Override
    public void write(NodeFiles files) {
        super.write(files);
        ObjectNode server = files.configuration(NodeFiles.NOMAD).putObject("server");
        server.put("enabled", true);
        server.put("bootstrap_expect", files.topology.nomadServers().size());
        server.put("encrypt", files.gossipKey(Agent.NOMAD));
        server.put("raft_multiplier", files.topology.raftMultiplier());
        List<String> others = files.addressesOfOthers(files.topology.nomadServers());
        if (!others.isEmpty()) {
            ArrayNode join =
                    server.putObject("server_join").put("retry_interval", "1s").putArray("retry_join");
            others.forEach(ip -> join.add(NodeFiles.endpoint(ip, Port.NOMAD_SERF)));
        }
        if (files.topology.acl()) {
            files.operatorToken(Agent.NOMAD, "NOMAD_TOKEN");
        }
    }
}
