package io.nonet.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.support.internal.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
    private static final List<String> PIECES = List.of(
            " ", "'", "\"", "\\", "$(", ")", ";", "|", "\n", "=", "a", "token", "-", "consul kv put ", ">", ":", "{");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "consul kv put app/key %",
                "/usr/bin/consul kv put -cas -modify-index 4 app/key %",
                "consul members -token=%",
                "nomad status -token %",
                "env DB_PASSWORD=% app",
                "vault kv put -mount=secret app colour=%",
                "vault login -no-print %",
                "nomad var put nomad/jobs/web colour=%",
                "curl -u me:% localhost",
                "curl -X PUT -d % localhost:8500/v1/kv/a"
            })
    void hidesAnyValueInACommandAndInAScript(String command) {
        Random random = new Random(1);
        for (int i = 0; i < 50; i++) {
            String secret = "QQ" + noise(random) + "QQ";
            List<String> words = Stream.of(command.split(" "))
                    .map(word -> word.replace("%", secret))
                    .toList();
            String script = "cd /; " + command.replace("%", ShellWord.of(secret)) + " >/dev/null && echo done";

            assertThat(SecretMask.words(words)).hasSameSizeAs(words).noneMatch(word -> word.contains("QQ"));
            assertThat(SecretMask.words(List.of("sh", "-c", script)).get(2))
                    .as(script)
                    .doesNotContain("QQ")
                    .startsWith("cd /; ");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "curl -H 'X-Consul-Token: %' localhost",
                "curl -H \"Authorization: Bearer %\" localhost",
                "curl 'localhost/v1/kv/a?token=%&stale'",
                "psql postgres://me:%@db/shop",
                "echo % | consul kv put a -",
                "out=$(consul kv put a %) && echo done",
                "timeout 5 sh -c \"consul kv put a '%' 2>&1\"",
                "encrypt = \"%\"\nlog_level = \"trace\"",
                "acl { tokens { agent = \"%\" } }",
                "{\"SecretID\": \"%\", \"a\": 1}",
                "db:\n  password: %\n"
            })
    void hidesOnlyTheSecretOfAText(String text) {
        String masked = SecretMask.text(text.replace("%", "hunter2"));

        assertThat(SecretMask.MARK.matcher(masked).replaceAll("%")).isEqualTo(text);
        assertThat(SecretMask.text(masked)).isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3f2b8c1e-0a4d-4e6f-9b7a-5c1d2e3f4a5b",
                "hvs.CAESIJ0123456789",
                "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=",
                "-----BEGIN EC PRIVATE KEY-----\nabc\n-----END EC PRIVATE KEY-----"
            })
    void knowsSecretsByTheirShapes(String secret) {
        assertThat(SecretMask.text(secret)).matches(SecretMask.MARK);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "consul kv get -stale app/key",
                "consul kv put app/key @/tmp/value.json",
                "for i in 1 2; do consul kv put k$i $i; done",
                "consul members -token=$(cat /tmp/t) -token-file /tmp/t",
                "vault kv get -field=password secret/app",
                "acl { enable_token_persistence = true\n token_ttl = \"30s\" }",
                "key_file = \"/etc/key.pem\"",
                "PASSWORD={{ .Data.password }}",
                "kill leader:consul --for 10s"
            })
    void leavesWhatIsNoSecret(String text) {
        assertThat(SecretMask.text(text)).isEqualTo(text);
    }

    @Test
    void masksAStoredValueInBase64() {
        List<String> stored = new ArrayList<>();
        SecretMask.words(List.of("consul", "kv", "put", "db/password", "hunter2-hunter2"), stored);

        assertThat(SecretMask.text("got dXNlcjpodW50ZXIyLWh1bnRlcjI= and b3RoZXI=", stored))
                .isEqualTo("got [secret:BASE64_KEY] and b3RoZXI=");
    }

    @Test
    void takesAnyText() {
        Random random = new Random(2);
        for (int i = 0; i < 3000; i++) {
            assertThat(SecretMask.words(List.of(noise(random) + noise(random), noise(random))))
                    .hasSize(2);
        }
        assertThat(SecretMask.text("\"" + "a b".repeat(20_000) + "\"")).hasSize(60_002);
    }

    private static String noise(Random random) {
        return random.ints(random.nextInt(8), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }
}
