package io.nonet.cluster.internal.running;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nonet.client.ClientException;
import io.nonet.client.HttpApi;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Asks a cluster's agents for their settings, and caches each response for the times when an agent is down. Thread-safe.
 *
 * <p>While a fault is active, an agent that has answered before is not asked again: without a leader, Consul's answer can take seconds,
 * which would be part of what the caller measures.
 */
public final class AgentReports {
    private final Cluster cluster;
    private final ClusterDirectory directory;
    private final Machines machines;
    private final KnownOutages outages;
    private final ClusterCredentials credentials;
    private final ClusterClients clusterClients;
    private final Map<Question, JsonNode> answers = new ConcurrentHashMap<>();

    /** Kept for their connections. */
    private final Map<List<?>, HttpApi> apis = new ConcurrentHashMap<>();

    private record Question(Agent agent, NodeSpec node, String path) {}

    AgentReports(
            Cluster cluster,
            ClusterDirectory directory,
            Machines machines,
            KnownOutages outages,
            ClusterCredentials credentials,
            ClusterClients clusterClients) {
        this.cluster = cluster;
        this.directory = directory;
        this.machines = machines;
        this.outages = outages;
        this.credentials = credentials;
        this.clusterClients = clusterClients;
    }

    AgentTimers timers(Agent agent, List<NodeSpec> nodes) {
        return new AgentTimers(
                agent,
                settings(agent, nodes),
                answers(agent, cluster.topology().nodes(agent.servers()), "/v1/operator/autopilot/configuration")
                        .get(0));
    }

    /** What these agents run with; one missing node if none has ever answered. */
    public List<JsonNode> settings(Agent agent, List<NodeSpec> nodes) {
        String part = agent == Agent.CONSUL ? "DebugConfig" : "config";
        return answers(agent, nodes, "/v1/agent/self").stream()
                .map(self -> self.path(part))
                .toList();
    }

    /** Nomad's list of clients, with the fields that its typed client lacks. */
    JsonNode clients() {
        return api(Agent.NOMAD, ClusterClients.ANY_SERVER)
                .get("/v1/nodes")
                .send()
                .as(JsonNode.class);
    }

    private HttpApi api(Agent agent, String node) {
        return apis.computeIfAbsent(
                        List.of(agent, node),
                        key -> HttpApi.atFirstOf(() -> clusterClients.addresses(node, agent), credentials.tls()))
                .withHeader(
                        "X-" + agent.title() + "-Token",
                        credentials.operatorToken(agent).orElse(""))
                .withReadFlag("stale");
    }

    /** Forgets the cached report of an agent whose settings may have changed. */
    public void forget(NodeSpec node, Agent agent) {
        answers.keySet()
                .removeIf(asked -> asked.agent() == agent && asked.node().equals(node));
    }

    /** One missing node if none has ever answered. Silent agents get more time only while there is no answer at all. */
    private List<JsonNode> answers(Agent agent, List<NodeSpec> nodes, String path) {
        List<Question> questions =
                nodes.stream().map(node -> new Question(agent, node, path)).toList();
        boolean hasFaults = !directory.activeFaults().isEmpty();
        Parallel.forEach(questions, question -> {
            if (!hasFaults
                    || !(answers.containsKey(question) || outages.isExplained(question.node(), Service.of(agent)))) {
                ask(agent, question, questions);
            }
        });
        List<JsonNode> found = questions.stream()
                .flatMap(question -> Optional.ofNullable(answers.get(question)).stream())
                .toList();
        return found.isEmpty() ? List.of(MissingNode.getInstance()) : found;
    }

    private void ask(Agent agent, Question question, List<Question> all) {
        try {
            HttpApi api = api(agent, question.node().name());
            answers.put(
                    question,
                    TimeoutRetry.call(
                            machines.shortLimit(question.node()),
                            limit -> api.withCallTimeout(limit)
                                    .get(question.path())
                                    .send()
                                    .as(JsonNode.class),
                            () -> all.stream().anyMatch(answers::containsKey)));
        } catch (ClientException | MachineException e) {
            // Its last answer stands, or else those of the others.
        }
    }
}
