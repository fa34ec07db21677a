package io.nonet.scenarios.consul;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.consul.ServiceRegistration;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.discovery.AgentsView;
import io.nonet.jobs.internal.steps.Nginx;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.consul.Dns.DnsAnswer;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** All agents find a service while it is healthy, and only then, no matter which agent it is registered with. */
@NonetTest
@Scenario(
        name = "consul-services",
        summary = "Every agent finds healthy services, by its API and by DNS.",
        typicalSeconds = 15)
record ConsulServicesScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String SERVICE = "parcels";
    private static final String CHECK = "parcels-works";
    private static final int PORT = 7000;
    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final ServiceCheck HEALTHY =
            ServiceCheck.ttl(CHECK, Duration.ofMinutes(10)).initially(CheckStatus.PASSING);

    @Test
    @DisplayName("every agent finds the services of all other agents")
    void whatAnyAgentRegistersEveryAgentFinds() {
        List<NodeSpec> nodes = cluster.topology().nodes();
        step(
                "register an instance with the agent of each node",
                () -> nodes.forEach(node -> register(node, PORT, HEALTHY)));
        Map<String, String> all = nodes.stream()
                .collect(toMap(
                        NodeSpec::name, node -> cluster.machines().of(node).address()));
        check("every agent finds all instances at their addresses", () -> checkEveryAgentFinds(all));
        step("report all instances as failed", () -> nodes.forEach(node -> report(node, CheckStatus.CRITICAL)));
        check("no agent finds an instance", () -> checkEveryAgentFinds(Map.of()));
        step("report all instances as healthy", () -> nodes.forEach(node -> report(node, CheckStatus.PASSING)));
        check("every agent finds all instances again", () -> checkEveryAgentFinds(all));

        NodeSpec left = nodes.getLast();
        Map<String, String> rest = new HashMap<>(all);
        rest.remove(left.name());
        step(
                "deregister the instance on " + left.name(),
                () -> cluster.consul(left).services().deregister(SERVICE));
        check("every agent finds the other instances only", () -> checkEveryAgentFinds(rest));
    }

    private void checkEveryAgentFinds(Map<String, String> addresses) {
        await("the instances that each agent finds", AgentsView.KNOWN_TO_SERVERS)
                .untilAsserted(() -> assertThat(cluster.topology().nodes())
                        .allSatisfy(asked -> assertThat(cluster.consul(asked).health().passing(SERVICE).stream()
                                        .collect(
                                                toMap(found -> found.node().name(), ServiceInstance::effectiveAddress)))
                                .as("by the agent of %s", asked.name())
                                .isEqualTo(addresses)));
    }

    @Test
    @DisplayName("Consul drops a service that stops reporting its TTL check")
    void aServiceThatStopsReportingIsLeftOut() {
        NodeSpec node = clients().get(0);
        step(
                "register a service with a TTL check of " + TTL.toSeconds() + " s",
                () -> register(node, PORT, ServiceCheck.ttl(CHECK, TTL)));
        check("the service is registered, but not healthy before its first report", () -> {
            await("the registered service", SOON)
                    .until(() -> !cluster.consul().health().service(SERVICE).isEmpty());
            assertThat(passing()).isEmpty();
        });
        long reported = step("report the service as healthy until Consul returns it", () -> reportUntilFound(node));
        Bound bound = new Bound(3 + 2, "s", "TTL 3 s + 2 s for a busy machine");
        step(
                "stop reporting and wait until the check is critical",
                () -> awaitAtAgent(node, CheckStatus.CRITICAL, bound));
        check(
                "the check stayed healthy for its whole TTL",
                () -> assertThat(since(reported)).isGreaterThanOrEqualTo(TTL));
        measure("critical-after-last-report", since(reported), bound);
        check("Consul no longer returns the service", () -> awaitPassing(0));
        step("report the service as healthy again", () -> reportUntilFound(node));
        step("report the service as failed", () -> report(node, CheckStatus.CRITICAL));
        check("Consul no longer returns the failed service", () -> awaitPassing(0));
    }

    @Test
    @DisplayName("Consul drops a service that fails its HTTP check")
    void aServiceThatDoesNotAnswerIsLeftOut() {
        NodeSpec node = clients().get(1);
        try (var server = new WebServer(cluster.machines().of(node))) {
            ServiceCheck http = ServiceCheck.http(CHECK, "http://127.0.0.1:" + WebServer.PORT + "/", INTERVAL);
            step(
                    "register a service with an HTTP check every " + INTERVAL.toSeconds() + " s",
                    () -> register(node, WebServer.PORT, http));
            step("wait until the service is healthy", () -> awaitPassing(1));

            Bound bound = new Bound(1 + 2, "s", "the check's interval 1 s + 2 s for a busy machine");
            step("stop the web server", server::close);
            long stopped = now();
            step("wait until the check is critical", () -> awaitAtAgent(node, CheckStatus.CRITICAL, bound));
            measure("critical-after-stop", since(stopped), bound);
            check("Consul no longer returns the service", () -> awaitPassing(0));

            long started = now();
            step("start the web server again", server::start);
            step("wait until the check passes", () -> awaitAtAgent(node, CheckStatus.PASSING, bound));
            measure("passing-after-start", since(started), bound);
            check("Consul returns the service again", () -> awaitPassing(1));
        }
    }

    @Test
    @DisplayName("DNS returns healthy instances only")
    void dnsNamesThoseThatWork() {
        List<NodeSpec> clients = clients();
        step(
                "register an instance on each client, each with its own port",
                () -> IntStream.range(0, clients.size()).forEach(i -> register(clients.get(i), PORT + i, HEALTHY)));
        check("DNS returns all instances", () -> checkDns(clients, List.of(PORT, PORT + 1, PORT + 2)));

        step("report one instance as failed", () -> report(clients.get(1), CheckStatus.CRITICAL));
        check(
                "DNS returns the other instances only",
                () -> checkDns(List.of(clients.get(0), clients.get(2)), List.of(PORT, PORT + 2)));

        step("report it as healthy again", () -> report(clients.get(1), CheckStatus.PASSING));
        check("DNS returns all instances again", () -> checkDns(clients, List.of(PORT, PORT + 1, PORT + 2)));

        check(
                "DNS reports that an unknown service does not exist",
                () -> assertThat(new Dns(cluster.machines().of(clients().get(0))).addresses("nobodys"))
                        .isEqualTo(new DnsAnswer(3, List.of(), List.of())));
    }

    private void register(NodeSpec node, int port, ServiceCheck check) {
        cluster.consul(node)
                .services()
                .register(ServiceRegistration.of(SERVICE, port).withCheck(check));
    }

    /** Asks the agents of a Consul server, a Nomad server and a client. With ACLs only clients have a token for DNS. */
    private void checkDns(List<NodeSpec> nodes, List<Integer> ports) {
        List<String> addresses = nodes.stream()
                .map(node -> cluster.machines().of(node).address())
                .toList();
        for (NodeSpec asked : cluster.topology().acl()
                ? clients()
                : List.of(
                        cluster.topology().consulServers().get(0),
                        cluster.topology().nomadServers().get(0),
                        clients().get(0))) {
            Dns dns = new Dns(cluster.machines().of(asked));
            await("DNS of " + asked.name(), AgentsView.KNOWN_TO_SERVERS).untilAsserted(() -> {
                assertThat(dns.addresses(SERVICE).addresses())
                        .as("A records, by the agent of %s", asked.name())
                        .containsExactlyInAnyOrderElementsOf(addresses);
                assertThat(dns.instances(SERVICE).ports())
                        .as("ports in SRV records, by the agent of %s", asked.name())
                        .containsExactlyInAnyOrderElementsOf(ports);
            });
        }
    }

    private void report(NodeSpec node, CheckStatus status) {
        cluster.consul(node).services().report(CHECK, status, "as it says itself");
    }

    /**
     * Reports the service as healthy until Consul returns it. One report may expire before the servers know of it.
     *
     * @return the moment before the last report
     */
    private long reportUntilFound(NodeSpec node) {
        AtomicLong last = new AtomicLong();
        await("a passing instance", AgentsView.KNOWN_TO_SERVERS).untilAsserted(() -> {
            last.set(now());
            report(node, CheckStatus.PASSING);
            assertThat(passing()).hasSize(1);
        });
        return last.get();
    }

    /** Waits for the status at the service's own agent, to which the bound applies; the servers may learn it later. */
    private void awaitAtAgent(NodeSpec node, CheckStatus status, Bound bound) {
        await("the check at its agent", bound.twice())
                .untilAsserted(() -> assertThat(
                                cluster.consul(node).services().checks().values())
                        .filteredOn(check -> check.checkId().equals(CHECK))
                        .extracting(HealthCheck::status)
                        .containsExactly(status));
    }

    private void awaitPassing(int count) {
        await(count + " passing instances", AgentsView.KNOWN_TO_SERVERS)
                .untilAsserted(() -> assertThat(passing()).hasSize(count));
    }

    private List<ServiceInstance> passing() {
        return cluster.consul().health().passing(SERVICE);
    }

    /** An nginx that is started directly, not by Nomad. It answers every request from its own node with 200. */
    private static final class WebServer implements AutoCloseable {
        static final int PORT = 7080;

        private final Machine machine;
        private Runnable stop = () -> {};

        WebServer(Machine machine) {
            this.machine = machine;
            start();
        }

        void start() {
            stop = Nginx.startOn(machine, PORT, "location / { return 200; }");
        }

        @Override
        public void close() {
            stop.run();
            stop = () -> {};
        }
    }
}
