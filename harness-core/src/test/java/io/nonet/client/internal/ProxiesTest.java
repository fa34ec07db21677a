package io.nonet.client.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("It sets the JVM's proxy")
class ProxiesTest {
    private static final URI SITE = URI.create("https://releases.example.com/consul");

    @AfterEach
    void clearTheSettingsOfTheJvm() {
        List.of("proxyHost", "proxyPort", "proxyUser", "proxyPassword")
                .forEach(name -> System.clearProperty("https." + name));
    }

    @ParameterizedTest
    @CsvSource({
        "https_proxy, http://proxy:3128, http://proxy:3128",
        "HTTPS_PROXY, proxy:3128, http://proxy:3128",
        "all_proxy, socks5://proxy, socks5://proxy",
        "http_proxy, http://proxy:3128,",
        "https_proxy, '',"
    })
    void followsTheVariablesOfCurl(String variable, String value, @Nullable URI expected) {
        assertThat(new Proxies(Map.of(variable, value)).of(SITE)).isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "*, false",
        "'localhost, .example.com', false",
        "example.com, false",
        "RELEASES.example.com, false",
        "ample.com, true",
        "',', true"
    })
    void leavesOutTheHostsOfNoProxy(String exempt, boolean isProxied) {
        assertThat(new Proxies(Map.of("https_proxy", "proxy:3128", "NO_PROXY", exempt))
                        .of(SITE)
                        .isPresent())
                .isEqualTo(isProxied);
    }

    @Test
    void theSettingsOfTheJvmComeFirst() {
        System.setProperty("https.proxyHost", "jvm");
        System.setProperty("https.proxyPort", "8080");
        System.setProperty("https.proxyUser", "me");
        System.setProperty("https.proxyPassword", "a b@c");

        assertThat(new Proxies(Map.of("https_proxy", "proxy:3128")).of(SITE).orElseThrow())
                .hasHost("jvm")
                .hasPort(8080)
                .hasUserInfo("me:a b@c");
    }

    @Test
    void namesAWrongVariableWithoutItsValue() {
        assertThatThrownBy(() -> new Proxies(Map.of("https_proxy", "http://me:SE CRET@proxy")).of(SITE))
                .hasMessageContaining("https_proxy")
                .hasMessageNotContaining("CRET")
                .hasNoCause();
    }

    @Test
    void aDownloadLogsInToItsProxy() throws Exception {
        try (MockWebServer proxy = new MockWebServer()) {
            proxy.enqueue(new MockResponse.Builder()
                    .code(407)
                    .addHeader("Proxy-Authenticate", "Basic")
                    .build());
            proxy.enqueue(new MockResponse.Builder().body("program").build());
            proxy.start(InetAddress.getLoopbackAddress(), 0);
            Proxies proxies = new Proxies(Map.of("http_proxy", "http://me:p%40ss@127.0.0.1:" + proxy.getPort()));

            try (InputStream content = Download.open(URI.create("http://releases.invalid/consul"), proxies)) {
                assertThat(content).hasContent("program");
            }

            assertThat(proxy.takeRequest().getTarget()).isEqualTo("http://releases.invalid/consul");
            RecordedRequest again = proxy.takeRequest();
            assertThat(again.getHeaders().get("Proxy-Authorization"))
                    .isEqualTo("Basic " + Base64.getEncoder().encodeToString("me:p@ss".getBytes(UTF_8)));
        }
    }
}
