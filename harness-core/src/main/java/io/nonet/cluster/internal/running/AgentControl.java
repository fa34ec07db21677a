package io.nonet.cluster.internal.running;

import io.nonet.client.AutopilotHealth;
import io.nonet.client.GossipKeyring;
import io.nonet.client.Member;
import io.nonet.client.RaftConfiguration;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The operations on a running cluster that differ between Consul and Nomad: API calls, tokens, readiness checks and the reset between
 * tests. {@link AgentSystem} has the rest.
 */
public interface AgentControl {

    List<NodeSpec> gossiping();

    /** Makes a call that an agent answers without asking a server. */
    void ping(NodeSpec node, Duration limit);

    /** The leader's address, as an agent knows it. */
    Optional<String> leader(NodeSpec asked, Duration limit);

    List<Member> members(NodeSpec node, Duration limit);

    void join(NodeSpec node, NodeSpec other);

    AgentStatus self(NodeSpec node);

    RaftConfiguration configuration(NodeSpec server);

    AutopilotHealth autopilot();

    GossipKeyring keyring(NodeSpec server);

    /** With ACLs, creates those of Nonet's tokens that do not exist. Needs a leader; safe to repeat. */
    void createTokens();

    /** What must hold in a ready cluster, besides an agreed leader and healthy servers. Cheap checks come first. */
    List<ReadyCondition> conditions();
}
