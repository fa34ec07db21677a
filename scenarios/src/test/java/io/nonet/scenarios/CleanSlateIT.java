package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.ServiceRegistration;
import io.nonet.client.consul.SessionSpec;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Namespaces;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.SchedulerConfiguration;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.State;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.Timeline;
import io.nonet.operator.Operator;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Agent;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A test finds nothing of what earlier tests left behind on the same cluster. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CleanSlateIT {
    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(Topology.builder()
                    .consulServers(1)
                    .nomadServers(1)
                    .group(NodeGroup.named("nomad-client")
                            .runs(Role.NOMAD_CLIENT)
                            .count(2)
                            .hostVolume("data", "/srv/my data")
                            .hostVolume("inner", "/srv/my data/inner")
                            .hostVolume("shared", HostVolume.SHARED + "/all")
                            .hostVolume("logs", "/var/log"))
                    .build())
            .build();

    private static final String JOB = """
            job "left-behind" {
              datacenters = ["dc1"]
              group "sleep" {
                count = 2
                service {
                  name = "left-behind-task"
                  port = "1234"
                }
                task "sleep" {
                  driver = "raw_exec"
                  config {
                    command = "sleep"
                    args    = ["1000"]
                  }
                }
              }
            }
            """;

    private static final String FIND_FILES =
            "find /srv /mnt /opt /var/log /var/lib/nonet-volumes -name behind 2>/dev/null || true";

    private static @Nullable String sharedName;

    @Test
    @Order(1)
    void leavesThingsBehind(RunningCluster cluster, ConsulClient consul, NomadClient nomad) {
        sharedName = cluster.name();
        nomad.jobs().run(nomad.jobs().parse(JOB, false));
        await().until(() -> nomad.allocations().list().stream()
                        .filter(Allocation::isRunning)
                        .count()
                == 2);

        String session = consul.sessions().create(SessionSpec.named("left behind"));
        assertThat(consul.kv().acquire("left/locked", "by a session", session)).isTrue();
        consul.services().register(ServiceRegistration.of("left-behind-service", 80));

        nomad.namespaces().create("left");
        NomadClient elsewhere = nomad.inNamespace("left");
        elsewhere.jobs().run(elsewhere.jobs().parse(JOB.replace("left-behind", "left-elsewhere"), false));
        elsewhere.variables().put("left/behind", Map.of("key", "value"));
        await().until(() ->
                elsewhere.jobs().list().stream().anyMatch(job -> job.namespace().equals("left")));

        SchedulerConfiguration configuration = nomad.operator().schedulerConfiguration();
        nomad.operator()
                .setSchedulerConfiguration(
                        configuration.with(configuration.preemptionConfig().withServices(true)));

        NodeSpec client = cluster.topology().nomadClients().get(0);
        cluster.machines()
                .of("consul-0")
                .run(Duration.ofSeconds(10), "no maintenance mode", List.of("consul", "maint", "-enable"));
        cluster.machines().of(client).services().stop(Service.DOCKERD);
        cluster.machines().of(client).services().killAndKeepDown(Service.CONSUL);
        NodeStub other = nomad.nodes().list().stream()
                .filter(node -> !node.name().equals(client.name()))
                .findFirst()
                .orElseThrow();
        nomad.nodes().setEligible(other.id(), false);
        cluster.machines().of(other.name()).services().pause(Service.DOCKERD);
        cluster.machines()
                .of(cluster.topology().nomadServers().get(0))
                .services()
                .stop(Service.LINK);
    }

    @Test
    @Order(2)
    void findsACleanClusterWithAllServicesRunning(
            RunningCluster cluster, ConsulClient consul, NomadClient nomad, Timeline timeline) {
        assertThat(cluster.name()).as("the same cluster, not a fresh one").isEqualTo(sharedName);
        assertThat(timeline.snapshot().values(Step.class)).isEmpty();
        assertThat(timeline.snapshot().values(NodeState.class))
                .contains(
                        new NodeState("nomad-client-0", Optional.empty(), State.UP),
                        new NodeState("nomad-client-0", Optional.of("consul"), State.UP),
                        new NodeState("nomad-client-0", Optional.of("nomad"), State.UP));

        NomadClient everywhere = nomad.inNamespace("*");
        assertThat(everywhere.jobs().list()).isEmpty();
        assertThat(everywhere.allocations().list()).isEmpty();
        assertThat(everywhere.deployments().list()).isEmpty();
        assertThat(everywhere.variables().list()).isEmpty();
        assertThat(nomad.namespaces().list()).containsExactly(Namespaces.DEFAULT);
        assertThat(nomad.operator().schedulerConfiguration()).isEqualTo(SchedulerConfiguration.DEFAULT);
        assertThat(consul.kv().keys("")).isEmpty();
        assertThat(consul.sessions().list()).isEmpty();
        assertThat(consul.services().checks()).doesNotContainKey("_node_maintenance");
        assertThat(consul.catalog().services()).containsOnlyKeys("consul", "nomad", "nomad-client");
        assertThat(nomad.nodes().list()).allMatch(NodeStub::isEligible);
        assertThat(cluster.topology().nomadClients())
                .allMatch(client -> cluster.machines().of(client).services().isRunning(Service.DOCKERD))
                .noneMatch(client -> cluster.machines().of(client).services().isPaused(Service.DOCKERD));
        assertThat(consul.kv()
                        .acquire(
                                "left/locked",
                                "no lock delay",
                                consul.sessions().create(SessionSpec.named("new"))))
                .isTrue();
    }

    @Test
    @Order(3)
    void leavesAMachineStopped(RunningCluster cluster) {
        Machine machine = cluster.machines().of("consul-0");
        machine.exec(Duration.ofSeconds(10), List.of("sh", "-c", "kill 1"));
        await().until(() -> !machine.isUp());
    }

    @Test
    @Order(4)
    void findsANewClusterInPlaceOfTheBrokenOne(RunningCluster cluster, Timeline timeline) {
        assertThat(cluster.name()).isNotEqualTo(sharedName);
        assertThat(timeline.snapshot().values(Step.class)).singleElement().satisfies(step -> {
            assertThat(step.stage()).isEqualTo(StepStage.FAILED);
            assertThat(step.error())
                    .hasValueSatisfying(error -> assertThat(error).contains("replaced", "consul-0"));
        });
        assertThat(cluster.readiness().check().problems()).isEmpty();
    }

    @Test
    @Order(5)
    void leavesAFault(Cluster cluster) {
        sharedName = cluster.name();
        Chaos.on(cluster).inject(new ProcessFault("consul-0", Service.CONSUL, Action.KILL));
    }

    @Test
    @Order(6)
    void findsItHealed(RunningCluster cluster) {
        assertThat(Chaos.on(cluster).active()).isEmpty();
        assertThat(cluster.readiness().check().problems()).isEmpty();
    }

    @Test
    @Order(7)
    void leavesAClientThatHasLostItsData(RunningCluster cluster, NomadClient nomad) {
        sharedName = cluster.name();
        Machine client = cluster.machines().of("nomad-client-1");
        client.services().killAndKeepDown(Service.NOMAD);
        client.run(Duration.ofSeconds(10), "cannot remove the data", List.of("rm", "-rf", "/var/lib/nomad/client"));
        client.services().revive(List.of(Service.NOMAD));
        await().until(() -> nomad.nodes().list().size() == 3);
    }

    @Test
    @Order(8)
    void findsOneRegistrationOfEachClient(Cluster cluster, NomadClient nomad) {
        assertThat(cluster.name()).isEqualTo(sharedName);
        assertThat(nomad.nodes().list()).hasSize(2).allMatch(NodeStub::isReady);
    }

    @Test
    @Order(9)
    void leavesFilesInVolumes(RunningCluster cluster, @TempDir Path empty) {
        String group = "volume \"own\" {\n type = \"host\"\n source = \"own\"\n}";
        RunningJob.run(
                cluster,
                new ShellJob("writer", "", group, ShellJob.SLEEP)
                        .file()
                        .withNeeds(JobNeeds.NONE.withHostVolume("/opt/bound", empty)));
        onClients(cluster, """
                for folder in '/srv/my data' '/srv/my data/inner' /mnt/nonet-shared/all /var/log /opt/bound /var/lib/nonet-volumes/*; do
                    [ ! -d "$folder" ] || { mkdir -p "$folder/.left" && touch "$folder/.left/behind"; }
                done
                chown 70 '/srv/my data' && chmod 700 '/srv/my data'
                """);
        assertThat(onClients(cluster, FIND_FILES)).contains("/opt/bound/", "/nonet-volumes/own/", "/all/");
    }

    @Test
    @Order(10)
    void findsEmptyVolumesAndTheMachinesOwnFiles(RunningCluster cluster) {
        assertThat(cluster.name()).isEqualTo(sharedName);
        assertThat(onClients(cluster, FIND_FILES).lines()).containsOnly("/var/log/.left/behind");
        assertThat(onClients(cluster, "stat -c '%a %u' '/srv/my data' '/srv/my data/inner' /mnt/nonet-shared/all")
                        .lines())
                .containsOnly("777 0");
        assertThat(onClients(cluster, "ls /var/lib/nonet-volumes 2>/dev/null || true")
                        .strip())
                .isEmpty();
    }

    @Test
    @Order(11)
    void removesANode(Cluster cluster) {
        NodeChanges.on(cluster).remove(cluster.node("nomad-client-1"));
    }

    @Test
    @Order(12)
    void findsAllNodesAndRotatesAKey(Cluster cluster, Timeline timeline) {
        assertThat(cluster.topology().nomadClients()).hasSize(2);
        assertThat(timeline.snapshot().values(Step.class)).noneMatch(step -> step.stage() == StepStage.FAILED);
        sharedName = cluster.name();
        Operator.on(cluster).rotateGossip(Agent.CONSUL);
    }

    @Test
    @Order(13)
    void findsANewClusterAfterARotation(Cluster cluster) {
        assertThat(cluster.name()).isNotEqualTo(sharedName);
    }

    private static String onClients(RunningCluster cluster, String script) {
        return cluster.topology().nomadClients().stream()
                .map(client -> cluster.machines()
                        .of(client)
                        .run(Duration.ofSeconds(30), "the script failed", List.of("sh", "-c", script))
                        .strip())
                .collect(Collectors.joining("\n"));
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInterval(Duration.ofMillis(100)).atMost(Duration.ofSeconds(30));
    }
}
