package io.nonet.docker;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BrowserContainerTest {
    @Test
    void namesHostNetworkingIfTheDriverListensInAnotherNetwork() throws IOException {
        // Holds a port on which nothing listens.
        try (Socket unused = new Socket()) {
            unused.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            assertThatThrownBy(
                            () -> BrowserContainer.awaitOnThisHost(at(unused.getLocalPort()), Duration.ofMillis(200)))
                    .isInstanceOf(EnvironmentUnusableException.class)
                    .hasMessageContaining("host networking");
        }
    }

    @Test
    void acceptsADriverThatListensOnThisHost() throws IOException {
        try (ServerSocket driver = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatCode(() -> BrowserContainer.awaitOnThisHost(at(driver.getLocalPort()), Duration.ofSeconds(30)))
                    .doesNotThrowAnyException();
        }
    }

    private static URI at(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }
}
