package io.nonet.trial.internal.store;

import static io.nonet.trial.internal.store.TestingTasks.task;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgreSqlTest {
    private static final String PATRONI = """
            postgresql:
              authentication:
                replication: {username: copy, password: other}
                superuser:
                  username: boss
                  password: 007 # no number
            """;

    private final PostgreSql protocol = new PostgreSql();

    @ParameterizedTest
    @CsvSource({"PGUSER_SUPERUSER, PGPASSWORD_SUPERUSER", "PATRONI_SUPERUSER_USERNAME, PATRONI_SUPERUSER_PASSWORD"})
    void knowsTheVariablesOfSpiloAndPatroni(String user, String password) {
        assertThat(protocol.logins(task(Map.of(user, "u", password, "p")))).startsWith(new Login("u", "p", "postgres"));
    }

    @Test
    void readsPatronisFileButItsVariablesWin() {
        assertThat(protocol.logins(patroni(Map.of(), PATRONI))).startsWith(new Login("boss", "007", "postgres"));
        assertThat(protocol.logins(patroni(Map.of("PATRONI_SUPERUSER_PASSWORD", "p"), PATRONI)))
                .startsWith(new Login("boss", "p", "postgres"));
    }

    @Test
    void acceptsAnyDamageToPatronisFile() {
        Random random = new Random(5);
        String signs = " \n\t:-[]{}&*!|>'\"%#\\?\0";
        for (int i = 0; i < 1000; i++) {
            String damage = random.ints(3, 0, signs.length())
                    .mapToObj(at -> signs.substring(at, at + 1))
                    .collect(Collectors.joining());
            String text = new StringBuilder(PATRONI)
                    .insert(random.nextInt(PATRONI.length()), damage)
                    .toString();

            assertThat(protocol.logins(patroni(Map.of(), text))).as(text).isNotEmpty();
        }
    }

    @Test
    void triesALoginWithoutTlsLast() {
        Login login = new Login("postgres", "p", "postgres");

        assertThat(protocol.logins(task(Map.of("POSTGRES_PASSWORD", "p"))))
                .containsExactly(login, login.with(Login.Tls.NEVER));
    }

    @ParameterizedTest
    @CsvSource({"IF_OFFERED, true, true", "IF_OFFERED, false, false", "NEVER, true, false"})
    void usesTlsIfBothSidesWantItAndARefusalStaysOne(Login.Tls tls, boolean offers, boolean uses) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Boolean> usedTls = new FutureTask<>(() -> refuse(listener, offers));
            SessionSocket.daemon(usedTls).start();
            SessionSocket wire = new SessionSocket(
                    protocol::explain, (InetSocketAddress) listener.getLocalSocketAddress(), Duration.ofSeconds(30));
            Login login = new Login("u", "p", "d", tls);

            Failure failure = catchThrowableOfType(
                    Failure.class, () -> wire.call(() -> protocol.logIn(wire, login, new Protocol.Records("n", 1))));

            assertThat(failure.kind()).isEqualTo(Failure.Kind.LOGIN_REFUSED);
            assertThat(usedTls.get()).isEqualTo(uses);
        }
    }

    /** Refuses one login as pg_hba.conf does, and returns whether it came through TLS. */
    private static boolean refuse(ServerSocket listener, boolean offersTls) throws IOException {
        try (Socket plain = listener.accept()) {
            Socket socket = plain;
            // Only the request for TLS is that short.
            boolean asksForTls = message(plain).length == 4;
            if (asksForTls) {
                plain.getOutputStream().write(offersTls ? 'S' : 'N');
                if (offersTls) {
                    socket = new HandshakeCertificates.Builder()
                            .heldCertificate(new HeldCertificate.Builder().build())
                            .build()
                            .sslSocketFactory()
                            .createSocket(plain, null, true);
                }
                message(socket);
            }
            byte[] fields = "SFATAL\0C28000\0Mno entry\0\0".getBytes(UTF_8);
            ByteBuffer error = ByteBuffer.allocate(5 + fields.length);
            socket.getOutputStream()
                    .write(error.put((byte) 'E')
                            .putInt(4 + fields.length)
                            .put(fields)
                            .array());
            return asksForTls && offersTls;
        }
    }

    private static byte[] message(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readInt() - 4);
    }

    private static RunningTask patroni(Map<String, String> variables, String file) {
        return task(variables, Map.of("/local/p.yml", file), "python3", "/usr/bin/patroni", "/local/p.yml");
    }
}
