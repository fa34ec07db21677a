package io.nonet.cli.internal.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Redaction;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OutputTailTest {
    private final OutputTail tail = new OutputTail();

    private List<String> recorded(String printed, String... command) throws IOException {
        tail.errors(new ByteArrayInputStream(printed.getBytes(UTF_8))).readAllBytes();
        return tail.masked("node-0", List.of(command), 1, List.of("stored"), Redaction.of(List.of("the-clusters-own")))
                .errors();
    }

    @Test
    void passesBytesOnUnchangedAndRecordsNoneOfThem() throws IOException {
        byte[] bytes = new byte[300_000];
        new Random(1).nextBytes(bytes);

        assertThat(tail.output(new ByteArrayInputStream(bytes)).readAllBytes()).isEqualTo(bytes);
        assertThat(tail.masked("node-0", List.of("cat"), 1, List.of(), Redaction.PRIVATE_KEYS)
                        .output())
                .containsExactly("[binary output]");
    }

    @Test
    void keepsTheLastLinesAndShortensThem() throws IOException {
        assertThat(recorded("line\n".repeat(100_000) + "x".repeat(400) + "\n\n\u001b[31mthe end\n", "cat"))
                .hasSize(10)
                .endsWith("line", "x".repeat(300) + "…", "the end");
    }

    @Test
    void masksTheSecretsOfTheCommandOfTheClusterAndOfEarlierCommands() throws IOException {
        assertThat(recorded(
                        "hunter2 is wrong\nstored\nuse the-clusters-own\npassword=abc",
                        "login",
                        "--password",
                        "hunter2"))
                .containsExactly(
                        "[secret:PASSWORD] is wrong",
                        "[secret:VALUE_1]",
                        "use [redacted]",
                        "password=[secret:PASSWORD]");
    }

    @Test
    void masksAKeyThatBeginsBeforeTheLastLines() throws IOException {
        assertThat(recorded("-----BEGIN EC PRIVATE KEY-----\n" + "c2VjcmV0\n".repeat(50), "cat"))
                .singleElement()
                .asString()
                .doesNotContain("c2VjcmV0");
    }

    @Test
    void leavesOutALineOfWhichTheStartIsGone() throws IOException {
        assertThat(recorded("token=" + "x".repeat(100_000) + "\n", "cat")).containsExactly("[a line that is too long]");
    }
}
