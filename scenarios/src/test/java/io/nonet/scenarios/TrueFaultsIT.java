package io.nonet.scenarios;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.internal.fault.InjectionGroup;
import io.nonet.chaos.link.Partition;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Endpoint;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.operator.Operator;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.TrafficRequest;
import io.nonet.topology.NodeSpec;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Hashtable;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.naming.NamingException;
import javax.naming.directory.InitialDirContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Faults are what their names say, as a user's own clients see them. */
@SuppressWarnings("try")
class TrueFaultsIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    private static final Duration A_WHILE = Duration.ofSeconds(3);

    private static final JobFile WEB = new JobFile("web.nomad.hcl", """
            job "web" {
              update { min_healthy_time = "1s" }
              group "web" {
                count = 2
                constraint { distinct_hosts = true }
                network {
                  port "http" {}
                }
                service {
                  name = "web"
                  port = "http"
                  check {
                    type     = "tcp"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                task "web" {
                  driver = "raw_exec"
                  config {
                    command = "nginx"
                    args    = ["-c", "${NOMAD_TASK_DIR}/nginx.conf"]
                  }
                  template {
                    destination = "local/nginx.conf"
                    data        = <<-EOT
                      daemon off;
                      pid {{ env "NOMAD_TASK_DIR" }}/nginx.pid;
                      error_log stderr;
                      events {}
                      http { access_log off; server { listen {{ env "NOMAD_ADDR_http" }};
                        location / { return 200 "$request_method $http_x_shop $content_length"; }
                        location /broken { return 503 "NoSuchBean\\n\\tfor $http_authorization"; } } }
                    EOT
                  }
                }
              }
            }
            """);

    @Test
    void anIsolatedMachineIsCutOffWithItsTasks(Cluster cluster) {
        RunningJob web = RunningJob.deploy(cluster, WEB);
        NodeSpec client = web.anyClient();
        List<Supplier<Injections>> ways = List.of(
                () -> InjectionGroup.of(List.of(Chaos.on(cluster).isolate(client))),
                () -> Operator.on(cluster).isolate(client.name()));

        for (Supplier<Injections> isolate : ways) {
            web.awaitHealthy();
            try (ServiceTraffic traffic = web.traffic("/");
                    Injections cut = isolate.get()) {
                long since = cluster.timeline().nanos();
                assertThatThrownBy(() -> assertThat(traffic).hasNoFailures()).hasMessageContaining(client.name());
                assertThat(traffic.requests())
                        .filteredOn(
                                one -> one.startNanos() > since && one.target().startsWith(client.name()))
                        .allMatch(one -> one.isFailure());
            }
        }
    }

    @Test
    void aGroupThatIsIsolatedLosesItsCallersAndKeepsItsOwnCalls(RunningCluster cluster) {
        RunningJob web = RunningJob.deploy(cluster, WEB);
        String peer = cluster.machines().of("nomad-client-1").address();

        try (ServiceTraffic traffic = web.traffic("/");
                Injections cut = Operator.on(cluster).isolate("nomad-client")) {
            long since = cluster.timeline().nanos();
            traffic.awaitAnswers();
            assertThat(traffic.answersSince(since)).isZero();
            assertThat(cluster.shell(cluster.node("nomad-client-0"))
                            .attempt("curl -sS -m 2 " + peer + ":9")
                            .exitCode())
                    .as("refused")
                    .isEqualTo(7);
            assertThat(Operator.on(cluster).status().toString())
                    .contains("fault " + cut.each().get(0).id());
        }
    }

    @Test
    void twoMachinesAreIsolatedOneAfterTheOther(Cluster cluster) {
        Chaos chaos = Chaos.on(cluster);
        try (Injection first = chaos.isolate(cluster.node("nomad-client-0"));
                Injection second = chaos.isolate(cluster.node("nomad-client-1"))) {
            first.close();
            assertThat(second.awaitEffect()).isNotEmpty();
        }
    }

    @Test
    void afterAPowerCutConnectionsAreSilent(RunningCluster cluster) throws Exception {
        Endpoint agent = cluster.consulEndpoint("nomad-client-0");
        Log log = new Log(agent);
        NodeSpec peer = cluster.node("nomad-client-1");
        cluster.shell(agent.node())
                .run(inBackground(
                        "$s = IO::Socket::INET->new(Listen => 1, LocalPort => 7000); $c = $s->accept; sleep"));
        cluster.shell(peer)
                .run(inBackground("1 until $c = IO::Socket::INET->new(\"%s:7000\"); <$c>"
                        .formatted(cluster.machines().of(agent.node()).address())));
        Supplier<String> peers = () -> cluster.shell(peer).run("ss -Htn state established dport = :7000");
        await("a connection between two nodes", SOON).until(() -> !peers.get().isBlank());

        try (Injection off = Chaos.on(cluster).powerOff(agent.node())) {
            await("silence", SOON).during(A_WHILE).until(() -> !log.end.isDone());
            assertThat(peers.get()).isNotBlank();
            assertThatThrownBy(() -> new Log(agent)).isInstanceOf(IOException.class);
        }

        assertThat(new Log(agent).end).isNotDone();
    }

    private static String inBackground(String perl) {
        return "setsid --fork perl -MIO::Socket::INET -e '" + perl + "' >/dev/null 2>&1";
    }

    @Test
    void aShortCutLeavesConnectionsAlive(Cluster cluster) throws Exception {
        Endpoint agent = cluster.consulEndpoint("nomad-client-0");
        Log log = new Log(agent);
        int before;

        try (Injection cut = Chaos.on(cluster).cutOff(agent)) {
            before = log.lines.size();
            cluster.shell(agent.node()).run("consul members");
            await("silence", SOON).during(A_WHILE).until(() -> log.lines.size() == before);
        }

        await("what was sent meanwhile", SOON)
                .until(() -> log.lines.stream().anyMatch(line -> line.contains("/v1/agent/members")));
        assertThat(log.end).isNotDone();
    }

    @Test
    void aShortPartitionLeavesTheAgentsConnectionsAlive(Cluster cluster) {
        NodeSpec client = cluster.node("nomad-client-0");
        Supplier<List<String>> connections = () -> cluster.shell(client)
                .run("ss -Htn state established dport = :4647 | awk '{ print $3 }'")
                .lines()
                .toList();
        List<String> before = connections.get();

        try (Injection cut =
                Chaos.on(cluster).inject(NetworkFault.drop(Partition.isolate(cluster.topology(), client.name())))) {
            cut.awaitEffect();
        }

        assertThat(connections.get()).isNotEmpty().containsAll(before);
    }

    /** The agent's log, as it is written. */
    private static final class Log {
        final List<String> lines = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> end;

        Log(Endpoint agent) throws IOException, InterruptedException {
            var body = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .sslContext(agent.sslContext())
                    .build()
                    .send(
                            HttpRequest.newBuilder(agent.uri().resolve("/v1/agent/monitor?loglevel=debug"))
                                    .build(),
                            BodyHandlers.ofLines())
                    .body();
            end = CompletableFuture.runAsync(() -> body.forEach(lines::add), work -> new Thread(work).start());
        }
    }

    @Test
    void afterTheCloseOfAnyFaultItsAgentAnswers(Cluster cluster) {
        NodeSpec node = cluster.node("nomad-client-0");
        ProcessFault kill = new ProcessFault(node, Service.CONSUL, ProcessFault.Action.KILL);
        List<Supplier<Runnable>> ways = List.of(
                () -> Chaos.on(cluster).inject(kill)::close,
                () -> Chaos.on(cluster).injectAll(List.of(kill))::close,
                () -> Operator.on(cluster).kill(node.name(), "consul")::close,
                () -> Operator.on(cluster).kill(node.name(), "machine")::close);

        for (Supplier<Runnable> fault : ways) {
            fault.get().run();
            assertThat(cluster.consul(node).agent().self()).isNotNull();
        }
    }

    @Test
    void trafficHasItsMethodHeadersAndCheck(Cluster cluster) {
        RunningJob web = RunningJob.deploy(cluster, WEB);
        TrafficRequest order = TrafficRequest.of("POST", "/orders", "{}").withHeader("X-Shop", "east");
        TrafficRequest broken =
                TrafficRequest.of("GET", "/broken").withHeader("Authorization", "Bearer s3cr3t-of-the-shop");

        try (ServiceTraffic good = web.traffic(order.expecting("POST east 2"::equals));
                ServiceTraffic wrong = web.traffic(order.expecting(body -> body.contains("west")));
                ServiceTraffic failing = web.traffic(broken)) {
            assertThat(good).hasNoFailures();
            assertThatThrownBy(() -> assertThat(wrong).hasNoFailures()).hasMessageContaining("POST east 2");
            assertThatThrownBy(() -> assertThat(failing).hasNoFailures())
                    .hasMessageContaining("NoSuchBean for Bearer")
                    .hasMessageNotContaining("s3cr3t");
        }
    }

    @Test
    void aServerThatHasJustFrozenIsAFailure(Cluster cluster) {
        RunningJob web = RunningJob.deploy(cluster, WEB);

        try (ServiceTraffic traffic = web.traffic("/")) {
            cluster.shell(web.anyClient()).run("pkill -STOP nginx");
            assertThatThrownBy(() -> assertThat(traffic).hasNoFailures()).hasMessageContaining("timeout");
        } finally {
            cluster.shell(web.anyClient()).run("pkill -CONT nginx");
        }
    }

    @Test
    void theTestsJvmResolvesServicesUnlessItIsCutOff(Cluster cluster) throws NamingException {
        RunningJob.deploy(cluster, WEB);
        Endpoint agent = cluster.consulEndpoint("nomad-client-0");

        assertThat(records(agent.dns(), "web.service.consul", "SRV")).isEqualTo(2);
        try (Injection cut = Chaos.on(cluster).cutOff(agent)) {
            assertThatThrownBy(() -> records(agent.dns(), "web.service.consul", "A"))
                    .isInstanceOf(NamingException.class);
        }
        assertThat(records(agent.dns(), "web.service.consul", "A")).isEqualTo(2);
    }

    @Test
    void dnsAlsoAnswersOverTcp(RunningCluster cluster) throws IOException {
        InetSocketAddress dns = cluster.consulEndpoint("consul-0").dns();
        byte[] query = HexFormat.of()
                .parseHex("0027" + "abcd01000001000000000000" + "06636f6e73756c077365727669636506636f6e73756c00"
                        + "00010001");

        try (Socket socket = new Socket(dns.getAddress(), dns.getPort())) {
            socket.getOutputStream().write(query);
            DataInputStream input = new DataInputStream(socket.getInputStream());
            assertThat(input.readNBytes(input.readUnsignedShort()))
                    .endsWith(InetAddress.getByName(
                                    cluster.machines().of("consul-0").address())
                            .getAddress());
        }
    }

    @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // The JDK's only resolver that takes an address.
    private static int records(InetSocketAddress dns, String name, String type) throws NamingException {
        var resolver = new InitialDirContext(new Hashtable<>(Map.of(
                "java.naming.factory.initial", "com.sun.jndi.dns.DnsContextFactory",
                "java.naming.provider.url", "dns://" + dns.getHostString() + ":" + dns.getPort(),
                "com.sun.jndi.dns.timeout.retries", "2")));
        return resolver.getAttributes(name, new String[] {type}).get(type).size();
    }
}
