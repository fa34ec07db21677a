package io.nonet.trial.internal.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArtifactServerTest {
    @ParameterizedTest
    @CsvSource({
        "https://example.com/app.zip?checksum=md5:1, example.com, 443",
        "http://user:word@10.0.0.1:8080/a,           10.0.0.1,    8080",
        "git::https://example.com/a.git//b,          example.com, 443",
        "git@example.com:team/a.git,                 example.com, 22",
        "example.com/team/a,                         example.com, 443",
        "http://${attr.unique.network.ip-address}:81/a, '',       81"
    })
    void findsHostAndPort(String source, String host, int port) {
        assertThat(ArtifactServer.of(source)).contains(new ArtifactServer(host, port));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "${meta.url}",
                "${meta.base}/a.zip",
                "http://a:${meta.port}/b",
                "http://a-${meta.site}/b",
                "http://a:99999/"
            })
    void guessesNothing(String source) {
        assertThat(ArtifactServer.of(source)).isEmpty();
    }

    /** The host goes into a file and a command on the clients. */
    @Test
    void aHostIsAlwaysAPlainName() {
        List<String> parts =
                List.of("a", "1", ".", "-", ":", "::", "//", "/", "@", "${x}", " ", "\n", ";", "http", "?");
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String source = random.ints(random.nextInt(9), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            ArtifactServer.of(source)
                    .ifPresent(server -> assertThat(server.host()).as(source).matches("|\\w[\\w.-]*"));
        }
    }
}
