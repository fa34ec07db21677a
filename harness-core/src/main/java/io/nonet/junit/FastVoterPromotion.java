package io.nonet.junit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiRequest;
import io.nonet.client.ClientException;
import io.nonet.client.HttpApi;
import io.nonet.client.MutualTls;
import io.nonet.client.RaftServer;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.internal.Repair;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Speeds up the reset of a cluster after a long partition. Autopilot has removed the server that was away, and gives it its vote back only
 * after 10 s of good health, at a check that it makes every 10 s. This turns the first of these off, until it is closed.
 *
 * <p>Only for a cluster that is removed if its reset fails, since the setting may then stay.
 */
final class FastVoterPromotion implements AutoCloseable {
    private static final String SETTINGS = "/v1/operator/autopilot/configuration";

    private final RunningCluster cluster;
    private final Map<Agent, ApiRequest> undo = new ConcurrentHashMap<>();

    FastVoterPromotion(RunningCluster cluster) {
        this.cluster = cluster;
    }

    /** Does nothing if all servers have their votes. */
    void begin() {
        for (AgentSystem system : cluster.systems().all()) {
            try {
                // The return of a server often causes an election.
                Waiting.await("the leaders")
                        .pollInterval(Duration.ofMillis(100))
                        .atMost(Duration.ofSeconds(10))
                        .ignoreExceptionsMatching(
                                e -> e instanceof NoAgreedLeaderException || e instanceof ClientException)
                        .untilAsserted(() -> hurry(system));
            } catch (ConditionTimeoutException e) {
                // The reset waits for the cluster anyway, and says what is wrong.
            }
        }
    }

    private void hurry(AgentSystem system) {
        NodeSpec leader = system.majorityLeader();
        List<RaftServer> voters = system.configuration(leader).servers().stream()
                .filter(RaftServer::voter)
                .toList();
        List<NodeSpec> away = system.servers().stream()
                .filter(server -> voters.stream()
                        .noneMatch(voter -> voter.address()
                                .startsWith(cluster.machines().of(server).address() + ":")))
                .toList();
        if (away.isEmpty()) {
            return;
        }
        Access access = cluster.directory().read();
        HttpApi api = HttpApi.at(system.url(leader), MutualTls.client(access.operator(), access.caCertificatePem()))
                .withHeader(
                        "X-" + system.agent().title() + "-Token",
                        cluster.operatorToken(system.agent()).orElse(""));
        ObjectNode settings = api.get(SETTINGS).send().as(ObjectNode.class);
        undo.putIfAbsent(system.agent(), api.put(SETTINGS).json(settings));
        Repair.perform(
                cluster.timeline(),
                "let " + system.agent().title() + " give votes at once during the reset",
                api.put(SETTINGS).json(settings.deepCopy().put("ServerStabilizationTime", "0s"))::send);
        // Until it has joined again, it knows no leader, and would hold a call of the reset for up to 10 s.
        cluster.clients().askServersOtherThan(away.get(0));
    }

    @Override
    public void close() {
        try {
            undo.values().forEach(ApiRequest::send);
        } catch (ClientException e) {
            throw new StateNotRestoredException(cluster.name(), "could not be restored: " + e.getMessage(), e);
        }
    }
}
