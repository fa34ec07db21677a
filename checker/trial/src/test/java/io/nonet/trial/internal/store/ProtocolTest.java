package io.nonet.trial.internal.store;

import static io.nonet.trial.internal.store.TestingTasks.task;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtocolTest {
    @ParameterizedTest
    @CsvSource({
        "/usr/lib/postgresql/15/bin/postgres, -D, PostgreSQL",
        "mariadbd, --console, MySQL",
        "valkey-server *:6379, '', Redis",
        "/usr/lib/erlang/bin/beam.smp, rabbit, AMQP",
        "/usr/lib/erlang/bin/beam.smp, /app/rabbit_consumer, ''",
        "postgres_exporter, postgres, ''",
        "pgbouncer, /etc/postgres, ''"
    })
    void recognisesAServerByItsProcess(String program, String argument, String protocol) {
        assertThat(Stream.of(new PostgreSql(), new MySql(), new Redis(), new Amqp())
                        .filter(one -> one.isServedBy(task(Map.of(), program, argument)))
                        .map(Protocol::name)
                        .collect(Collectors.joining()))
                .isEqualTo(protocol);
    }

    @Test
    void postgresTakesAPasswordFromAFileAndNamesTheDatabaseAfterItsUser() {
        RunningTask task = task(
                Map.of("POSTGRES_USER", "shop", "POSTGRES_PASSWORD_FILE", "/secrets/p"), Map.of("/secrets/p", "a b\n"));

        assertThat(new PostgreSql().logins(task)).startsWith(new Login("shop", "a b", "shop"));
    }

    @Test
    void postgresKnowsBitnamisVariables() {
        RunningTask task = task(Map.of(
                "POSTGRESQL_USERNAME",
                "u",
                "POSTGRESQL_PASSWORD",
                "p",
                "POSTGRESQL_DATABASE",
                "d",
                "POSTGRESQL_POSTGRES_PASSWORD",
                "q"));

        assertThat(new PostgreSql().logins(task))
                .startsWith(new Login("u", "p", "d"))
                .contains(new Login("postgres", "q", "d"));
    }

    @Test
    void mySqlTriesTheJobsUserBeforeRoot() {
        RunningTask task = task(
                Map.of(
                        "MYSQL_USER",
                        "u",
                        "MARIADB_PASSWORD",
                        "p",
                        "MYSQL_DATABASE",
                        "d",
                        "FILE__MYSQL_ROOT_PASSWORD",
                        "/r"),
                Map.of("/r", "q"));

        assertThat(new MySql().logins(task)).containsExactly(new Login("u", "p", "d"), new Login("root", "q", "d"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-server|--requirepass|a b",
                "redis-server|--requirepass \"a b\"",
                "sh|-c|exec redis-server --requirepass \"$SECRET\" --save ''",
                "redis-server|/local/redis.conf",
                "/local/start.sh"
            })
    void redisFindsThePasswordThatItsCommandLineLeadsTo(String arguments) {
        Map<String, String> files = Map.of(
                "/local/start.sh", "#!/bin/sh\nexec redis-server /local/redis.conf\n",
                "/local/redis.conf", "# requirepass foobared\ninclude /local/redis.conf\ninclude /secrets/more\n",
                "/secrets/more", "requirepass \"a b\"\n");

        assertThat(new Redis().logins(task(Map.of("SECRET", "a b"), files, arguments.split("\\|"))))
                .containsExactly(new Login("", "a b", ""));
    }

    @Test
    void redisKnowsTheVariablesOfItsImages() {
        assertThat(new Redis()
                        .logins(task(Map.of("REDIS_ARGS", "--requirepass a --save 60 1", "VALKEY_PASSWORD", "b"))))
                .containsExactly(new Login("", "a", ""), new Login("", "b", ""));
    }

    @Test
    void rabbitsVariablesWinOverItsFilesAndLaterFilesOverEarlierOnes() {
        RunningTask task = task(
                Map.of("RABBITMQ_DEFAULT_USER", "u"),
                Map.of(
                        "/etc/rabbitmq/rabbitmq.conf", "default_user = f\ndefault_pass = old\ndefault_vhost = shop",
                        "/etc/rabbitmq/conf.d/20.conf", "default_pass = p"));

        assertThat(new Amqp().logins(task))
                .startsWith(new Login("u", "p", "shop"))
                .endsWith(new Login("guest", "", "/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres", "mysqld", "redis-server", "lavinmq"})
    @Timeout(30)
    void aSilentPortGetsOneConnectionAndNoPassword(String program) throws IOException {
        RunningTask task = task(
                Map.of(
                        "POSTGRES_PASSWORD",
                        "hunter2",
                        "MYSQL_ROOT_PASSWORD",
                        "hunter2",
                        "REDIS_PASSWORD",
                        "hunter2",
                        "RABBITMQ_DEFAULT_PASS",
                        "hunter2"),
                program);
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            InetSocketAddress address = (InetSocketAddress) silent.getLocalSocketAddress();

            assertThatThrownBy(() -> Database.open(() -> List.of(task), address, 1, Duration.ofMillis(500)))
                    .isInstanceOf(Failure.class)
                    .hasMessage("timeout")
                    .hasNoCause();

            // On a busy host the time may be up before the client has connected.
            List<String> received = new ArrayList<>();
            silent.setSoTimeout(1);
            assertThatThrownBy(() -> {
                        while (true) {
                            try (Socket socket = silent.accept()) {
                                received.add(new String(
                                        socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1));
                            }
                        }
                    })
                    .isInstanceOf(IOException.class);
            assertThat(received).hasSizeLessThan(2).noneMatch(text -> text.contains("hunter2"));
        }
    }
}
