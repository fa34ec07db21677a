package io.nonet.chaos.link.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The greetings of the machines' script {@code probe}. An agent reads all of one only if its lengths are right. */
class ProbeScriptTest {
    @ParameterizedTest
    @CsvSource({"4646, -1, 0", "8200, -1, 16384", "8300, 3, 1", "4647, 4, 60000"})
    void aTlsPortGetsOneHelloInRecordsOfALegalSize(int port, int firstByte, int bytes) throws Exception {
        ByteBuffer greeting = greeting(port, bytes);
        if (firstByte >= 0) {
            assertThat(greeting.get()).as("the byte that selects TLS").isEqualTo((byte) firstByte);
        }
        var message = new ByteArrayOutputStream();
        while (greeting.hasRemaining()) {
            assertThat(greeting.get()).as("a handshake record").isEqualTo((byte) 22);
            greeting.getShort();
            byte[] record = new byte[greeting.getChar()];
            assertThat(record).hasSizeBetween(1, 16_384);
            greeting.get(record);
            message.write(record);
        }

        assertThat(message.size()).isGreaterThan(bytes);
        assertThat(ByteBuffer.wrap(message.toByteArray()).getInt())
                .as("the type ClientHello, and its length")
                .isEqualTo((1 << 24) + message.size() - 4);
    }

    @ParameterizedTest
    @CsvSource({"8301, 1", "4648, 60000"})
    void aGossipPortGetsAMessageThatIsAsLongAsItSays(int port, int bytes) throws Exception {
        ByteBuffer greeting = greeting(port, bytes);

        assertThat(greeting.get())
                .as("memberlist's type for encrypted messages")
                .isEqualTo((byte) 10);
        assertThat(greeting.getInt()).isEqualTo(bytes).isEqualTo(greeting.remaining());
    }

    /** Without targets the script opens no connection. */
    private static ByteBuffer greeting(int port, int bytes) throws Exception {
        String script = "@ARGV = 0; do '../images/rootfs/usr/local/lib/nonet/probe'; die $@ if $@; print hello(%s, %s)";
        Process perl = new ProcessBuilder("perl", "-e", script.formatted(port, bytes)).start();
        byte[] greeting = perl.getInputStream().readAllBytes();
        assertThat(perl.waitFor()).isZero();
        return ByteBuffer.wrap(greeting);
    }
}
