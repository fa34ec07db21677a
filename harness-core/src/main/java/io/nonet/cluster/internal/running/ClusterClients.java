package io.nonet.cluster.internal.running;

import io.nonet.client.UnexpectedAnswerException;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.CurrentTopology;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.ServerOrder;
import io.nonet.observe.Observation;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.AgentSecurity;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The API clients of a cluster: it makes them, chooses the servers that they ask, and notes the answers that lack fields. Thread-safe. */
public final class ClusterClients {
    /** This stands in place of a node's name, for the clients that find a server by themselves. */
    public static final String ANY_SERVER = "";

    private final Cluster cluster;
    private final ClusterDirectory directory;
    private final CurrentTopology currentTopology;
    private final Machines machines;
    private final ClusterCredentials credentials;

    private final Map<String, ConsulClient> consul = new ConcurrentHashMap<>();
    private final Map<String, NomadClient> nomad = new ConcurrentHashMap<>();
    private final Set<List<String>> warnedOfFields = ConcurrentHashMap.newKeySet();
    private volatile @Nullable IncompleteAnswer lastIncomplete;
    private volatile Optional<NodeSpec> avoided = Optional.empty();

    private record IncompleteAnswer(long nanos, UnexpectedAnswerException failure) {}

    public ClusterClients(
            Cluster cluster,
            ClusterDirectory directory,
            CurrentTopology currentTopology,
            Machines machines,
            ClusterCredentials credentials) {
        this.cluster = cluster;
        this.directory = directory;
        this.currentTopology = currentTopology;
        this.machines = machines;
        this.credentials = credentials;
    }

    public ConsulClient consul(String node) {
        currentTopology.require(Agent.CONSUL);
        return consul.computeIfAbsent(
                node,
                key -> ConsulClient.atFirstOf(() -> addresses(key, Agent.CONSUL), credentials.tls())
                        .withToken(credentials.operatorToken(Agent.CONSUL).orElse(""))
                        .reportingMissingFields(() -> version(key, Agent.CONSUL), this::recordIncomplete));
    }

    public NomadClient nomad(String node) {
        currentTopology.require(Agent.NOMAD);
        return nomad.computeIfAbsent(
                node,
                key -> NomadClient.atFirstOf(() -> addresses(key, Agent.NOMAD), credentials.tls())
                        .withToken(credentials.operatorToken(Agent.NOMAD).orElse(""))
                        .reportingMissingFields(() -> version(key, Agent.NOMAD), this::recordIncomplete));
    }

    /**
     * From now on the clients of {@link Cluster#consul()} and {@link Cluster#nomad()}, also earlier ones, prefer the servers that are not on this node.
     * Only for a server that you silence or empty by other means than a fault. It replaces an earlier call.
     */
    public void askServersOtherThan(NodeSpec node) {
        avoided = Optional.of(node);
    }

    private List<NodeSpec> asked(String node, Agent agent) {
        if (!node.equals(ANY_SERVER)) {
            return List.of(cluster.topology().node(node));
        }
        List<NodeSpec> servers = cluster.topology().nodes(agent.servers());
        List<NodeSpec> existing = servers.stream()
                .filter(server -> machines.find(server).isPresent())
                .toList();
        return existing.isEmpty()
                ? servers
                : new ServerOrder(existing, Service.of(agent), directory.readFaults()).bestFirst(avoided);
    }

    public List<URI> addresses(String node, Agent agent) {
        return asked(node, agent).stream()
                .map(asked -> machines.of(asked).url(agent))
                .toList();
    }

    private String version(String node, Agent agent) {
        return cluster.topology().versions(asked(node, agent).get(0)).of(agent);
    }

    private void recordIncomplete(UnexpectedAnswerException failure) {
        lastIncomplete = new IncompleteAnswer(cluster.timeline().nanos(), failure);
        if (warnedOfFields.add(failure.missingFields())) {
            cluster.timeline().record(Observation.Step.warning(String.valueOf(failure.getMessage())));
        }
    }

    /**
     * The last answer to any of this cluster's clients that lacked {@linkplain UnexpectedAnswerException#missingFields fields}, even if
     * the caller passed over the exception. What was observed meanwhile may be wrong. The run has a warning for such answers, too.
     *
     * @param nanos a time on the {@link Cluster#timeline}; earlier answers do not count
     */
    public Optional<UnexpectedAnswerException> incompleteAnswerSince(long nanos) {
        return Optional.ofNullable(lastIncomplete)
                .filter(answer -> answer.nanos() >= nanos)
                .map(IncompleteAnswer::failure);
    }

    public void forgetIncompleteAnswer() {
        lastIncomplete = null;
    }

    /** For a cluster whose ACLs you have turned on yourself: the clients that you get from now on have this token. Earlier ones do not. */
    public void useOperatorToken(Agent agent, String secret) {
        credentials.useOperatorToken(agent, secret);
        forgetClients();
    }

    /** From now on the agents have these files, or are getting them. */
    public void follow(AgentSecurity files) {
        credentials.follow(files);
        forgetClients();
    }

    private void forgetClients() {
        consul.clear();
        nomad.clear();
    }
}
