package io.nonet.cluster.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.client.ApiException;
import io.nonet.client.AutopilotHealth;
import io.nonet.client.GossipKeyring;
import io.nonet.client.Member;
import io.nonet.client.RaftConfiguration;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulAcl;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.consul.KeyValues;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.ConsulNames;
import io.nonet.topology.internal.TokenNames;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Implements {@link AgentControl} for the Consul agents of a running cluster. */
public record ConsulControl(Cluster cluster, Machines machines, ClusterCredentials credentials)
        implements AgentControl {
    private static final String KEY = "nonet/ready";

    @Override
    public List<NodeSpec> gossiping() {
        return cluster.topology().nodes(Agent.CONSUL);
    }

    /**
     * Not {@code /v1/agent/self}: it waits for a lock that anti-entropy holds while it calls a leader that it cannot reach
     * ({@code agent/local/state.go} of Consul 1.14). Without a token, which the agent might have to ask a server about.
     */
    @Override
    public void ping(NodeSpec node, Duration limit) {
        cluster.consul(node).withCallTimeout(limit).withToken("").agent().members();
    }

    @Override
    public Optional<String> leader(NodeSpec asked, Duration limit) {
        return cluster.consul(asked).withCallTimeout(limit).status().leader();
    }

    @Override
    public List<Member> members(NodeSpec node, Duration limit) {
        return cluster.consul(node).withCallTimeout(limit).agent().members().stream()
                .map(one ->
                        new Member(ConsulNames.nodeOf(one.name()), one.address(), one.port(), one.tags(), one.status()))
                .toList();
    }

    @Override
    public void join(NodeSpec node, NodeSpec other) {
        cluster.consul(node).agent().join(machines.of(other).address());
    }

    @Override
    public AgentStatus self(NodeSpec node) {
        var self = cluster.consul(node).agent().self();
        return new AgentStatus(self.config().version(), self.raft());
    }

    @Override
    public RaftConfiguration configuration(NodeSpec server) {
        return cluster.consul(server).with(Consistency.STALE).operator().raftConfiguration();
    }

    @Override
    public AutopilotHealth autopilot() {
        return cluster.consul().operator().autopilotHealth();
    }

    @Override
    public GossipKeyring keyring(NodeSpec server) {
        return cluster.consul(server).agent().keyring();
    }

    @Override
    public void createTokens() {
        createMissingTokens();
        if (credentials.areUsersFiles(Agent.CONSUL)) {
            return;
        }
        // An agent whose token was refused registers nothing more for up to 30 s, unless its token changes.
        Parallel.forEach(gossiping(), node -> {
            ConsulAcl agent = cluster.consul(node).acl();
            agent.setAgentToken("");
            agent.setAgentToken(credentials.token(TokenNames.of(Agent.CONSUL, node)));
        });
    }

    public void createMissingTokens() {
        Parallel.forEach(missingTokens(), this::createToken);
    }

    /** A snapshot of another of Nonet's clusters has tokens with the same names, and other secrets. */
    public void createUnknownTokens() {
        for (String name : credentials.consulTokens().keySet()) {
            if (!name.equals(TokenNames.ANONYMOUS)) {
                try {
                    cluster.consul().withToken(credentials.token(name)).acl().self();
                } catch (ApiException unknown) {
                    createToken(name);
                }
            }
        }
    }

    private void createToken(String name) {
        ConsulAcl acl = cluster.consul().acl();
        String rules = requireNonNull(credentials.consulTokens().get(name));
        if (name.equals(TokenNames.ANONYMOUS)) {
            acl.allowAnonymous(TokenNames.inConsul(name), rules);
        } else {
            acl.createToken(TokenNames.inConsul(name), rules, credentials.token(name));
        }
    }

    /** The anonymous token always exists, and counts as missing without its policy. */
    private List<String> missingTokens() {
        if (!credentials.hasAcls(Agent.CONSUL)) {
            return List.of();
        }
        ConsulAcl acl = cluster.consul().acl();
        Collection<String> existing = acl.tokens().values();
        return credentials.consulTokens().keySet().stream()
                .filter(name -> !(name.equals(TokenNames.ANONYMOUS) ? acl.anonymousPolicies() : existing)
                        .contains(TokenNames.inConsul(name)))
                .toList();
    }

    @Override
    public List<ReadyCondition> conditions() {
        return credentials.hasVerbatimFiles()
                ? List.of(this::keyValueProblems)
                : List.of(this::tokenProblems, this::keyValueProblems, this::meshProblems);
    }

    private List<String> meshProblems() {
        return cluster.topology().connect()
                        && cluster.consul().connect().trustDomain().isEmpty()
                ? List.of("Connect has no CA yet")
                : List.of();
    }

    private List<String> tokenProblems() {
        return missingTokens().stream()
                .map(name -> name.equals(TokenNames.ANONYMOUS)
                        ? "Consul's anonymous token lacks the policy " + TokenNames.inConsul(name)
                                + ", which sidecars need"
                        : "Consul's token " + TokenNames.inConsul(name) + " was deleted")
                .map(problem -> problem + ". Run nonet heal --name " + cluster.name() + ".")
                .toList();
    }

    private List<String> keyValueProblems() {
        String value = Long.toHexString(System.nanoTime());
        KeyValues kv = cluster.consul().kv();
        kv.put(KEY, value);
        String read = kv.get(KEY, Consistency.CONSISTENT).map(KeyValue::text).orElse("nothing");
        return read.equals(value) ? List.of() : List.of("KV " + KEY + ": wrote " + value + ", read " + read);
    }
}
