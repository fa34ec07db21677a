package io.nonet.chaos.link.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpServer;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Links;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ToxiproxyTest {
    private static final Toxic SILENCE = new Toxic("f1-timeout-upstream", "timeout", "upstream", Map.of("timeout", 0L));
    private static final Toxic DEAF =
            new Toxic("f1-timeout-downstream", "timeout", "downstream", Map.of("timeout", 0L));

    @Test
    void aProxyWithoutItsToxicsDiffers() throws IOException {
        assertThat(isConverged(proxy(true, DEAF, SILENCE), proxy(true, SILENCE, DEAF)))
                .isTrue();
        assertThat(isConverged(proxy(true, SILENCE), proxy(true))).isFalse();
        assertThat(isConverged(proxy(false), proxy(true))).isFalse();
        assertThat(isConverged(proxy(true))).isFalse();
    }

    @Test
    void asksAgainIfTheFirstCallGetsNoAnswer() throws IOException {
        assertThat(isConverged(1, proxy(true), proxy(true))).isTrue();
    }

    private static boolean isConverged(ToxicProxy desired, ToxicProxy... found) throws IOException {
        return isConverged(0, desired, found);
    }

    /** Whether a Toxiproxy with these proxies is as desired, if its first calls get no answer. */
    private static boolean isConverged(int missed, ToxicProxy desired, ToxicProxy... found) throws IOException {
        AtomicInteger calls = new AtomicInteger();
        byte[] proxies = new JsonMapper()
                .writeValueAsBytes(Arrays.stream(found).collect(toMap(ToxicProxy::name, proxy -> proxy)));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/proxies", exchange -> {
            if (calls.incrementAndGet() <= missed) {
                return;
            }
            exchange.sendResponseHeaders(200, proxies.length);
            exchange.getResponseBody().write(proxies);
            exchange.close();
        });
        server.start();
        try {
            return new Toxiproxy(new ProxiedMachine(server.getAddress().getPort())).isConverged(List.of(desired));
        } finally {
            server.stop(0);
        }
    }

    private static ToxicProxy proxy(boolean enabled, Toxic... toxics) {
        return new ToxicProxy("a>b:8300", "127.0.0.1:20000", "10.0.0.2:8300", enabled, Set.of(toxics));
    }

    /** @param port on which its Toxiproxy listens */
    private record ProxiedMachine(int port) implements PartialMachine {
        @Override
        public NodeSpec node() {
            return Topology.nineNodes().node("consul-0");
        }

        /** Runs the command on this host, as the test's user, and aimed at the test's server. */
        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            try {
                Process process = new ProcessBuilder(command.stream()
                                .map(word ->
                                        word.replace(Links.AS_CONTROLLER, "").replace(":8474", ":" + port))
                                .toList())
                        .start();
                String output = new String(process.getInputStream().readAllBytes(), UTF_8);
                return new ExecResult(process.waitFor(), output, "");
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public boolean isUp() {
            return true;
        }
    }
}
