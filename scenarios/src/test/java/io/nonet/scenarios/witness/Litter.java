package io.nonet.scenarios.witness;

import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.Chaos;
import io.nonet.client.HttpApi;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.ServiceCheck;
import io.nonet.client.consul.ServiceRegistration;
import io.nonet.client.consul.SessionSpec;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.procedures.internal.Reconfiguration;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Something that a test does to its cluster, and does not take back. */
enum Litter {
    KEYS(true, any -> true, cluster -> cluster.consul().kv().put("left/key", "value")),
    HELD_LOCK(true, any -> true, Litter::lock),
    LOCK_DELAY(true, any -> true, cluster -> cluster.consul().sessions().destroy(lock(cluster))),
    LOCK_DELAY_WITHOUT_KEY(true, any -> true, cluster -> {
        cluster.consul().sessions().destroy(lock(cluster));
        cluster.consul().kv().delete(Slate.LOCK);
    }),
    SERVICE(
            true,
            any -> true,
            cluster -> lastAgent(cluster)
                    .services()
                    .register(ServiceRegistration.of("left", 80)
                            .withCheck(ServiceCheck.ttl("left", Duration.ofMinutes(1))))),
    MAINTENANCE(
            true,
            any -> true,
            cluster -> lastAgent(cluster)
                    .api()
                    .put("/v1/agent/maintenance?enable=true")
                    .send()),
    IN_THE_CATALOG(
            true,
            any -> true,
            cluster -> consul(
                    cluster, "/v1/catalog/register", """
        {"Node": "%s", "SkipNodeUpdate": true, "Service": {"Service": "stray"}, "Check": {"CheckID": "stray", "Name": "stray"}}""".formatted(last(cluster).name()))),
    EXTERNAL_NODE(true, any -> true, cluster -> consul(cluster, "/v1/catalog/register", """
        {"Node": "outside", "Address": "192.0.2.1", "Service": {"Service": "outside"}}""")),
    PREPARED_QUERY(
            true,
            any -> true,
            cluster -> cluster.consul().api().post("/v1/query").json("""
        {"Name": "left", "Service": {"Service": "left"}}""").send()),
    CONFIG_ENTRY(true, any -> true, cluster -> consul(cluster, "/v1/config", """
        {"Kind": "service-defaults", "Name": "left", "Protocol": "http"}""")),
    CONSUL_AUTOPILOT(
            true, any -> true, cluster -> changeAutopilot(cluster.consul().api())),
    CONSUL_ACLS(true, Topology::acl, cluster -> {
        cluster.consul()
                .acl()
                .createToken(
                        "left",
                        "key_prefix \"\" { policy = \"read\" }",
                        UUID.randomUUID().toString());
        consul(cluster, "/v1/acl/role", "{\"Name\": \"left\"}");
    }),
    EVENT(
            false,
            any -> true,
            cluster -> cluster.consul().api().put("/v1/event/fire/left").send()),
    GOSSIP_KEY(
            false,
            any -> true,
            cluster -> cluster.consul()
                    .api()
                    .post("/v1/operator/keyring")
                    .json(Map.of("Key", Base64.getEncoder().encodeToString(new byte[32])))
                    .send()),
    FILES_AND_A_PROCESS(
            true,
            any -> true,
            cluster -> cluster.shell(last(cluster))
                    .run("touch /tmp/left /left && mkdir -p /srv/left && (setsid sleep 98765 >/dev/null 2>&1 &)")),
    EDITED_SETTINGS(
            false,
            any -> true,
            cluster -> cluster.shell(last(cluster)).write("/etc/consul.d/left.hcl", "node_meta { left = \"yes\" }")),
    CONFIGURED(
            false,
            any -> true,
            cluster -> Reconfiguration.on(
                            RunningCluster.of(cluster),
                            ConfigurationFile.of(Agent.CONSUL, "left.hcl", "log_level = \"warn\""))
                    .reload(List.of(last(cluster)))),
    KILLED_AGENT(false, any -> true, cluster -> Chaos.on(cluster).kill(last(cluster), Agent.CONSUL)),
    POWER_CUT(false, any -> true, cluster -> Chaos.on(cluster).powerOff(last(cluster))),
    PARTITION(
            false,
            topology -> topology.nodes().size() > 1,
            cluster -> Chaos.on(cluster).isolate(last(cluster))),
    STUBBORN_TASK(
            true,
            Topology::hasNomad,
            cluster -> run(cluster, "stubborn", "", "trap '' INT TERM; while :; do sleep 1; done")
                    .anyClient()),
    DELAYED_RESCHEDULE(true, Topology::hasNomad, cluster -> {
        RunningJob job = run(cluster, "failing", """
        restart {
          attempts = 0
          mode     = "fail"
        }
        reschedule { delay = "30m" }""", "exit 1");
        await("its next evaluation", SOON)
                .until(() -> job.nomad().jobs().history(job.id()).evaluations().stream()
                        .anyMatch(one -> one.triggeredBy().equals("alloc-failure")
                                && one.status().equals("pending")));
    }),
    ADDED_VOLUME(
            true,
            Topology::hasNomad,
            cluster -> run(
                            cluster,
                            "with-volume",
                            """
        volume "own" {
          type   = "host"
          source = "own"
        }""",
                            "touch /var/lib/nonet-volumes/own/left /tmp/of-a-task; exec sleep 98765")
                    .anyClient()),
    FILE_IN_A_VOLUME(
            true, Topology::hasNomad, cluster -> cluster.shell(last(cluster)).run("mkdir -p /srv/data/left")),
    NAMESPACE(true, Topology::hasNomad, cluster -> {
        cluster.nomad().namespaces().create("left");
        cluster.nomad().inNamespace("left").variables().put("left", Map.of("key", "value"));
    }),
    DRAIN(true, Topology::hasNomad, cluster -> cluster.beginDrain(last(cluster), DrainSpec.forced())),
    NOMAD_AUTOPILOT(
            true, Topology::hasNomad, cluster -> changeAutopilot(cluster.nomad().api())),
    NOMAD_ACLS(true, topology -> topology.hasNomad() && topology.acl(), cluster -> {
        HttpApi api = cluster.nomad().api();
        api.post("/v1/acl/policy/left")
                .json(Map.of("Name", "left", "Rules", "node { policy = \"read\" }"))
                .send();
        api.post("/v1/acl/role")
                .json("{\"Name\": \"left\", \"Policies\": [{\"Name\": \"left\"}]}")
                .send();
        api.post("/v1/acl/token")
                .json("{\"Type\": \"client\", \"Roles\": [{\"Name\": \"left\"}]}")
                .send();
    }),
    NODE_META(
            false,
            Topology::hasNomad,
            cluster -> cluster.nomad(last(cluster))
                    .api()
                    .post("/v1/client/metadata")
                    .json("{\"Meta\": {\"left\": \"yes\"}}")
                    .send()),
    ROOT_KEY(
            false,
            Topology::hasNomad,
            cluster -> cluster.nomad().api().put("/v1/operator/keyring/rotate").send());

    /** Whether the next test must get the same cluster. */
    final boolean isQuickToUndo;

    @SuppressWarnings("ImmutableEnumChecker") // None has any state.
    private final Predicate<Topology> suits;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Consumer<Cluster> deed;

    Litter(boolean isQuickToUndo, Predicate<Topology> suits, Consumer<Cluster> deed) {
        this.isQuickToUndo = isQuickToUndo;
        this.suits = suits;
        this.deed = deed;
    }

    static List<Litter> suiting(Topology topology) {
        return Stream.of(values()).filter(litter -> litter.suits.test(topology)).toList();
    }

    /** What one test leaves: some things that are quick to undo, and now and then one that is not. Faults and drains come last. */
    static List<Litter> draw(Topology topology, Random random) {
        List<Litter> all = new ArrayList<>(suiting(topology));
        Collections.shuffle(all, random);
        // After a lock's delay has begun, nobody gets that lock.
        Litter lock = List.of(HELD_LOCK, LOCK_DELAY, LOCK_DELAY_WITHOUT_KEY).get(random.nextInt(3));
        return Stream.concat(
                        all.stream()
                                .filter(one -> one.isQuickToUndo
                                        && (one == lock || !one.name().contains("LOCK")))
                                .limit(1 + random.nextInt(6))
                                .sorted(),
                        all.stream().filter(one -> !one.isQuickToUndo).limit(random.nextInt(3) / 2))
                .toList();
    }

    void leaveIn(Cluster cluster) {
        deed.accept(cluster);
    }

    private static NodeSpec last(Cluster cluster) {
        return cluster.topology().nodes().getLast();
    }

    private static ConsulClient lastAgent(Cluster cluster) {
        return cluster.consul(last(cluster));
    }

    private static void consul(Cluster cluster, String path, String json) {
        cluster.consul().api().put(path).json(json).send();
    }

    private static String lock(Cluster cluster) {
        String session = cluster.consul().sessions().create(SessionSpec.named("left"));
        assertThat(cluster.consul().kv().acquire(Slate.LOCK, "left", session)).isTrue();
        return session;
    }

    private static void changeAutopilot(HttpApi api) {
        String path = "/v1/operator/autopilot/configuration";
        api.put(path)
                .json(api.get(path).send().as(ObjectNode.class).put("MaxTrailingLogs", 777))
                .send();
    }

    private static RunningJob run(Cluster cluster, String name, String inGroup, String script) {
        return RunningJob.run(cluster, new JobFile(name + ".nomad.hcl", """
        job "%s" {
          group "g" {
            %s
            task "t" {
              driver       = "raw_exec"
              kill_timeout = "30s"
              config {
                command = "sh"
                args    = ["-c", "%s"]
              }
              resources {
                cpu    = 10
                memory = 32
              }
            }
          }
        }
        """.formatted(name, inGroup, script)));
    }
}
