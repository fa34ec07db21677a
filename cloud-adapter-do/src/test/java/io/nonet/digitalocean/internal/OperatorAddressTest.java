package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorAddressTest {
    @Test
    void parsesOneAddress() {
        assertThat(OperatorAddress.parse("203.0.113.7").cidr()).isEqualTo("203.0.113.7/32");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0",
                "::",
                "203.0.113.0/24",
                "example.com",
                "",
                "300.1.1.1",
                "224.0.0.1",
                "2001:db8::1",
                "127.0.0.1",
                "169.254.1.1",
                "255.255.255.255"
            })
    void refusesAllElse(String text) {
        assertThatThrownBy(() -> OperatorAddress.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("one IPv4 address such as");
    }

    @Test
    void asksAWebServiceForThePublicAddress() throws IOException {
        assertThat(answered(200, "203.0.113.7\n")).isEqualTo(new OperatorAddress("203.0.113.7/32", true));
    }

    @ParameterizedTest
    @CsvSource({"503, 203.0.113.7, answered 503", "200, <html>Please log in, did not return one"})
    void namesTheOptionIfTheServiceGivesNoAddress(int status, String body, String reason) {
        assertThatThrownBy(() -> answered(status, body))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll(reason, "--operator ADDRESS");
    }

    private static OperatorAddress answered(int status, String body) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.US_ASCII));
            }
        });
        server.start();
        try {
            return OperatorAddress.accordingTo(
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
        } finally {
            server.stop(0);
        }
    }
}
