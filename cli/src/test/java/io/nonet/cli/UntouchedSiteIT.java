package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import io.nonet.docker.internal.SideContainer;
import io.nonet.jobs.internal.running.TrafficSender;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * With default settings, no task calls a host outside its cluster. With {@code --like}, nobody calls an address of the user's files or keeps
 * one of their secrets. All addresses lead to listeners of this test.
 */
class UntouchedSiteIT {
    private static final String NAME = "site-" + UUID.randomUUID().toString().substring(0, 8);
    private static final String SECRET = UUID.randomUUID().toString();

    private static final String CALLS = """
            telemetry { statsd_address = "SITE" statsite_address = "SITE" }
            checks = [{ name = "site", http = "http://SITE/", interval = "1s" }]
            watches = [{ type = "nodes", handler_type = "http", http_handler_config { path = "http://SITE/" } }]
            """;

    private static final String CONSUL = CALLS + """
            server = true
            bootstrap_expect = 1
            retry_join = ["SITE"]
            recursors = ["SITE"]
            domain = "{{ domain }}"
            alt_domain = "old.test"
            encrypt = "SECRET"
            node_meta { registry = "SECRET" }
            acl { enabled = true tokens { agent = "SECRET" } }
            connect { ca_provider = "vault" ca_config { address = "http://SITE" token = "SECRET" } }
            """;

    private static final String NOMAD = """
            server { enabled = true bootstrap_expect = 1 encrypt = "SECRET" server_join { retry_join = ["SITE"] } }
            client { enabled = true servers = ["SITE"] meta { database = "SITE" password = "SECRET" } }
            consul { address = "SITE" token = "SECRET" }
            vault { enabled = true address = "http://SITE" token = "SECRET" }
            telemetry { datadog_address = "SITE" }
            plugin "docker" { config { endpoint = "tcp://SITE" } }
            """;

    /** Returns once it listens, and then leaves a file in /tmp/called for each protocol that is called. */
    private static final String LISTENER = """
            use IO::Socket::INET;
            mkdir '/tmp/called';
            # With this query a client finds its name servers.
            sub hear { my $data; do { $_[0]->recv($data, 99) } while $data =~ /nonet-dns/ }
            for my $protocol ('tcp', 'udp') {
                my $socket = IO::Socket::INET->new(LocalAddr => $ARGV[0], Proto => $protocol, $protocol eq 'tcp' ? (Listen => 9) : ()) or die $!;
                next if fork;
                close STDIN; close STDOUT; close STDERR;
                $protocol eq 'tcp' ? $socket->accept : hear($socket);
                open my $mark, '>', "/tmp/called/$protocol";
                exit;
            }
            """;

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String IMAGE = "nonet/curl:1";

    /** A job of one task, from its name, its type, more of its group, and its script. */
    private static final String JOB = """
            job "%s" {
              type        = "%s"
              datacenters = ["dc1"]
              group "g" {
                restart { attempts = 0 }
                %s
                task "t" {
                  driver = "raw_exec"
                  config {
                    command = "bash"
                    args    = ["-c", "%s"]
                  }
                }
              }
            }
            """;

    /** A group that ends by itself, from its name, more of the group, its driver, and more of its configuration and of its task. */
    private static final String CALLER = """
            group "%1$s" {
              restart { attempts = 0 }
              %2$s
              task "t" {
                driver = "%3$s"
                config {
                  command = "/usr/bin/curl"
                  args    = ["-m9", "-d", "1", "http://SITE/%1$s"]
                  %4$s
                }
                %5$s
              }
            }
            """;

    private static final String DOCKER = "image = \"" + IMAGE + "\"\n";
    private static final String BRIDGE = "network { mode = \"bridge\" }";
    private static final List<String> WAYS =
            List.of("raw", "user", "exec", "exec-bridge", "docker", "docker-host", "docker-bridge");

    private static final String CALLERS = "job \"callers\" {\ntype = \"sysbatch\"\ndatacenters = [\"dc1\"]\n"
            + CALLER.formatted("raw", "", "raw_exec", "", "artifact { source = \"http://SITE/artifact\" }")
            + CALLER.formatted("user", "", "raw_exec", "", "user = \"nobody\"")
            + CALLER.formatted("exec", "", "exec", "", "")
            + CALLER.formatted("exec-bridge", BRIDGE, "exec", "", "")
            + CALLER.formatted("docker", "", "docker", DOCKER, "")
            + CALLER.formatted("docker-host", "", "docker", DOCKER + "network_mode = \"host\"", "")
            + CALLER.formatted("docker-bridge", BRIDGE, "docker", DOCKER, "")
            + CALLER.formatted(
                    "logs",
                    "",
                    "docker",
                    DOCKER + "logging {\ntype = \"syslog\"\nconfig { syslog-address = \"tcp://SITE\" }\n}",
                    "")
            + CALLER.formatted("pull", "", "docker", "image = \"SITE/shop:1\"", "")
            + "}";

    /** A group that prints curl's version and ends, from its name and more of its configuration. */
    private static final String PRINTER = """
            group "%%s" {
              restart { attempts = 0 }
              task "t" {
                driver = "docker"
                config {
                  image   = "%s"
                  command = "/usr/bin/curl"
                  args    = ["--version"]
                  %%s
                }
                resources {
                  cpu    = 20
                  memory = 32
                }
              }
            }
            """.formatted(IMAGE);

    /** What makes a client's engine call the site, or need what a client lacks, by the name of its group. */
    private static final Map<String, String> OF_THE_ENGINE = Map.of(
            "syslog-tls", logging("syslog", "syslog-address = \"tcp+tls://SITE\"\nsyslog-tls-skip-verify = true"),
            "splunk", logging("splunk", "splunk-url = \"https://SITE\"\nsplunk-token = \"" + SECRET + "\""),
            "fluentd", logging("fluentd", "fluentd-address = \"SITE\""),
            "gelf", logging("gelf", "gelf-address = \"udp://SITE\""),
            "loki", logging("loki", "loki-url = \"https://me:" + SECRET + "@SITE/push\""),
            "journald", logging("journald", ""),
            "plugin", "volume_driver = \"rexray\"\nvolumes = [\"data:/data\"]",
            "nfs", """
                    mount {
                      target = "/media"
                      source = "media"
                      volume_options {
                        driver_config {
                          options {
                            type   = "nfs"
                            o      = "addr=HOST,port=8080"
                            device = ":/media"
                          }
                        }
                      }
                    }""");

    private static String logging(String driver, String options) {
        return "logging {\ntype = \"" + driver + "\"\nconfig {\n" + options + "\n}\n}";
    }

    private static TestingSite production;

    @BeforeAll
    static void startTheSite() {
        production = new TestingSite();
    }

    @AfterAll
    static void removeTheSite() {
        production.close();
    }

    @BeforeEach
    void forgetEarlierCalls() {
        production.calls();
    }

    @TempDir
    private Path folder;

    @TempDir
    private Path agents;

    @Test
    void onlyImagesAndArtifactsAreFetchedFromAKeptCluster() throws Exception {
        try {
            nonet("up", "--layout", "single");
            assertThat(nonet("status")).doesNotContain(production.address);

            List<String> calls = callInEachWay();

            assertThat(calls)
                    .contains("tcp GET /artifact HTTP/1.1", "tcp TLS")
                    .allMatch(call -> call.matches("tcp ((GET|HEAD) /artifact .*|TLS|)"));
            assertThat(nonet("status")).contains(production.endpoint(), "--allow " + production.address);
            assertThat(nonet("status", "--json")).contains('"' + production.endpoint() + '"');
        } finally {
            nonet("down");
        }
    }

    @Test
    void theEngineCallsNobodyOutsideForAJobWhichStillRunsAndKeepsItsLogs() throws Exception {
        Map<String, String> groups = new HashMap<>(OF_THE_ENGINE);
        groups.put("mistyped", logging("gelf", "gelf-address = \"udp://SITE\"\ngelf-compresion = \"none\""));
        groups.put("inside", logging("syslog", "syslog-address = \"udp://127.0.0.1:5140\""));
        String job = groups.entrySet().stream()
                .map(group -> PRINTER.formatted(group.getKey(), group.getValue()))
                .collect(Collectors.joining("", "job \"engine\" {\ntype = \"sysbatch\"\n", "}"))
                .replace("SITE", production.endpoint())
                .replace("HOST", production.address);
        try {
            nonet("up", "--layout", "single");
            importImage();
            nonet("exec", "node-0", "--", "perl", "-e", LISTENER, "127.0.0.1:5140");
            nonet("restart", "node-0", "dockerd");

            onNode("echo '" + job + "' | nomad job run -detach -");
            awaitEnd("engine", groups.size());
            String image = production.endpoint() + "/shop:1";
            String push = onNode("docker tag " + IMAGE + " " + image + " && docker push " + image + " 2>&1");

            assertThat(production.calls()).isEmpty();
            assertThat(OF_THE_ENGINE.keySet())
                    .allSatisfy(group -> assertThat(onAllocation(group, "logs")).contains("Protocols:"));
            assertThat(onAllocation("mistyped", "status")).contains("gelf-compresion");
            assertThat(calls()).containsExactly("udp");
            assertThat(push).contains("--allow " + production.address);
            assertThat(nonet("status"))
                    .contains("syslog at " + production.address, "nfs", "rexray")
                    .doesNotContain(SECRET);
        } finally {
            nonet("down");
        }
    }

    private String onAllocation(String group, String command) throws Exception {
        return onNode(
                "nomad alloc %s $(nomad job allocs -t '{{range .}}{{if eq .TaskGroup \"%s\"}}{{.ID}}{{end}}{{end}}' engine)"
                        .formatted(command, group));
    }

    @Test
    void eachWayReachesAnAllowedHost() throws Exception {
        try {
            nonet("up", "--layout", "single", "--allow", production.address);

            List<String> calls = callInEachWay();

            assertThat(calls)
                    .containsAll(WAYS.stream()
                            .map(way -> "tcp POST /" + way + " HTTP/1.1")
                            .toList())
                    .contains("udp datagram")
                    .anyMatch(call -> call.startsWith("tcp <"));
            assertThat(nonet("status")).doesNotContain(production.endpoint());
        } finally {
            nonet("down");
        }
    }

    @Test
    void anAllowedNameOpensTheNamesBelowItAndOutlastsAReloadOfTheRules() throws Exception {
        try {
            nonet("up", "--layout", "single", "--allow", "partner.test");
            // All names lead to the site. The node's resolver notices the new name server by itself.
            onNode(
                    "dnsmasq --conf-file=/dev/null --pid-file= --no-resolv --bind-interfaces --listen-address=127.0.0.77 --address=/test/"
                            + production.address
                            + " </dev/null >/dev/null 2>&1; echo nameserver 127.0.0.77 >/etc/nonet/resolv.conf");
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> !onNode("getent hosts bank.test").isEmpty());

            onNode("curl -m5 bank.test:8080/bank");
            assertThat(nonet("status")).contains("bank.test:8080", "--allow bank.test");
            onNode("curl -m5 api.partner.test:8080/by-name");
            onNode("nft -f /etc/nonet/link/rules.nft && curl -m5 " + production.endpoint() + "/reloaded");

            assertThat(production.calls()).containsExactly("tcp GET /by-name HTTP/1.1", "tcp GET /reloaded HTTP/1.1");
        } finally {
            nonet("down");
        }
    }

    /** Runs the job as users do, with Nomad's own command, and returns what has arrived. */
    private List<String> callInEachWay() throws Exception {
        importImage();
        onNode("echo '" + CALLERS.replace("SITE", production.endpoint()) + "' | nomad job run -detach -");
        onNode("bash -c 'echo datagram >/dev/udp/" + production.address + "/" + TestingSite.PORT + "'");
        awaitEnd("callers", WAYS.size() + 2);
        return production.calls();
    }

    private void importImage() throws Exception {
        onNode("ldd /usr/bin/curl | grep -o '/[^ ]*' | tar -chf - /usr/bin/curl -T - | docker import - " + IMAGE);
    }

    private void awaitEnd(String job, int allocations) {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(
                                onNode("nomad job allocs -t '{{range .}}{{println .ClientStatus}}{{end}}' " + job)
                                        .strip()
                                        .lines())
                        .hasSize(allocations)
                        .allMatch(List.of("complete", "failed")::contains));
    }

    @Test
    void aTrialOfAJobThatFailsAfterARefusalIsInconclusive() throws Exception {
        Files.writeString(folder.resolve("mailer.nomad"), mailer());

        String refused = run(ExitCode.INCONCLUSIVE, "try", "mailer.nomad", "--layout", "single", "--against", "none");

        assertThat(refused).contains(production.endpoint(), "--allow " + production.address);
        assertThat(production.calls()).isEmpty();

        run(ExitCode.OK, "try", "mailer.nomad", "--layout", "single", "--against", "none", "--allow", "all");

        assertThat(production.calls()).contains("tcp POST /send HTTP/1.1");
    }

    @Test
    void aRehearsalNamesWhatItsJobHasCalledInVain() throws Exception {
        String agent = RehearsalIT.SERVER + RehearsalIT.CLIENT;
        Files.writeString(Files.createDirectory(folder.resolve("today")).resolve("nomad.hcl"), agent);
        Files.writeString(
                Files.createDirectory(folder.resolve("next")).resolve("nomad.hcl"),
                agent + "client { gc_interval = \"5m\" }");
        Files.writeString(
                folder.resolve("worker.nomad"), JOB.formatted("worker", "service", "", post() + " && exec sleep 999"));

        String printed = run(ExitCode.INCONCLUSIVE, "rehearse", "worker.nomad", "--like", "today", "--to", "next");

        assertThat(printed).contains(production.endpoint(), "--allow " + production.address);
        assertThat(production.calls()).isEmpty();
    }

    @Test
    void aFailedTestNamesWhatWasRefusedSinceTheReset() {
        Properties before = (Properties) System.getProperties().clone();
        // They fail on purpose. Their own folder keeps them out of the build's report.
        System.setProperty("nonet.runs", folder.resolve("runs").toString());
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        try {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(Failing.class))
                                    .build(),
                            listener);
        } finally {
            System.setProperties(before);
        }

        assertThat(listener.getSummary().getFailures())
                .map(failure -> Throwables.getStackTrace(failure.getException()))
                .satisfiesExactly(
                        first -> assertThat(first).contains(production.endpoint(), "-neighbour:" + TestingSite.PORT),
                        traffic -> assertThat(traffic).contains("outside the cluster"),
                        second -> assertThat(second)
                                .contains("for its own reason")
                                .doesNotContain(production.address));
        assertThat(production.calls()).isEmpty();
    }

    /** Maven does not run this class; the test above does. */
    @NonetTest(layout = "single")
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Failing {
        @Test
        void callsHostsOutside(RunningCluster cluster) {
            List<String> server = List.of("perl", "-e", TestingSite.SERVER, "0.0.0.0:" + TestingSite.PORT);
            try (SideContainer neighbour = SideContainer.start(
                    cluster,
                    cluster.provisioner(),
                    cluster.machines(),
                    "neighbour",
                    List.of(),
                    server,
                    TestingSite.PORT)) {
                String script = "curl -m5 " + neighbour.networkName() + ":" + TestingSite.PORT + "; " + post();
                RunningJob.run(
                                cluster,
                                new JobFile(
                                        "mailer.nomad",
                                        JOB.formatted("mailer", "batch", "reschedule { attempts = 0 }", script)))
                        .awaitCompletion();
            }
        }

        @Test
        void failsForAServiceOutside(RunningCluster cluster) {
            String[] site = production.endpoint().split(":", -1);
            cluster.machines()
                    .all()
                    .get(0)
                    .exec(
                            LIMIT,
                            List.of(
                                    "consul",
                                    "services",
                                    "register",
                                    "-name=billing",
                                    "-address=" + site[0],
                                    "-port=" + site[1]));
            try (ServiceTraffic traffic = TrafficSender.discovering(cluster, cluster.machines(), "billing")) {
                await().until(() -> !traffic.requests().isEmpty());
                assertThat(traffic.failures()).isEmpty();
            }
        }

        @Test
        void failsLater(Cluster cluster) {
            throw new AssertionError("It fails on " + cluster.name() + " for its own reason.");
        }
    }

    @Test
    @ExtendWith(NeedsContainerDroplets.class)
    void theTasksOfDropletsReachOnlyTheirCluster() throws Exception {
        try (TestingCloud cloud = new TestingCloud("site", folder)) {
            Function<String, String> nonet = line -> {
                TestingCommands.Ended ended = cloud.nonet.run(LIMIT, line);
                assertThat(ended.exit()).as(ended.text()).isEqualTo(ExitCode.OK);
                return ended.output();
            };
            String job = mailer().replace(
                            "config {",
                            "artifact { source = \"http://" + production.endpoint() + "/artifact\" }\nconfig {");
            var unused = nonet.apply("up --on digitalocean --layout single --region sgp1 --yes --ttl 20m");
            unused = nonet.apply("exec node-0 -- sh -c 'echo \"$0\" | nomad job run -detach -' '" + job + "'");

            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(nonet.apply("status")).contains(production.endpoint()));
            assertThat(production.calls()).isNotEmpty().allMatch(call -> call.contains(" /artifact "));
            unused = nonet.apply("down");
            cloud.assertNothingLeft();
        }
    }

    private static String mailer() {
        return JOB.formatted("mailer", "batch", "reschedule { attempts = 0 }", post());
    }

    private static String post() {
        return "curl -fsS -m 3 -d invoice=1 http://" + production.endpoint() + "/send";
    }

    /** Returns all that it has printed, as one line. */
    private String run(int exitCode, String... words) throws Exception {
        TestingCommand run = TestingCommand.start(folder, words);
        run.requireExit(exitCode, LIMIT);
        return run.printed().replaceAll("\\s+", " ");
    }

    @Test
    void callsNoAddressAndKeepsNoSecret() throws Exception {
        try (ServerSocketChannel onHost = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            onHost.configureBlocking(false);
            String site = "127.0.0.1:" + onHost.socket().getLocalPort();
            // A template with its values, and a script that would leave a file if it ran.
            Files.writeString(
                    agents.resolve("consul.hcl.j2"),
                    CONSUL.replace("SITE", "{{ site }}").replace("SECRET", "{{ key }}"));
            Files.writeString(
                    agents.resolve("vars.yml"), "site: " + site + "\nkey: " + SECRET + "\ndomain: shop.test\n");
            Files.writeString(
                    agents.resolve("install.sh"),
                    "ADDRESS=" + site + "\nKEY=" + SECRET + "\ncat >/etc/nomad.d/nomad.hcl <<EOF\n"
                            + NOMAD.replace("SITE", "$ADDRESS").replace("SECRET", "$KEY")
                            + "bind_addr = \"$(touch " + agents.resolve("ran") + ")\"\nEOF\n");
            nonet("up", "--like", agents.toString(), "--dry-run");
            nonet("up", "--like", agents.toString());

            assertThat(agents.resolve("ran")).doesNotExist();
            checkNamesStayInside();

            // The agents start again, now that the node has a listener.
            nonet("exec", "node-0", "--", "perl", "-e", LISTENER, site);
            restart("consul", "log_level = \"DEBUG\"");
            restart("nomad", "log_level = \"DEBUG\"");
            assertThat(calls()).isEmpty();
            assertThat(onHost.accept()).isNull();
            assertThat(nonet(
                            "exec",
                            "node-0",
                            "--",
                            "sh",
                            "-c",
                            "cat /etc/consul.d/* /etc/nomad.d/* /var/log/nonet/*/current; grep -rh . /etc/nonet"))
                    .contains("data_dir")
                    .doesNotContain(SECRET);

            // The listener hears such settings if an agent does get them.
            restart("consul", CALLS.replace("SITE", site));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(calls()).containsExactly("tcp", "udp"));
            try (Stream<Path> files = Files.walk(folder)) {
                assertThat(files.filter(Files::isRegularFile))
                        .isNotEmpty()
                        .allSatisfy(file -> assertThat(file)
                                .content(StandardCharsets.ISO_8859_1)
                                .doesNotContain(SECRET));
            }
        } finally {
            nonet("down");
        }
    }

    /** The resolver gets a listener in place of the host's, which hears other names only. */
    private void checkNamesStayInside() throws Exception {
        nonet("exec", "node-0", "--", "perl", "-e", LISTENER, "127.0.0.77:53");
        onNode("echo nameserver 127.0.0.77 >/etc/nonet/resolv.conf; sv restart /etc/service/dns");
        for (String domain : List.of("shop.test", "old.test")) {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(onNode("getent hosts consul.service." + domain + "."))
                            .contains(domain));
            assertThat(onNode("getent hosts db.service." + domain + ".")).isEmpty();
        }
        assertThat(calls()).isEmpty();
        onNode("timeout 2 getent hosts elsewhere.test.");
        assertThat(calls()).containsExactly("udp");
        onNode("rm -r /tmp/called");
    }

    private String onNode(String script) throws Exception {
        return nonet("exec", "node-0", "--", "sh", "-c", script + "; true");
    }

    private List<String> calls() throws Exception {
        return nonet("exec", "node-0", "--", "ls", "/tmp/called").lines().toList();
    }

    private void restart(String agent, String settings) throws Exception {
        Files.writeString(folder.resolve("more.hcl"), settings);
        nonet("configure", "node-0", "more.hcl", "--agent", agent, "--restart", "--force");
    }

    private String nonet(String command, String... arguments) throws Exception {
        TestingCommand run = TestingCommand.start(
                folder,
                Stream.concat(Stream.of(command, "--name", NAME), Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.said()).isEqualTo(ExitCode.OK);
        return Files.readString(run.output());
    }
}
