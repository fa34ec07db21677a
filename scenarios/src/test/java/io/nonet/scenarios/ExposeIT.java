package io.nonet.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.sun.net.httpserver.HttpServer;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.VacuousFaultException;
import io.nonet.chaos.internal.ProgramImage;
import io.nonet.chaos.link.Effect;
import io.nonet.client.consul.ServiceCheck;
import io.nonet.client.consul.ServiceRegistration;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.internal.Listening;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.docker.internal.Labels;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerState;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;

/** A container and a server of this JVM as services of an offline cluster with ACLs. The example project has a real database. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ExposeIT {
    private static final Topology TOPOLOGY = Topology.builder()
            .consulServers(1)
            .nomadServers(1)
            .nomadClients(1)
            .acl(true)
            .offline(true)
            .build();

    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(TOPOLOGY).build();

    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final String CLIENT = "nomad-client-0";
    private static final String IMAGE = "nonet/curl:1";
    private static final String SERVER =
            "daemon off; events {} http { server { listen 5432; listen 5433; return 200 'db\\n'; } }";

    /** Each task prints a line for each call, with the answer or with its error. */
    private static final String TASK = """
            task "%s" {
              driver = "%s"
              config {
                %s
                args = ["-sSN", "-m", "1", "--rate", "3/s", "-H", "Connection: close", "--stderr", "-", "http://db.service.consul:5432/[1-999]"]
              }
              resources {
                cpu    = 20
                memory = 128
              }
            }
            """;

    private static final String TIMED_OUT = "curl: (28)";
    private static final String CURL = "command = \"/usr/bin/curl\"";
    private static final String DOCKER = "image = \"" + IMAGE + "\"\nentrypoint = [\"/usr/bin/curl\"]";
    private static final List<String> TASKS = List.of("raw", "exec", "docker", "bridge");

    private static HttpServer payments;
    private static OwnContainer db;

    @BeforeAll
    static void startPayments() throws IOException {
        payments = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        payments.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("paid".getBytes(UTF_8));
            exchange.close();
        });
        payments.start();
    }

    @AfterAll
    static void stopBoth() {
        payments.stop(0);
        if (db != null) {
            db.getDockerClient()
                    .removeContainerCmd(db.getContainerId())
                    .withForce(true)
                    .exec();
        }
    }

    @Test
    @Order(1)
    void allKindsOfTasksReachItUntilItIsCutOff(RunningCluster cluster) {
        db = OwnContainer.start(cluster);
        InetSocketAddress address = cluster.expose("db", db, 5432);
        RunningJob.deploy(cluster, callers(cluster));
        awaitLastLines(cluster, "db");
        assertThat(onClient(cluster, "cat /var/lib/nomad/alloc/*/raw/local/db").stdout())
                .isEqualToIgnoringWhitespace(address.getHostString() + ":5432");

        for (ServiceFault fault : List.of(
                ServiceFault.isolate("db"),
                ServiceFault.between("web", "db", new Effect.Latency(Duration.ofSeconds(1), Duration.ZERO)))) {
            try (Injection cut = Chaos.on(cluster).inject(fault)) {
                cut.awaitEffect();
                awaitLastLines(cluster, TIMED_OUT);
                cut.heal();
                cut.requireMetTraffic();
            }
            awaitLastLines(cluster, "db");
        }
    }

    @Test
    @Order(2)
    void theResetRemovesItAndTwoServicesShareAPortThatIsAllTheyOpen(RunningCluster cluster) {
        assertThat(cluster.consul().catalog().service("db")).isEmpty();
        assertThat(onClient(cluster, "nft list ruleset; cat /etc/nonet/link/rules.nft")
                        .stdout())
                .contains("nonet_offline")
                .doesNotContain(".254");
        assertThat(db.getDockerClient()
                        .listContainersCmd()
                        .withLabelFilter(Map.of(Labels.CLUSTER, cluster.name()))
                        .exec())
                .as("the nodes and the relay")
                .hasSize(cluster.machines().all().size() + 1);

        int port = payments.getAddress().getPort();
        InetSocketAddress address = cluster.expose("db", db, 5432);
        cluster.expose("payments", port, 5432);

        assertThat(get(cluster, CLIENT, "db.service.consul:5432")).isEqualTo("db");
        assertThat(get(cluster, CLIENT, "payments.service.consul:5432")).isEqualTo("paid");
        for (String other : List.of(
                "db.service.consul:5433",
                "db.service.consul:" + db.getMappedPort(5433),
                "payments.service.consul:" + port,
                db.ownAddress() + ":5432")) {
            assertThat(get(cluster, CLIENT, other)).as(other).isEmpty();
        }

        assertThat(cluster.expose("db", db, 5432)).isEqualTo(address);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.expose("DB", port))
                .withMessageContaining("in use");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.expose("nomad", port))
                .withMessageContaining("Consul has a service of this name on nomad-server-0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.expose("deaf", db, 5434))
                .withMessageContaining("nothing listens on port 5434");

        try (Injection cut = Chaos.on(cluster).inject(ServiceFault.isolate("payments"))) {
            cut.awaitEffect();
            assertThat(get(cluster, "consul-0", address.getHostString() + ":5432"))
                    .isEqualTo("db");
            cut.heal();
            assertThatThrownBy(cut::requireMetTraffic).isInstanceOf(VacuousFaultException.class);
        }
    }

    @Test
    @Order(3)
    void isolatingAServiceOfAServerFailsItsChecks(RunningCluster cluster) {
        NodeSpec server = cluster.node("consul-0");
        Machine machine = cluster.machines().of(server);
        cluster.shell(server).write("/tmp/own.conf", "events {} http { server { listen 7000; return 200; } }");
        cluster.shell(server).run("nginx -c /tmp/own.conf");
        for (String host : List.of(machine.address(), "127.0.0.1")) {
            cluster.consul(server)
                    .services()
                    .register(ServiceRegistration.of("own", 7000)
                            .withId(host)
                            .withCheck(ServiceCheck.tcp(host, host + ":7000", Duration.ofSeconds(1))));
        }
        await(() -> assertThat(cluster.consul().health().passing("own")).hasSize(2));

        try (Injection cut = Chaos.on(cluster).inject(ServiceFault.isolate("own"))) {
            cut.awaitEffect();
            await(() -> assertThat(cluster.consul().health().passing("own")).isEmpty());
        }
        await(() -> assertThat(cluster.consul().health().passing("own")).hasSize(2));
    }

    /** Last, since the reset does not undo a new node. */
    @Test
    @Order(4)
    void nodesReachItThatWereOffOrComeLater(RunningCluster cluster) {
        InetSocketAddress address;
        try (Injection off = Chaos.on(cluster).powerOff(cluster.node(CLIENT))) {
            address = cluster.expose("payments", payments.getAddress().getPort());
            off.heal();
        }
        String target = address.getHostString() + ":" + address.getPort();
        assertThat(get(cluster, CLIENT, target)).isEqualTo("paid");

        cluster.readiness().check().await(LIMIT);
        NodeSpec added = NodeChanges.on(cluster).add(Role.NOMAD_CLIENT);
        assertThat(get(cluster, added.name(), target)).isEqualTo("paid");
        assertThat(get(cluster, CLIENT, target)).isEqualTo("paid");
    }

    private static JobFile callers(RunningCluster cluster) {
        ProgramImage.load(cluster, cluster.machines(), IMAGE, "/usr/bin/curl");
        String template = """
                template {
                  destination = "local/db"
                  data        = "{{ range service \\"db\\" }}{{ .Address }}:{{ .Port }}{{ end }}"
                }
                resources {""";
        return new JobFile("callers", """
                job "callers" {
                  update {
                    min_healthy_time = "1s"
                  }
                  group "host" {
                    service {
                      name = "web"
                    }
                    %s%s%s
                  }
                  group "bridge" {
                    network {
                      mode = "bridge"
                    }
                    service {
                      name = "web"
                    }
                    %s
                  }
                }
                """.formatted(
                        TASK.formatted("raw", "raw_exec", CURL).replace("resources {", template),
                        TASK.formatted("exec", "exec", CURL),
                        TASK.formatted("docker", "docker", DOCKER),
                        TASK.formatted("bridge", "raw_exec", CURL)));
    }

    private static void awaitLastLines(RunningCluster cluster, String start) {
        String logs = "/var/lib/nomad/alloc/*/alloc/logs/*.stdout.0";
        await(() -> assertThat(
                        onClient(cluster, "tail -q -n 1 " + logs).stdout().lines())
                .hasSameSizeAs(TASKS)
                .allMatch(line -> line.startsWith(start)));
    }

    private static String get(RunningCluster cluster, String node, String target) {
        return cluster.machines()
                .of(node)
                .exec(LIMIT, List.of("curl", "-s", "-m", "5", target))
                .stdout()
                .strip();
    }

    private static ExecResult onClient(RunningCluster cluster, String script) {
        return cluster.machines().of(CLIENT).exec(LIMIT, List.of("sh", "-c", script));
    }

    private static void await(ThrowingRunnable assertion) {
        Polling.await("the expected state", LIMIT)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(assertion);
    }

    /**
     * A container on the engine's default network, which listens on two of its three ports. Testcontainers does not start it, since that
     * pulls an image if the tests run in a container.
     */
    private record OwnContainer(DockerClient getDockerClient, InspectContainerResponse getContainerInfo)
            implements ContainerState {
        private static final List<Integer> PORTS = List.of(5432, 5433, 5434);

        static OwnContainer start(Cluster cluster) {
            DockerClient docker = DockerClientProviderStrategy.getClientForConfig(
                    DockerClientFactory.instance().getTransportConfig());
            String id = docker.createContainerCmd(DockerProvisioner.connect()
                            .imageId(cluster.topology().versions()))
                    .withEntrypoint(
                            "sh",
                            "-c",
                            "printf %s \"$0\" >/tmp/own.conf; exec timeout 900 nginx -c /tmp/own.conf",
                            SERVER)
                    .withExposedPorts(PORTS.stream().map(ExposedPort::tcp).toList())
                    .withHostConfig(HostConfig.newHostConfig()
                            .withAutoRemove(true)
                            .withPortBindings(PORTS.stream()
                                    .map(port -> PortBinding.parse("127.0.0.1::" + port))
                                    .toList()))
                    .exec()
                    .getId();
            docker.startContainerCmd(id).exec();
            var container =
                    new OwnContainer(docker, docker.inspectContainerCmd(id).exec());
            await(() -> assertThat(Listening.at(URI.create("tcp://127.0.0.1:" + container.getMappedPort(5432))))
                    .isTrue());
            return container;
        }

        String ownAddress() {
            return requireNonNull(getContainerInfo
                    .getNetworkSettings()
                    .getNetworks()
                    .values()
                    .iterator()
                    .next()
                    .getIpAddress());
        }

        @Override
        public String getHost() {
            return "127.0.0.1";
        }

        @Override
        public List<Integer> getExposedPorts() {
            return PORTS;
        }
    }
}
