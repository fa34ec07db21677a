package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that give a running cluster its users, on a small one with ACLs. */
class ForwardAndLoadIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Greets each connection with its version, at a new port for each version. */
    private static final String JOB = """
            nomad job run -detach - <<'END'
            job "greeter" {
              group "greeter" {
                network {
                  port "tcp" {}
                }
                service {
                  name     = "greeter"
                  port     = "tcp"
                  provider = "%s"
                }
                task "greeter" {
                  driver = "raw_exec"
                  config {
                    command = "perl"
                    args = [
                      "-MIO::Socket::INET", "-e",
                      "$s = IO::Socket::INET->new(LocalPort => $ENV{NOMAD_PORT_tcp}, Listen => 9); while ($c = $s->accept) { print $c '%1$s'; close $c }"
                    ]
                  }
                }
              }
            }
            END
            """;

    private final String name = "used-" + UUID.randomUUID().toString().substring(0, 8);
    private final List<TestingCommand> started = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void down() throws Exception {
        for (TestingCommand command : started) {
            command.end();
        }
        run(ExitCode.OK, "down");
    }

    @Test
    void aPortFollowsItsServiceAndALoadLeavesNothing() throws Exception {
        Files.writeString(
                folder.resolve("small.yaml"),
                "consul-servers: 1\nnomad-servers: 1\nnomad-clients: 1\ndrivers: [raw_exec]\n");
        run(ExitCode.OK, "up", "--config", "small.yaml", "--acl");
        onServer(JOB.formatted("consul"));

        TestingCommand forward = start("forward", "greeter");
        String port = forward.line("127.0.0.1:", LIMIT).substring("127.0.0.1:".length());
        await().atMost(LIMIT).until(() -> greeting(port), "consul"::equals);
        assertThat(run(ExitCode.USAGE, "forward", "greter").said()).contains("greeter");
        run(ExitCode.UNUSABLE, "forward", "greeter", port);
        onServer(JOB.formatted("nomad"));
        await().atMost(LIMIT).until(() -> greeting(port), "nomad"::equals);

        for (String system : List.of("consul", "nomad")) {
            Path printed = run(ExitCode.OK, "load", system, "--rate", "5", "--for", "1s", "--json")
                    .output();
            JsonNode result = new ObjectMapper().readTree(printed.toFile());
            assertThat(result.path("acknowledged").asInt()).isEqualTo(5);
        }
        assertThat(onServer("consul kv get -keys; nomad var list")).doesNotContain("nonet-load");
        assertThat(run(ExitCode.USAGE, "load", "--size", "513KB").said()).contains("kv_max_value_size");

        run(ExitCode.OK, "down");
        assertThat(forward.exitCode()).as(forward.said()).isEqualTo(ExitCode.UNUSABLE);
    }

    private static String greeting(String port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port))) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private String onServer(String script) throws Exception {
        return Files.readString(run(ExitCode.OK, "exec", "nomad-server-0", "--", "sh", "-ec", script)
                .output());
    }

    private TestingCommand run(int exitCode, String... words) throws Exception {
        TestingCommand command = start(words);
        command.process().waitFor(5, TimeUnit.MINUTES);
        assertThat(command.exitCode()).as(command.said()).isEqualTo(exitCode);
        return command;
    }

    private TestingCommand start(String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(1, List.of("--name", name));
        TestingCommand command = TestingCommand.start(folder, all.toArray(String[]::new));
        started.add(command);
        return command;
    }
}
