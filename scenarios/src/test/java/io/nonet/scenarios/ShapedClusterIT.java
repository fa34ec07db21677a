package io.nonet.scenarios;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.internal.ProgramImage;
import io.nonet.chaos.link.Partition;
import io.nonet.client.ApiException;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.evidence.Evidence;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.prepare.JobPreparation;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.RunFolder;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What tasks, operators and strangers get from a cluster with groups, two datacenters, ACLs and the plain API. */
class ShapedClusterIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String IMAGE = "nonet/curl:1";

    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(Topology.builder()
                    .versions(Versions.DEFAULT)
                    .group(NodeGroup.named("core").runs(Role.CONSUL_SERVER, Role.NOMAD_SERVER))
                    .group(NodeGroup.named("east")
                            .runs(Role.NOMAD_CLIENT)
                            .datacenter("east")
                            .nodeClass("big one")
                            .pool("gpu")
                            .meta("disk.type", "s${s\"d")
                            .hostVolume("data", "/srv/my data")
                            .hostNetwork("public")
                            .cpu(7000)
                            .memory(3000)
                            .capability("net_admin")
                            .privileged(true))
                    .group(NodeGroup.named("west")
                            .runs(Role.NOMAD_CLIENT)
                            .datacenter("west")
                            .drivers(Driver.RAW_EXEC))
                    .acl(true)
                    .plainApi(true)
                    .build())
            .build();

    @Test
    void aJobThatNamesAGroupsSettingsRunsThere(RunningCluster cluster) {
        output(cluster, """
                constraint {
                  attribute = "${node.class}"
                  value     = "big one"
                }
                volume "data" {
                  type   = "host"
                  source = "data"
                }
                network {
                  port "a" { host_network = "public" }
                  port "b" {}
                }
                task "t" {
                  driver = "docker"
                  user   = "65534"
                  volume_mount {
                    volume      = "data"
                    destination = "/data"
                  }
                  config {
                    image   = "%s"
                    command = "/usr/bin/curl"
                    args    = ["-s", "-o", "/data/${meta.disk.type}", "file:///etc/hostname"]
                    cap_add = ["net_admin"]
                    privileged = true
                  }
                }
                """.formatted(IMAGE));

        assertThat(shell(cluster, "east-0", "ls '/srv/my data'").stdout().strip())
                .isEqualTo("s${s\"d");
        assertThat(shell(cluster, "core-0", "nomad operator api '/v1/nodes?resources=true'")
                        .stdout())
                .contains("\"CpuShares\":7000", "\"MemoryMB\":3000");
    }

    @ParameterizedTest
    @CsvSource({
        "raw_exec, host",
        "raw_exec, bridge",
        "exec, bridge",
        "docker, host",
        "docker, bridge",
        "docker, own bridge"
    })
    void eachKindOfTaskResolvesNamesAndReachesThePlainApi(String driver, String network, RunningCluster cluster) {
        // The last name is one that only the engine's resolver knows.
        List<String> urls = List.of(
                "172.17.0.1:8500",
                "${attr.unique.network.ip-address}:8500",
                "consul.service.consul:8500",
                "172.17.0.1:4646",
                "nomad.service.consul:4646",
                "west-0.node.consul:4646",
                cluster.name() + "-core-0:4646");
        String docker = "image = \"" + IMAGE + "\"\n" + (network.equals("host") ? "network_mode = \"host\"" : "");

        String printed = output(cluster, """
                network { mode = "%s" }
                task "t" {
                  driver = "%s"
                  config {
                    %s
                    command = "/usr/bin/curl"
                    args    = ["-sS", "--max-time", "10", %s]
                  }
                }
                """.formatted(
                        network.equals("bridge") ? "bridge" : "host",
                        driver,
                        driver.equals("docker") ? docker : "",
                        IntStream.range(0, urls.size())
                                .mapToObj(i -> "\"-o\", \"${NOMAD_ALLOC_DIR}/out-%d\", \"http://%s/v1/status/leader\""
                                        .formatted(i, urls.get(i)))
                                .collect(Collectors.joining(", "))));

        String leader = "\"" + cluster.machines().of("core-0").address();
        assertThat(printed.replace("\n", ""))
                .isEqualTo((leader + ":8300\"").repeat(3) + (leader + ":4647\"").repeat(4));
    }

    @Test
    void otherNamesResolveWhileConsulIsDown(RunningCluster cluster) {
        assertThat(shell(cluster, "west-0", "getent hosts consul.service.consul")
                        .succeeded())
                .isTrue();
        try (Injection kill = Chaos.on(cluster).inject(new ProcessFault("west-0", Service.CONSUL, Action.KILL))) {
            kill.awaitEffect();
            assertThat(shell(cluster, "west-0", "getent hosts " + cluster.name() + "-core-0")
                            .succeeded())
                    .isTrue();
        }
    }

    @Test
    void theHostAndOtherNodesGetNoPlainAccess(RunningCluster cluster) throws Exception {
        Machine east = cluster.machines().of("east-0");
        String curl = "curl -fs --max-time 2 http://" + east.address() + ":%d/v1/status/leader";
        for (int port : List.of(8500, 4646)) {
            assertThat(shell(cluster, "east-0", curl.formatted(port)).succeeded())
                    .as("as a task, on %d", port)
                    .isTrue();
        }
        for (int port : List.of(8500, 8501, 4646, 8499)) {
            assertThat(shell(cluster, "core-0", curl.formatted(port)).succeeded())
                    .as("from a server, on %d", port)
                    .isFalse();
            // This user's connections leave the node as they are.
            assertThat(shell(cluster, "west-0", "chpst -u toxiproxy " + curl.formatted(port))
                            .succeeded())
                    .as("from a client, on %d", port)
                    .isFalse();
        }
        for (URI published : List.of(east.consul(), east.nomad().orElseThrow())) {
            try (Socket socket = new Socket(published.getHost(), published.getPort())) {
                socket.setSoTimeout((int) LIMIT.toMillis());
                socket.getOutputStream().write("GET /v1/status/leader HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
                assertThat(new String(socket.getInputStream().readNBytes(12), US_ASCII))
                        .isEqualTo("HTTP/1.0 400");
            }
        }
    }

    @Test
    void aDatacenterCanBeCutOff(Cluster cluster) {
        List<NodeSpec> east = cluster.topology().nodesIn("east");
        List<NodeSpec> others = cluster.topology().nodes().stream()
                .filter(node -> !east.contains(node))
                .toList();

        try (Injection cut = Chaos.on(cluster).inject(NetworkFault.refuse(Partition.split(east, others)))) {
            cut.awaitEffect();
            Polling.await("a datacenter that is down", Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(
                                    cluster.nomad().nodes().current().stream().filter(NodeStub::isReady))
                            .extracting(NodeStub::name)
                            .containsExactly("west-0"));
        }
    }

    @Test
    void withoutARightTokenNothingIsAllowed(RunningCluster cluster) throws IOException {
        ConsulClient ofAgent = cluster.consul()
                .withToken(
                        Files.readString(cluster.directory().token(Agent.CONSUL).resolveSibling("nomad-on-east-0")));
        cluster.consul().kv().put("shop/level", "info");

        assertThat(cluster.consul().withToken("").catalog().services()).isEmpty();
        assertThat(ofAgent.kv().get("shop/level")).isPresent();
        assertThat(List.<Runnable>of(
                        () -> cluster.consul().withToken("").kv().get("shop/level"),
                        () -> cluster.consul(cluster.topology().node("east-0"))
                                .withToken("")
                                .kv()
                                .get("shop/level"),
                        () -> cluster.nomad().withToken("").nodes().list(),
                        () -> ofAgent.kv().put("shop/level", "debug"),
                        () -> ofAgent.acl().tokens()))
                .allSatisfy(call -> assertThatThrownBy(call::run)
                        .isInstanceOfSatisfying(
                                ApiException.class,
                                refusal -> assertThat(refusal.status()).isEqualTo(403)));
        assertThat(shell(cluster, "core-0", "consul kv get shop/level").succeeded())
                .isTrue();
        assertThat(shell(cluster, "core-0", "NOMAD_ALLOC_ID=1 consul kv get shop/level")
                        .succeeded())
                .isFalse();
    }

    @Test
    void noTokenIsInRecordsOrProcessLists(RunningCluster cluster, RunFolder folder) throws IOException {
        List<String> secrets = new ArrayList<>();
        for (Path file : files(cluster.directory().token(Agent.NOMAD).getParent())) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            secrets.add(Files.readString(file));
        }
        assertThat(secrets).hasSize(2 + 2 * 3 + 1);

        Evidence.collect(cluster, cluster.directory(), cluster.machines(), cluster.systems(), folder);

        assertThat(files(folder.path()))
                .anyMatch(file -> file.endsWith("consul.json"))
                .allSatisfy(file -> assertThat(file).content().doesNotContain(secrets));
        for (NodeSpec node : cluster.topology().nodes()) {
            assertThat(shell(cluster, node.name(), "ps axeww; cat /var/log/nonet/*/current")
                            .stdout())
                    .contains("runsvdir")
                    .doesNotContain(secrets);
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    /** Runs a batch job with this group on {@code east-0}, and returns what its task {@code t} has written to files {@code out-*}. */
    private static String output(RunningCluster cluster, String group) {
        ProgramImage.load(cluster, cluster.machines(), IMAGE, "/usr/bin/curl");
        JobFile file = new JobFile("call.nomad", """
                job "call" {
                  type        = "batch"
                  datacenters = ["east"]
                  node_pool   = "gpu"
                  group "g" {
                    restart { attempts = 0 }
                    %s
                  }
                }
                """.formatted(group));
        RunningJob job = RunningJob.run(
                cluster, new JobPreparation(cluster).prepare(file).spec());
        Allocation ended = Polling.await("the task's end", Duration.ofMinutes(2))
                .until(job::allocations, all -> all.stream().anyMatch(Allocation::isEnded))
                .get(0);
        String printed = shell(
                        cluster, "east-0", "cd /var/lib/nomad/alloc/" + ended.id() + "/alloc; cat out-* logs/t.stderr*")
                .stdout();
        assertThat(ended.clientStatus()).as("%s%n%s", printed, ended).isEqualTo("complete");
        return printed;
    }

    private static ExecResult shell(RunningCluster cluster, String node, String script) {
        return cluster.machines().of(node).exec(LIMIT, List.of("sh", "-c", script));
    }
}
