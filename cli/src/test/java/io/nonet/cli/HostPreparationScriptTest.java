package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.image.internal.ImageRecipe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which commands start Docker and build the machine image. The program runs as a user who is not root, with a fake docker and a fake engine. */
class HostPreparationScriptTest {
    private static final String FIT = """
            {"CgroupVersion": "1", "MemoryLimit": true, "CPUShares": true, "CPUSet": true}""";

    @TempDir
    private Path folder;

    private ScriptFolder scripts;
    private Optional<HttpServer> engine = Optional.empty();

    @AfterEach
    void stopTheEngine() {
        engine.ifPresent(server -> server.stop(0));
    }

    @BeforeEach
    void makeTheFolder() throws IOException {
        scripts = ScriptFolder.ofUser(folder);

        scripts.standIn("docker", "echo \"$*\" >>\"$CALLS\"; exit 1\n");
        scripts.standIn("dockerd", "");
        scripts.script("web.nomad", "job \"web\" {}\n");
        scripts.script("program", """
                #!/bin/bash
                cd && exec "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${OPTION:-} io.nonet.cli.Main "$@"
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up",
                "up --binaries bin",
                "torture --layout three",
                "torture --acl",
                "try web.nomad",
                "init",
                "selftest",
                "scenario run leader-election",
                "bug --all",
                "start"
            })
    void aCommandThatNeedsDockerSaysHowToStartIt(String command) throws Exception {
        assertThat(nonet("yes", command)).as(scripts.said()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said())
                .containsOnlyOnce("Docker is not running")
                .endsWith("nonet: Docker is not running\n  What to do: sudo systemctl start docker\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"up --help", "up --ttl 0s", "torture --layout three --dry-run", "scenario run nothing"})
    void otherCommandLinesLeaveDockerAlone(String command) throws Exception {
        assertThat(nonet("yes", command)).as(scripts.said()).isIn(ExitCode.OK, ExitCode.USAGE);
        assertThat(scripts.calls()).isEmpty();
    }

    @Test
    void refusesAnEngineThatCannotRunTheClusterBeforeItReadsAJob() throws Exception {
        serve("{\"SecurityOptions\": [\"name=rootless\"]}", 404);

        assertThat(nonet("yes", "try web.nomad")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("rootless").doesNotContain("image:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"scenario run web-interfaces", "build-images --java"})
    void noInstallOnlyNamesTheMissingImage(String command) throws Exception {
        serve(FIT, 404);

        assertThat(nonet("no", command)).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("nonet/machine", "--no-install");
    }

    @ParameterizedTest
    @CsvSource({
        "--check, 0",
        "--check --java, 1",
        "--consul v1.14.3, 64",
        "--nomad=1.14, 64",
        "--vault latest, 64",
        "--nomad 1.6.3+ent, 3"
    })
    void theCommandForImagesChecksThemAndItsOptions(String options, int exitCode) throws Exception {
        serve(FIT, 200);

        assertThat(nonet("yes", "build-images " + options)).as(scripts.said()).isEqualTo(exitCode);
    }

    @Test
    void completesTheClassArchiveOnceTheImageIsThere() throws Exception {
        serve(FIT, 200);
        scripts.script("nonet", "echo \"script $*\" >>\"$CALLS\"\n");

        // The launch then fails, since this engine creates nothing.
        assertThat(nonet("yes", "up", "-Dnonet.script=nonet"))
                .as(scripts.said())
                .isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.calls()).containsExactly("script warm-up");
    }

    /** Starts an engine that answers each call about an image with this status, and has no containers. */
    private void serve(String info, int ofImages) throws IOException {
        String image = "{\"Id\": \"1\", \"Config\": {\"Labels\": {\"nonet.content\": \""
                + ImageRecipe.machine().checksum() + "\"}}}";
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            try (call) {
                String path = call.getRequestURI().getPath();
                boolean isImage = path.startsWith("/images/nonet");
                byte[] body = (isImage
                                ? image
                                : path.matches(".*(/json|/networks)")
                                        ? "[]"
                                        : path.equals("/volumes") ? "{\"Volumes\": []}" : info)
                        .getBytes(StandardCharsets.UTF_8);
                call.sendResponseHeaders(
                        isImage ? ofImages : call.getRequestMethod().equals("GET") ? 200 : 500, body.length);
                call.getResponseBody().write(body);
            }
        });
        server.start();
        engine = Optional.of(server);
    }

    private int nonet(String install, String command) throws IOException, InterruptedException {
        return nonet(install, command, "");
    }

    private int nonet(String install, String command, String javaOption) throws IOException, InterruptedException {
        return scripts.run(
                Map.of(
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "CLASSPATH",
                        System.getProperty("java.class.path"),
                        "OPTION",
                        javaOption,
                        "DOCKER_HOST",
                        engine.map(server ->
                                        "tcp://127.0.0.1:" + server.getAddress().getPort())
                                .orElse("unix://" + folder.resolve("no-engine.sock")),
                        "NONET_INSTALL",
                        install),
                "program",
                command.split(" ", -1));
    }
}
