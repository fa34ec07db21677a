package io.nonet.junit;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiAnswer;
import io.nonet.client.ApiException;
import io.nonet.client.HttpApi;
import io.nonet.client.internal.Json;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * What the agents' APIs list beyond jobs and Consul's store: their settings and registrations, and Nomad's ACLs and keys. A reset compares them
 * with those of the launch. The texts have secrets, so differences are named only by their paths.
 */
record AgentListings(Map<Question, JsonNode> answers) {
    /** They change by themselves, or say only when something was written. */
    private static final Set<String> PASSING = Set.of(
            "Stats",
            "stats",
            "Coord",
            "Member",
            "member",
            "Status",
            "Output",
            "CreateIndex",
            "ModifyIndex",
            "ExpirationTTL");

    private static final String AUTOPILOT = "/v1/operator/autopilot/configuration";

    /** Those that depend on others come first. */
    private static final List<AclList> NOMAD_ACLS = List.of(
            new AclList("token", "tokens", "AccessorID"),
            new AclList("binding-rule", "binding-rules", "ID"),
            new AclList("auth-method", "auth-methods", "Name"),
            new AclList("role", "roles", "ID"),
            new AclList("policy", "policies", "Name"));

    private record AclList(String singular, String plural, String idField) {
        String path() {
            return "/v1/acl/" + plural;
        }

        List<String> ids(JsonNode items) {
            return valuesOf(items).map(item -> item.path(idField).asText()).toList();
        }
    }

    record Question(Agent agent, NodeSpec node, String path) {
        HttpApi api(Cluster cluster) {
            if (agent == Agent.NOMAD) {
                return cluster.nomad(node).api();
            }
            // Without a token, the agent tells which one it uses by default.
            return path.startsWith("/v1/acl/")
                    ? cluster.consul(node).withToken("").api()
                    : cluster.consul(node).api();
        }

        @Override
        public String toString() {
            return path + " of " + agent.title() + " on " + node.name();
        }
    }

    static AgentListings of(Cluster cluster) {
        Topology topology = cluster.topology();
        // The calls to one agent share a connection.
        List<List<Question>> byAgent = topology.agents().stream()
                .flatMap(agent -> topology.nodes(agent).stream()
                        .map(node -> paths(topology, agent, node).stream()
                                .map(path -> new Question(agent, node, path))
                                .toList()))
                .toList();
        Map<Question, JsonNode> answers = new ConcurrentHashMap<>();
        Parallel.forEach(
                byAgent, questions -> questions.forEach(question -> answers.put(question, ask(cluster, question))));
        return new AgentListings(answers);
    }

    private static List<String> paths(Topology topology, Agent agent, NodeSpec node) {
        List<String> paths = new ArrayList<>(List.of("/v1/agent/self"));

        if (agent == Agent.CONSUL) {
            paths.addAll(List.of("/v1/agent/services", "/v1/agent/checks", "/v1/event/list"));
            paths.addAll(topology.acl() ? List.of("/v1/acl/token/self") : List.of());

            return paths;
        }
        paths.addAll(node.is(Role.NOMAD_CLIENT) ? List.of("/v1/client/metadata") : List.of());
        if (node.equals(topology.nomadServers().getFirst())) {
            paths.addAll(List.of(
                    AUTOPILOT,
                    "/v1/operator/keyring/keys",
                    "/v1/namespaces",
                    "/v1/services?namespace=*",
                    "/v1/volumes?type=csi&namespace=*"));
            paths.addAll(topology.acl() ? NOMAD_ACLS.stream().map(AclList::path).toList() : List.of());
        }
        return paths;
    }

    /** A version that lacks the path, and an agent that refuses the call, give only the status. */
    private static JsonNode ask(Cluster cluster, Question question) {
        ApiAnswer answer;
        try {
            answer = question.api(cluster).get(question.path()).send();
        } catch (ApiException e) {
            return IntNode.valueOf(e.status());
        }
        JsonNode json = answer.text().strip().equals("null") ? Json.object().arrayNode() : answer.json();
        forget(json);
        return json;
    }

    private static void forget(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.remove(PASSING);
        }
        json.forEach(AgentListings::forget);
    }

    /** The ids of the services and checks that each Consul agent has. */
    Map<String, Set<String>> registrations() {
        Map<String, Set<String>> ids = new HashMap<>();
        answers.forEach((question, json) -> {
            if (question.path().matches("/v1/agent/(services|checks)")) {
                json.fieldNames()
                        .forEachRemaining(ids.computeIfAbsent(question.node().name(), _ -> new HashSet<>())::add);
            }
        });
        return ids;
    }

    /** Asks the agents again, undoes what a call can undo, and returns what still differs from these listings. */
    List<String> restore(Cluster cluster) {
        AgentListings now = of(cluster);
        List<Question> changed = changedIn(now);
        if (changed.isEmpty()) {
            return List.of();
        }
        for (Question question : changed) {
            if (question.path().equals(AUTOPILOT)) {
                question.api(cluster).put(AUTOPILOT).json(answer(question)).send();
            }
        }
        for (AclList list : NOMAD_ACLS) {
            changed.stream()
                    .filter(question -> question.path().equals(list.path()))
                    .forEach(question -> {
                        List<String> added = new ArrayList<>(list.ids(now.answer(question)));
                        added.removeAll(list.ids(answer(question)));
                        added.forEach(id -> question.api(cluster)
                                .delete("/v1/acl/" + list.singular() + "/{id}", id)
                                .send());
                    });
        }
        return changedIn(of(cluster)).stream().map(Question::toString).sorted().toList();
    }

    private List<Question> changedIn(AgentListings other) {
        return answers.keySet().stream()
                .filter(question -> !inAnyOrder(answer(question)).equals(inAnyOrder(other.answer(question))))
                .toList();
    }

    /** The agents make many of their lists from maps. */
    private static Object inAnyOrder(JsonNode json) {
        if (json.isObject()) {
            return json.properties().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, field -> inAnyOrder(field.getValue())));
        }
        return json.isArray() ? valuesOf(json).map(AgentListings::inAnyOrder).collect(Collectors.toSet()) : json;
    }

    private JsonNode answer(Question question) {
        return answers.getOrDefault(question, MissingNode.getInstance());
    }
}
