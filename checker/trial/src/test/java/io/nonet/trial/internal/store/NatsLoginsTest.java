package io.nonet.trial.internal.store;

import static io.nonet.trial.internal.store.TestingTasks.task;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NatsLoginsTest {
    private static final Login NONE = new Login("", "", "");
    private static final List<String> PIECES = List.of(
            "a",
            " ",
            "\n",
            "\"",
            "'",
            "\\",
            "\\x4",
            "$",
            "{",
            "}",
            "[",
            "]",
            "#",
            "//",
            ":",
            "=",
            ",",
            ";",
            "é",
            "user",
            "include ");

    private final Random random = new Random(3);

    @Test
    void findsAUserAndATokenInTheCommandLine() {
        assertThat(NatsLogins.of(task(Map.of(), "nats-server", "-user", "u", "--pass=a=b", "--auth", "t", "--user")))
                .containsExactly(new Login("u", "a=b", ""), new Login("", "t", ""), NONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "authorization { user: u, password: p }",
                "authorization {\n  # password: old\n  PASS p // why\n  username = 'u'\n}",
                "authorization: { users = [ {user: u; password: $SECRET, permissions: {publish: [\">\", a.*]}} ] }",
                "OWN: p\naccounts { A { jetstream: enabled, users: [{user: u, password: $OWN}] } }",
                "{\"cluster\": {\"authorization\": {\"token\": \"r\"}}, \"authorization\": {\"user\": \"u\", \"pass\": \"p\"}}",
                "cluster { routes [nats://r:x@a:1]\n authorization { user: r, password: x } }\ninclude more.conf",
                "authorization { users [{user: h, password: \"$2a$11$abc\"}, {user: u, password: \"\\x70\"}] }"
            })
    void findsOnlyTheLoginsOfClientsInAFile(String text) {
        assertThat(inFile(text)).containsExactly(new Login("u", "p", ""), NONE);
    }

    @Test
    void anyTokenSurvivesItsQuotes() {
        for (int i = 0; i < 2000; i++) {
            String token = "t" + text();
            String quoted = token.replace("\\", "\\\\").replace("\"", "\\\"");

            assertThat(inFile("authorization { token: \"" + quoted + "\" }"))
                    .containsExactly(new Login("", token, ""), NONE);
        }
    }

    @Test
    @Timeout(60)
    void acceptsAnyText() {
        for (int i = 0; i < 5000; i++) {
            assertThat(inFile(text())).endsWith(NONE);
        }
        for (String piece : PIECES) {
            assertThat(inFile("a \"" + piece.repeat(50_000))).endsWith(NONE);
            assertThat(inFile("a {" + piece.repeat(50_000))).endsWith(NONE);
        }
    }

    private String text() {
        return random.ints(random.nextInt(20), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    private static List<Login> inFile(String text) {
        Map<String, String> files =
                Map.of("/local/n.conf", text, "/local/more.conf", "include n.conf\nauthorization {user: u, pass: p}");
        return NatsLogins.of(task(Map.of("SECRET", "p"), files, "nats-server", "-c", "/local/n.conf"));
    }
}
