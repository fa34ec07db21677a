package io.nonet.jobs.internal.running;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.jobs.internal.running.ServiceClient.Target;
import io.nonet.jobs.testing.LocalRelay;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.Answered;
import io.nonet.stream.internal.Streams;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceClientTest {
    private final List<Integer> clientPorts = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private Target target;
    private ServiceClient client;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            clientPorts.add(exchange.getRemoteAddress().getPort());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        target = target("/");
        client = client(target);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void keepsItsConnection() {
        request(client);
        request(client);

        assertThat(clientPorts).hasSize(2);
        assertThat(clientPorts.get(1)).isEqualTo(clientPorts.get(0));
    }

    @Test
    void aRequestThatRunsOutOfTimeOnItsWayToTheRelayIsNoFailureOfTheService() {
        Supplier<Optional<Streams>> stalled = () -> new CompletableFuture<Optional<Streams>>()
                .completeOnTimeout(Optional.empty(), 1, TimeUnit.SECONDS)
                .join();
        try (Relay relay = new Relay(stalled, _ -> true)) {
            ServiceClient relayed =
                    new ServiceClient(() -> Optional.of(target), Optional.of(relay), Duration.ofMillis(50));

            assertThat(relayed.request(0, () -> 0).error()).contains(Relay.FAILED);
        }
    }

    @Test
    void sharesNoConnectionWithOtherClients() {
        request(client);
        request(client(target));

        assertThat(clientPorts).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void requestsThePathFromTheInstance() {
        ServiceInstance instance = TestingJob.instance("shop-1", "shop", CheckStatus.PASSING);

        assertThat(Target.of(Instance.of(instance), "/health?deep=1"))
                .isEqualTo(new Target("c 10.64.0.18:8080", "http://10.64.0.18:8080/health?deep=1"));
        assertThat(Target.of(Instance.of(instance), "health").url()).isEqualTo("http://10.64.0.18:8080/health");
    }

    @Test
    void throughTheRelayEachRequestHasItsOwnConnectionAndErrorsAreTheServices() {
        server.createContext("/bad", exchange -> {
            exchange.sendResponseHeaders(502, -1);
            exchange.close();
        });
        try (LocalRelay local = new LocalRelay()) {
            Function<Target, ServiceClient> relayed = to ->
                    new ServiceClient(() -> Optional.of(to), Optional.of(local.relay()), ServiceClient.CALL_TIMEOUT);
            ServiceClient good = relayed.apply(target);
            request(good);
            request(good);

            assertThat(clientPorts).hasSize(2).doesNotHaveDuplicates();
            assertThat(relayed.apply(target("/bad")).request(0, () -> 0).error())
                    .hasValue("502");
            Target closed = new Target("nobody", "http://127.0.0.1:" + LocalRelay.freePort());
            assertThat(relayed.apply(closed).request(0, () -> 0).error()).hasValue("connection refused or closed");
        }
    }

    @Test
    void saysThatThereWasNoInstance() {
        assertThat(Answered.withoutInstance(19_038_000_000L))
                .hasToString("at 19.038 s, when Consul listed no instance");
    }

    private static void request(ServiceClient client) {
        assertThat(client.request(0, () -> 0).error()).isEmpty();
    }

    private Target target(String path) {
        return new Target("server", "http://127.0.0.1:" + server.getAddress().getPort() + path);
    }

    private static ServiceClient client(Target target) {
        return new ServiceClient(() -> Optional.of(target), Optional.empty(), ServiceClient.CALL_TIMEOUT);
    }
}
