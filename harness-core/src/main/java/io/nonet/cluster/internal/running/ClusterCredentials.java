package io.nonet.cluster.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.client.MutualTls;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.topology.Agent;
import io.nonet.topology.internal.AgentSecurity;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.TokenNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The tokens and certificates with which Nonet calls the agents of a cluster, and which of these the agents require. Thread-safe. */
public final class ClusterCredentials {
    private final Cluster cluster;
    private final ClusterDirectory directory;
    private final Map<Agent, String> ownTokens = new ConcurrentHashMap<>();
    private @Nullable MutualTls tls;
    private @Nullable Map<String, String> tokens;
    private volatile Optional<AgentSecurity> written = Optional.empty();

    public ClusterCredentials(Cluster cluster, ClusterDirectory directory) {
        this.cluster = cluster;
        this.directory = directory;
    }

    public Optional<String> operatorToken(Agent agent) {
        return written.map(files -> files.needsToken(agent)).orElse(hasAcls(agent))
                ? Optional.of(token(TokenNames.operator(agent)))
                : Optional.ofNullable(ownTokens.get(agent));
    }

    void useOperatorToken(Agent agent, String secret) {
        cluster.timeline().keepSecret(List.of(secret));
        ownTokens.put(agent, secret);
    }

    /** The secret of one of Nonet's tokens. From the first call on, the timeline records none of them. */
    public synchronized String token(String name) {
        if (tokens == null) {
            tokens = directory.readTokens(Components.tokenNames(cluster.topology()));
            cluster.timeline().keepSecret(tokens.values());
        }
        if (hasVerbatimFiles() && !tokens.containsKey(name)) {
            String secret = UUID.randomUUID().toString();
            cluster.timeline().keepSecret(List.of(secret));
            tokens.put(name, secret);
        }
        return requireNonNull(tokens.get(name), name);
    }

    /** Has the tokens read again, since new nodes have new ones. */
    public synchronized void forgetTokens() {
        tokens = null;
    }

    public synchronized MutualTls tls() {
        if (tls == null) {
            Access access = directory.read();
            tls = MutualTls.client(access.operator(), access.caCertificatePem());
        }
        return tls;
    }

    /** Replaces the operator's certificates, in the folder and for all clients. */
    public synchronized void recordAccess(Access access) {
        directory.writeCertificates(access);
        tls().renew(access.operator(), access.caCertificatePem());
    }

    void follow(AgentSecurity files) {
        written = Optional.of(files);
    }

    /** Whether the user's files decide, and not Nonet, what the agents allow. */
    public boolean hasVerbatimFiles() {
        return written.isPresent();
    }

    public boolean areUsersFiles(Agent agent) {
        return written.filter(files -> files.areUsers(agent)).isPresent();
    }

    public boolean hasAcls(Agent agent) {
        return written.map(files -> files.hasAcls(agent))
                .orElse(cluster.topology().acl() && cluster.topology().agents().contains(agent));
    }

    /** The rules of the tokens that its agents have, by their names. */
    public Map<String, String> consulTokens() {
        return written.map(AgentSecurity::consulTokens).orElseGet(() -> Components.consulTokens(cluster.topology()));
    }
}
