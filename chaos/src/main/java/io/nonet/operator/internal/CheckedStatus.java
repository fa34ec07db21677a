package io.nonet.operator.internal;

import io.nonet.cluster.internal.Votes;
import io.nonet.cluster.internal.egress.RefusedCalls;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The status of a cluster, of which machines may be off or gone, as {@link StatusCheck} has found it.
 *
 * @param topology the topology with the versions that the nodes run now
 * @param problems why the cluster is not ready, one sentence each
 * @param nodes all nodes, in the topology's order
 * @param expires when the certificates expire; empty if unknown
 * @param vault empty if the cluster has none, or its machine is down
 * @param voters see {@link Votes#voters}
 * @param warnings about active faults that no longer hold
 * @param refused the calls to the outside that the clients have refused
 */
public record CheckedStatus(
        Topology topology,
        List<String> problems,
        List<NodeStatus> nodes,
        Optional<Instant> expires,
        Optional<AgentStatus> vault,
        Map<Agent, List<String>> voters,
        List<String> warnings,
        RefusedCalls refused) {
    /** The status of an agent or a machine that does not answer. */
    public static final String SILENT = "no answer";
    /** The status of an agent about which no server tells. */
    static final String UNKNOWN = "unknown";

    /** The one of these nodes that leads Consul or Nomad. */
    public static Optional<NodeSpec> leader(List<NodeStatus> nodes, Agent agent) {
        return nodes.stream()
                .filter(node -> node.of(agent).filter(AgentStatus::leader).isPresent())
                .map(NodeStatus::spec)
                .findFirst();
    }

    /**
     * The status of a node.
     *
     * @param address the address that the other nodes use
     * @param consul empty if the machine is down, or runs no Consul
     * @param nomad likewise
     * @param silence present if the machine does not answer, and is not known to be down
     */
    public record NodeStatus(
            NodeSpec spec,
            String address,
            boolean up,
            Optional<AgentStatus> consul,
            Optional<AgentStatus> nomad,
            Optional<String> silence) {
        public Optional<AgentStatus> of(Agent agent) {
            return agent == Agent.CONSUL ? consul : nomad;
        }
    }

    /**
     * The status of an agent.
     *
     * @param url the agent's address for clients on this host
     * @param leader whether most servers name it as the leader
     * @param status {@code no answer} if the agent does not answer, else its status according to the servers, such as {@code alive},
     *     {@code failed} or {@code ready}; {@code unknown} if no server answers
     */
    public record AgentStatus(URI url, boolean leader, String status) {}
}
