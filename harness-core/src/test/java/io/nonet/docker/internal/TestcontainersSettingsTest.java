package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.support.internal.Sha256;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Testcontainers reads its settings once, so each case has a JVM and a home folder of its own. */
class TestcontainersSettingsTest {
    @TempDir
    private Path home;

    private ServedEngine first;
    private ServedEngine second;

    @BeforeEach
    void startTwoEngines() throws IOException {
        first = new ServedEngine("first");
        second = new ServedEngine("second");
    }

    @AfterEach
    void stopThem() {
        first.close();
        second.close();
    }

    @Test
    void aTestTakesTheEngineOfTestcontainersAndTheCommandThatOfDocker() throws Exception {
        setting("tc.host=" + first.address());
        Map<String, String> environment = Map.of("DOCKER_HOST", second.address());

        assertThat(run(environment, "engine")).contains("Docker first");
        assertThat(run(environment, "command")).contains("Docker second");
    }

    @Test
    void aTestPrefersTheSettingOfTestcontainersToADockerContext() throws Exception {
        setting("docker.host=" + first.address());
        Path context = Files.createDirectories(home.resolve(".docker/contexts/meta/" + Sha256.of("other")));
        Files.writeString(
                context.resolve("meta.json"),
                "{\"Endpoints\": {\"docker\": {\"Host\": \"" + second.address() + "\"}}}");

        assertThat(run(Map.of("DOCKER_CONTEXT", "other"), "engine")).contains("Docker first");
    }

    @Test
    void anEngineOfTestcontainersThatIsGoneIsPassedOver() throws Exception {
        setting("tc.host=" + first.address());
        first.close();

        assertThat(run(Map.of("DOCKER_HOST", second.address()), "engine")).contains("Docker second");
    }

    @Test
    void imagesOfDockerHubComeFromTheMirrorWhichGetsOnlyItsOwnLogin() throws Exception {
        setting("hub.image.name.prefix=mirror.example.com/hub/");
        first.answers("POST /images/create", 200, "{}");
        String logins = "{\"auths\": {\"mirror.example.com\": {\"username\": \"me\", \"password\": \"OF-MIRROR\"}}}";

        run(Map.of("DOCKER_HOST", first.address(), "DOCKER_AUTH_CONFIG", logins), "pull");

        assertThat(first.changes())
                .containsExactly(
                        "POST /images/create?fromImage=mirror.example.com/hub/redis:7",
                        "POST /images/create?fromImage=ghcr.io/team/shop:1");
        assertThat(first.logins().getFirst()).contains("OF-MIRROR");
    }

    @ParameterizedTest
    @CsvSource({
        "BuildahVersion, 1, Podman",
        "SecurityOptions, '[\"name=rootless\"]', rootless",
        "OSType, '\"windows\"', Windows containers"
    })
    void anUnfitEngineIsRefusedBeforeAnythingIsPulledOrBuilt(String field, String value, String cause)
            throws Exception {
        first.answers("GET /info", 200, "{\"" + field + "\": " + value + "}");

        assertThat(run(Map.of("DOCKER_HOST", first.address()), "launch"))
                .contains(cause, "What to do")
                .doesNotContain("./nonet", "images/");
        assertThat(first.changes()).isEmpty();
    }

    @Test
    void windowsIsRefusedWithTheWayOut() throws Exception {
        assertThat(run(Map.of("DOCKER_HOST", first.address(), "JAVA_TOOL_OPTIONS", "-Dos.name=Windows"), "launch"))
                .contains("WSL");
    }

    private void setting(String line) throws IOException {
        Files.writeString(home.resolve(".testcontainers.properties"), line);
    }

    private String run(Map<String, String> environment, String what) throws IOException {
        ProcessBuilder java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + home,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Use.class.getName(),
                        what)
                .redirectErrorStream(true);
        java.environment().clear();
        java.environment().putAll(environment);
        return new String(java.start().getInputStream().readAllBytes(), UTF_8);
    }

    static final class Use {
        private Use() {}

        static void main(String[] arguments) {
            if (arguments[0].equals("command")) {
                EngineChoice.followDockerCommand();
            }
            switch (arguments[0]) {
                case "pull" -> {
                    try (HostImages images = HostImages.open()) {
                        for (String name : List.of("redis:7", "ghcr.io/team/shop:1")) {
                            var _ = images.pull(
                                    ImageName.parse(name).orElseThrow(),
                                    List.of(RegistryLogin.of("me", "OF-JOB")),
                                    _ -> {});
                        }
                    }
                }
                case "launch" -> DockerProvisioner.connectWithRyuk().prepare(Topology.nineNodes(), _ -> {});
                default -> System.out.println(DockerProvisioner.connect().engine());
            }
        }
    }
}
