package io.nonet.cluster.internal.evidence;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ApiException;
import io.nonet.client.ApiUnreachableException;
import io.nonet.client.HttpApi;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.AllocationCheck;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.evidence.ClusterState.FailingCheck;
import io.nonet.cluster.internal.evidence.ClusterState.Scoped;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/**
 * Reads a {@link ClusterState} once, from a cluster that may be broken. No call needs a leader, and each has a short time limit and is not
 * repeated. A call that fails is noted as missing information and throws nothing, since that would hide the failure that the state is to
 * explain.
 */
final class StateReader {
    /** Each costs a call. */
    private static final int MOST_CHECKED_PER_CLIENT = 30;

    private final Cluster cluster;
    private final AgentSystems systems;
    private final Queue<String> servers = new ConcurrentLinkedQueue<>();
    private final Queue<FailingCheck> checks = new ConcurrentLinkedQueue<>();
    private final Queue<String> gaps = new ConcurrentLinkedQueue<>();
    private final Map<String, JsonNode> lists = new ConcurrentHashMap<>();

    private StateReader(Cluster cluster, AgentSystems systems) {
        this.cluster = cluster;
        this.systems = systems;
    }

    static ClusterState read(Cluster cluster, AgentSystems systems) {
        return new StateReader(cluster, systems).read();
    }

    private ClusterState read() {
        try {
            Parallel.forEach(systems.all(), system -> {
                if (system.agent() == Agent.NOMAD) {
                    readNomad(system);
                } else {
                    readConsul(system);
                }
            });
        } catch (EnvironmentUnusableException e) {
            gaps.add("the cluster's state: " + e.problem());
        }
        return new ClusterState(
                servers.stream().sorted().toList(),
                listed("nodes", NodeStub.class).stream().map(Scoped::value).toList(),
                listed("deployments", Deployment.class),
                listed("evaluations", Evaluation.class),
                listed("allocations", Allocation.class),
                lists.containsKey("allocations"),
                checks.stream()
                        .sorted(Comparator.comparing(FailingCheck::title))
                        .toList(),
                gaps.stream().distinct().sorted().toList());
    }

    /** Notes who does not follow a leader. Returns the leader, or else any server that responds. */
    private Optional<NodeSpec> bestServer(AgentSystem system) {
        Map<NodeSpec, Optional<String>> named = Parallel.byItem(system.servers(), server -> leaderOf(system, server));
        Optional<NodeSpec> leader = system.servers().stream()
                .filter(server -> Collections.frequency(named.values(), Optional.of(server.name())) > named.size() / 2)
                .findFirst();
        List<String> others = new ArrayList<>();
        List<NodeSpec> responding = new ArrayList<>();
        named.forEach((server, name) -> {
            if (leader.isEmpty() || !name.equals(leader.map(NodeSpec::name))) {
                others.add(server.name() + name.map(seen -> " names " + seen).orElse(" does not respond"));
            }
            name.ifPresent(any -> responding.add(server));
        });
        if (!others.isEmpty()) {
            servers.add(system.agent().title()
                    + leader.map(server -> "'s leader is " + server.name() + ", but ")
                            .orElse(" has no leader: ")
                    + String.join(", ", others));
        }
        return leader.filter(responding::contains).or(() -> responding.stream().findFirst());
    }

    /** Empty if the server does not respond. */
    private static Optional<String> leaderOf(AgentSystem system, NodeSpec server) {
        try {
            return system.leaderSeenBy(server, system.shortLimit(server)).named();
        } catch (EnvironmentUnusableException e) {
            // The server was not even asked.
            throw e;
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private void readNomad(AgentSystem nomad) {
        Optional<NodeSpec> server = bestServer(nomad);
        if (server.isEmpty()) {
            gaps.add("Nomad's clients, jobs and task events: no server responds");
            return;
        }
        Parallel.forEach(
                List.of("nodes", "deployments", "evaluations", "allocations"),
                list -> attempt(
                                "Nomad's " + list,
                                () -> api(nomad, server.get())
                                        .get("/v1/" + list)
                                        .query("namespace", "*")
                                        .flag("stale")
                                        .send()
                                        .as(JsonNode.class))
                        .ifPresent(json -> lists.put(list, json)));
        List<Allocation> running = listed("allocations", Allocation.class).stream()
                .map(Scoped::value)
                .filter(allocation -> !allocation.isEnded())
                .sorted(Comparator.comparingLong(Allocation::createIndex).reversed())
                .toList();
        Parallel.forEach(cluster.topology().nomadClients(), client -> readNomadChecks(nomad, client, running));
    }

    /** Reads the checks of Nomad's own services from a client. Only the client knows them, and it needs no server to tell. */
    private void readNomadChecks(AgentSystem nomad, NodeSpec client, List<Allocation> running) {
        String what = "Nomad's checks on " + client.name();
        List<Allocation> own = running.stream()
                .filter(allocation -> allocation.nodeName().equals(client.name()))
                .toList();
        if (own.size() > MOST_CHECKED_PER_CLIENT) {
            gaps.add(what + ": only those of the newest " + MOST_CHECKED_PER_CLIENT + " allocations were read");
        }
        attempt(what, () -> {
            own.stream()
                    .limit(MOST_CHECKED_PER_CLIENT)
                    .forEach(allocation -> api(nomad, client)
                            .get("/v1/client/allocation/{allocation}/checks", allocation.id())
                            .flag("stale")
                            .find(JsonNode.class)
                            .stream()
                            .flatMap(json -> valuesOf(json).map(check -> Json.convert(check, AllocationCheck.class)))
                            .filter(check -> !check.status().equals("success"))
                            .forEach(check -> checks.add(new FailingCheck(
                                    check.check(),
                                    check.service(),
                                    client.name(),
                                    check.status(),
                                    (check.statusCode() == 0 ? "" : "HTTP " + check.statusCode() + ": ")
                                            + check.output(),
                                    allocation.id()))));
            return true;
        });
    }

    /**
     * The agents' own results come first: the catalog gets a new output only every five minutes while the status stays the same
     * ({@code check_update_interval}). Only the catalog has the checks of gossip, and those of agents that are down.
     */
    private void readConsul(AgentSystem consul) {
        Set<String> responding = ConcurrentHashMap.newKeySet();
        List<HealthCheck> inCatalog = new ArrayList<>();
        Runnable readAgents = () -> Parallel.forEach(
                consul.agents(),
                node -> attempt(
                                "Consul's checks on " + node.name(),
                                () -> failing(api(consul, node), "/v1/agent/checks"))
                        .ifPresent(own -> {
                            responding.add(node.name());
                            own.forEach(check -> checks.add(FailingCheck.of(check)));
                        }));
        Runnable readCatalog = () -> bestServer(consul)
                .flatMap(server -> attempt(
                        "Consul's catalog",
                        () -> failing(api(consul, server).withReadFlag("stale"), "/v1/health/state/any")))
                .ifPresent(inCatalog::addAll);
        Parallel.run(List.of(readAgents, readCatalog));
        inCatalog.stream()
                .filter(check -> check.checkId().equals("serfHealth") || !responding.contains(check.node()))
                .forEach(check -> checks.add(FailingCheck.of(check)));
    }

    private static List<HealthCheck> failing(HttpApi api, String path) {
        return valuesOf(api.get(path).send().as(JsonNode.class))
                .map(check -> Json.convert(check, HealthCheck.class))
                .filter(check -> !check.isPassing())
                .toList();
    }

    private HttpApi api(AgentSystem system, NodeSpec node) {
        Duration limit = system.shortLimit(node);
        return system.agent() == Agent.NOMAD
                ? cluster.nomad(node).api().withCallTimeout(limit)
                : cluster.consul(node).api().withCallTimeout(limit);
    }

    /** A field that a version lacks is empty here. The clients' own calls would refuse the whole list. */
    private <T> List<Scoped<T>> listed(String list, Class<T> type) {
        return attempt(
                        "Nomad's " + list,
                        () -> valuesOf(lists.getOrDefault(list, Json.object()))
                                .map(json -> new Scoped<>(json.path("Namespace").asText(), Json.convert(json, type)))
                                .toList())
                .orElse(List.of());
    }

    private <T> Optional<T> attempt(String what, Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (ApiUnreachableException e) {
            gaps.add(what + ": no response");
        } catch (ApiException e) {
            gaps.add(what + ": HTTP " + e.status() + ": " + e.body());
        } catch (RuntimeException e) {
            gaps.add(what + ": " + (e.getMessage() == null ? e.toString() : e.getMessage()));
        }
        return Optional.empty();
    }
}
