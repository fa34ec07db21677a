package io.nonet.cli.internal.selftest;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Redaction;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Topology;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnonymizerTest {
    private final Anonymizer anonymizer = new Anonymizer(
            Redaction.of(List.of("gossip-key")),
            Topology.builder()
                    .configuration(ConfigurationFile.of(
                            Agent.NOMAD, "own.hcl", "telemetry {\n  circonus_api_token = \"s3cr3t-token\"\n}\n"))
                    .build(),
            List.of("/Users/ann", "/Users/An Ode", "", "/"),
            List.of("ann", "Anns-Mac.acme.example", "Anns-Mac", ""));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the key gossip-key, refused s3cr3t-token    | the key [redacted], refused [redacted]
            /Users/ann/acme/shop/runs and /Users/ann/.m | [path] and [path]
            free in /mnt/acme/docker, /Users/An Ode/x   | free in [path], [path]
            unix:///run/acme.sock (Docker context acme) | unix://[path] (Docker context [name])
            tcp://ci.acme.io:2375: unknown ci.acme.io   | tcp://[host]:2375: unknown [name]
            fd00::1:2 and 2001:db8:0:0:0:0:0:1, 1:02:03 | [address] and [address], 1:02:03
            GET /v1/nodes on linux/amd64, GET / of web  | GET /v1/nodes on linux/amd64, GET / of web
            ann@anns-mac.acme.example cannot plan       | [name]@[name] cannot plan
            dial 192.168.1.20:4646, 10.0.0.1.           | dial [address]:4646, [address].
            ssh://bob:pw@build.acme.example/path        | ssh://[host]/path
            GET https://127.0.0.1:32768/v1/nodes        | GET https://127.0.0.1:32768/v1/nodes
            Nomad 1.6.3 on Docker 20.10.24              | Nomad 1.6.3 on Docker 20.10.24
            """)
    void removesSecretsAndNamesAndNothingElse(String text, String expected) {
        assertThat(anonymizer.apply(text)).isEqualTo(expected);
    }
}
