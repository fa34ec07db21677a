package io.nonet.scenarios.witness;

import static io.nonet.scenarios.workload.Polling.READY_AGAIN;
import static io.nonet.scenarios.workload.Polling.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.chaos.Chaos;
import io.nonet.client.ApiAnswer;
import io.nonet.client.HttpApi;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.SessionSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.Agent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All that a test can find in its cluster: what the agents' APIs list, a lock, and files and processes. It shares no code with the reset. */
record Slate(Map<String, String> parts) {
    static final String LOCK = "service/left/leader";

    private static final String OF_CONSUL = """
        kv/?recurse session/list query catalog/nodes catalog/services health/state/any peerings operator/keyring operator/autopilot/configuration
        config/service-defaults config/proxy-defaults config/service-resolver config/mesh connect/intentions connect/ca/configuration
        acl/tokens acl/policies acl/roles acl/auth-methods acl/binding-rules""";
    private static final String OF_EACH_CONSUL = "agent/services agent/checks event/list agent/self";
    private static final String OF_NOMAD = """
        jobs allocations evaluations deployments services vars namespaces node/pools nodes scaling/policies volumes?type=csi plugins?type=csi
        operator/scheduler/configuration operator/autopilot/configuration operator/keyring/keys agent/keyring/list
        acl/tokens acl/policies acl/roles acl/auth-methods acl/binding-rules""";

    /** Measurements, times, indexes, a node's history, and what follows from the order of its signals. */
    private static final Pattern PASSING = Pattern.compile(
            "(?i).*Index|stats|Coord|member|Status|Output|LastDrain|Events|.*UpdatedAt|UpdateTime|LastContact|unique\\.storage\\.bytesfree|NodeResources|Resources|os\\.signals|ComputedClass");

    private static final String ON_A_MACHINE = """
        ls -d /left /tmp/left /tmp/of-a-task /srv/* /srv/data/* /var/lib/nonet-volumes/*/* /etc/consul.d/* /etc/nomad.d/* 2>/dev/null
        pgrep -a -f '^sleep (1|98765)$' | cut -d ' ' -f 2-""";

    static Slate of(RunningCluster cluster) {
        Map<String, String> parts = new ConcurrentSkipListMap<>();
        list(cluster.consul().api(), "Consul", OF_CONSUL, parts);
        if (cluster.topology().hasNomad()) {
            NomadClient nomad = cluster.nomad().inNamespace("*");
            list(nomad.api(), "Nomad", OF_NOMAD, parts);
            nomad.nodes().list().forEach(node -> list(nomad.api(), "Nomad", "node/" + node.id(), parts));
        }
        Parallel.forEach(cluster.topology().nodes(), node -> {
            list(cluster.consul(node).api(), "Consul on " + node.name(), OF_EACH_CONSUL, parts);
            if (node.runs(Agent.NOMAD)) {
                list(cluster.nomad(node).api(), "Nomad on " + node.name(), "agent/self client/metadata", parts);
            }
            parts.put(
                    node.name(),
                    cluster.machines()
                            .of(node)
                            .exec(Duration.ofSeconds(30), List.of("sh", "-c", ON_A_MACHINE))
                            .stdout());
        });
        parts.put("faults", Chaos.on(cluster).active().toString());
        parts.put("problems", cluster.readiness().check().problems().toString());
        parts.put("the lock is free", Boolean.toString(tryLock(cluster.consul())));
        return new Slate(parts);
    }

    private static void list(HttpApi api, String whose, String paths, Map<String, String> parts) {
        for (String path : paths.split("\\s+", -1)) {
            // The agents ask each other for their keys by gossip, which may miss one.
            ApiAnswer answer = await("an answer to " + path, READY_AGAIN)
                    .until(
                            () -> api.get("/v1/" + path)
                                    .accepting(400, 401, 403, 404, 500)
                                    .send(),
                            one -> one.status() != 500 || !path.contains("keyring"));
            parts.put(
                    whose + ": " + path,
                    answer.status() == 200 && !answer.text().strip().equals("null")
                            ? lines("", answer.json()).sorted().collect(Collectors.joining("\n"))
                            : "");
        }
    }

    /** One for each value, with its path. The agents list many things in no certain order. */
    private static Stream<String> lines(String path, JsonNode json) {
        if (json.isObject()) {
            return json.properties().stream()
                    .filter(field -> !PASSING.matcher(field.getKey()).matches())
                    .flatMap(field -> lines(path + "/" + field.getKey(), field.getValue()));
        }
        return json.isArray()
                ? json.valueStream().flatMap(item -> lines(path, item))
                : Stream.of(path + " = " + json).filter(_ -> !json.isNull());
    }

    /** Leaves no delay itself, since it releases the lock. */
    private static boolean tryLock(ConsulClient consul) {
        String session = consul.sessions().create(SessionSpec.named("slate"));
        boolean isFree = consul.kv().acquire(LOCK, "slate", session);
        consul.kv().deleteRecursively("");
        consul.sessions().destroy(session);
        return isFree;
    }

    /** Each part that differs, with the lines that only one of both has. */
    List<String> differencesFrom(Slate fresh) {
        return Stream.concat(parts.keySet().stream(), fresh.parts.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(parts.get(name), fresh.parts.get(name)))
                .map(name -> name + " has " + linesOnlyIn(this, fresh, name) + ", and lacks "
                        + linesOnlyIn(fresh, this, name))
                .toList();
    }

    private static List<String> linesOnlyIn(Slate one, Slate other, String part) {
        List<String> others = other.parts.getOrDefault(part, "").lines().toList();
        return one.parts
                .getOrDefault(part, "")
                .lines()
                .filter(line -> !others.contains(line))
                .map(String::strip)
                .limit(8)
                .toList();
    }
}
