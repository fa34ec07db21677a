package io.nonet.cluster;

import io.nonet.client.AutopilotHealth;
import io.nonet.client.GossipKeyring;
import io.nonet.client.Member;
import io.nonet.client.RaftConfiguration;
import io.nonet.cluster.internal.Machine;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The operations on a running cluster that differ between Consul and Nomad: API calls, tokens, readiness checks and the reset between
 * tests. {@link AgentSystem} has the rest.
 */
interface AgentControl {
    static AgentControl of(Cluster cluster, Agent agent) {
        return switch (agent) {
            case CONSUL -> new ConsulControl(cluster);
            case NOMAD -> new NomadControl(cluster);
        };
    }

    List<NodeSpec> gossiping();

    URI url(Machine machine);

    /** Makes a call that an agent answers without asking a server. */
    void ping(NodeSpec node, Duration limit);

    /** The leader's address, as an agent knows it. */
    Optional<String> leader(NodeSpec asked, Duration limit);

    List<Member> members(NodeSpec node, Duration limit);

    void join(NodeSpec node, NodeSpec other);

    AgentSystem.Self self(NodeSpec node);

    RaftConfiguration configuration(NodeSpec server);

    AutopilotHealth autopilot();

    GossipKeyring keyring(NodeSpec server);

    /** With ACLs, creates those of Nonet's tokens that do not exist. Needs a leader; safe to repeat. */
    void createTokens();

    /** What must hold in a ready cluster, besides an agreed leader and healthy servers. Cheap checks come first. */
    List<Readiness.Condition> conditions();

    /** See {@link AgentSystem#removeLeftovers}. */
    List<String> removeLeftovers(Map<String, Set<String>> registrations);
}
