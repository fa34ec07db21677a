package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.ServiceClient.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void sharesNoConnectionWithOtherClients() {
        request(client);
        request(client(target));

        assertThat(clientPorts).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void requestsThePathFromTheInstance() {
        ServiceInstance instance = TestingJob.instance("shop-1", "shop", CheckStatus.PASSING);

        assertThat(Target.of(instance, "/health?deep=1"))
                .isEqualTo(new Target("c 10.64.0.18:8080", "http://10.64.0.18:8080/health?deep=1"));
        assertThat(Target.of(instance, "health").url()).isEqualTo("http://10.64.0.18:8080/health");
    }

    @ParameterizedTest
    @CsvSource({"502, -, connection refused or closed", "504, -, timeout", "502, 0.001, 502", "503, , 503"})
    void tellsTheServicesErrorsFromTheProxys(int status, @Nullable String answeredAfter, String error) {
        server.createContext("/bad", exchange -> {
            if (answeredAfter != null) {
                exchange.getResponseHeaders().set("X-Nonet-Answered-After", answeredAfter);
            }
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        assertThat(client(target("/bad")).request(0, () -> 0).error()).hasValue(error);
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
        return new ServiceClient(() -> Optional.of(target), Proxy.NO_PROXY, ServiceClient.CALL_TIMEOUT);
    }
}
