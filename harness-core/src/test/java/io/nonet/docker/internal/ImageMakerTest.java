package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.image.internal.ImageRecipe;
import io.nonet.image.internal.Trust;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageMakerTest {
    private static final ImageRecipe JAVA = ImageRecipe.java();
    private static final String REPOSITORY = "registry.example.com/team/nonet";
    private static final String SHARED = REPOSITORY + ":java-" + JAVA.checksum() + "-arm64";
    private static final String PULL = "POST /images/create";
    private static final String BUILD = "POST /build";

    @TempDir
    private Path home;

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> said = new CopyOnWriteArrayList<>();
    private ServedEngine engine;

    @BeforeEach
    void startAnEngineWithDebian() throws IOException {
        environment.put("HOME", home.toString());
        engine = new ServedEngine("29.1.0")
                .answers("GET /images/nonet/base:trixie", 200, "{\"Size\": 1}")
                .answers("POST /images/", 201, "{}")
                .answers("POST /containers/", 201, "{\"Id\": \"lock\"}")
                .answers(BUILD, _ -> {
                    has(JAVA.name(), JAVA.checksum());
                    return ServedEngine.json(200, "{\"stream\": \"Step 1/5 : ARG BASE\"}");
                });
    }

    @AfterEach
    void stopTheEngine() {
        engine.close();
    }

    @Test
    void changesNothingIfTheImageIsUpToDate() {
        has(JAVA.name(), JAVA.checksum());

        provide();

        assertThat(engine.changes()).isEmpty();
        assertThat(said).isEmpty();
    }

    @Test
    void buildsAnImageOfAnOlderRecipeAgainAndLeavesNothing() {
        has(JAVA.name(), "older");

        provide();

        assertThat(engine.changes())
                .filteredOn(call -> call.startsWith(BUILD))
                .singleElement()
                .asString()
                .contains(JAVA.checksum());
        assertThat(engine.changes().getLast()).startsWith("DELETE /containers/lock");
        assertThat(home.resolve(".cache/nonet")).isEmptyDirectory();
    }

    @Test
    void pullsFromTheTeamsRepositoryWithItsLoginAndBuildsNothing() {
        environment.put(Labels.REPOSITORY, REPOSITORY);
        environment.put(
                "DOCKER_AUTH_CONFIG",
                "{\"auths\": {\"registry.example.com\": {\"username\": \"ci\", \"password\": \"SECRET\"}}}");
        engine.answers(PULL, _ -> {
            has(SHARED, JAVA.checksum());
            return ServedEngine.json(200, "{}");
        });

        provide();

        assertThat(engine.changes())
                .containsExactly(
                        PULL + "?fromImage=" + SHARED, "POST /images/" + SHARED + "/tag?repo=nonet/java&tag=latest");
        assertThat(engine.logins()).singleElement().asString().contains("SECRET");
    }

    @ParameterizedTest
    @ValueSource(strings = {"manifest unknown", "denied: requested access to the resource is denied"})
    void buildsWhatTheRepositoryLacksAndNamesItForAPush(String answer) {
        environment.put(Labels.REPOSITORY, REPOSITORY);
        engine.answers(PULL, 404, answer);

        provide();

        assertThat(engine.changes()).anyMatch(call -> call.startsWith(BUILD));
        assertThat(engine.changes().getLast()).endsWith("/tag?repo=" + SHARED.replace(":", "&tag="));
    }

    @ParameterizedTest
    @CsvSource({
        "no basic auth credentials, docker login registry.example.com",
        "dial tcp: connection refused, reaches this registry"
    })
    void buildsNothingIfTheRepositoryMayHaveTheImage(String answer, String remedy) {
        environment.put(Labels.REPOSITORY, REPOSITORY);
        engine.answers(PULL, 500, answer);

        assertThatThrownBy(this::provide).hasMessageContainingAll(answer, remedy);
        assertThat(engine.changes()).allMatch(call -> call.startsWith(PULL));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"team/nonet:latest", "https://registry.example.com/nonet", "registry.example.com/Team/nonet"})
    void refusesASettingThatIsNoRepository(String value) {
        environment.put(Labels.REPOSITORY, value);

        assertThatThrownBy(this::provide).hasMessageContainingAll(Labels.REPOSITORY, value);
    }

    @Test
    void onlySaysWhatIsMissingIfItMayInstallNothing() {
        environment.put("NONET_INSTALL", "no");

        assertThatThrownBy(this::provide).hasMessageContainingAll(JAVA.name(), "--no-install");
        assertThat(engine.changes()).isEmpty();
    }

    @Test
    void aFailedBuildTellsItsLastLinesAndGivesItsLockBack() {
        engine.answers(BUILD, 200, """
                {"stream": "E: Failed to fetch http://packages.example.com/debian\\n"}
                {"errorDetail": {"message": "The command 'apt-get' returned a non-zero code: 100"}}""");

        assertThatThrownBy(this::provide).hasMessageContainingAll("E: Failed to fetch", "http_proxy");
        assertThat(engine.changes().getLast()).startsWith("DELETE /containers/lock");
    }

    @Test
    void waitsForAnotherBuildAndTakesItsImage() {
        engine.answers("POST /containers/create", _ -> {
            engine.answers("POST /containers/create", 201, "{\"Id\": \"lock\"}");
            has(JAVA.name(), JAVA.checksum());
            return ServedEngine.json(409, "{}");
        });

        provide();

        assertThat(engine.changes()).isNotEmpty().noneMatch(call -> call.startsWith(BUILD));
    }

    @Test
    void givesABuildTheProxiesOfDockersSettingsOrElseItsOwn() throws IOException {
        URI host = URI.create(engine.address());
        assertThat(BuildProxies.of(Map.of("HOME", home.toString(), "http_proxy", "127.0.0.1:3128"), host))
                .isEmpty();
        environment.put("http_proxy", "http://shell:3128");
        assertThat(BuildProxies.of(environment, host)).isEqualTo(Map.of("http_proxy", "http://shell:3128"));
        environment.put("NO_PROXY", "example.com");
        assertThat(BuildProxies.of(environment, host)).containsEntry("no_proxy", "example.com");
        Files.writeString(
                Files.createDirectory(home.resolve(".docker")).resolve("config.json"),
                "{\"proxies\": {\"default\": {\"httpProxy\": \"http://docker:3128\"}}}");

        provide();

        assertThat(engine.changes()).anyMatch(call -> call.contains("\"http_proxy\":\"http://docker:3128\""));
    }

    @Test
    void findsItsMachineImageAfterAnotherVersionHasTakenItsName() {
        has(MachineImage.name(Versions.DEFAULT), "another");
        engine.answers("GET /images/json", 200, """
                [{"Id": "on-top", "Created": 1, "RepoTags": ["mine:1"]}, {"Id": "replaced", "Created": 2, "RepoTags": []}]""");

        assertThat(MachineImage.reference(engine.connect().docker, Versions.DEFAULT))
                .isEqualTo("replaced");
    }

    @ParameterizedTest
    @CsvSource({
        "nomad, Nomad v1.99.0-dev, 1.99.0-dev",
        "consul, 'Consul v1.14.3\nRevision x', 1.14.3",
        "vault, OpenBao v2.4.1 (abc), 2.4.1"
    })
    void readsTheVersionOfAUsersOwnProgram(String name, String printed, String version) {
        assertThat(OwnProgram.versionIn(name, home, printed)).isEqualTo(version);
    }

    @ParameterizedTest
    @CsvSource({
        "Vault v1.99.0, does not say that it is nomad",
        "Nomad v1.6.3+ent, Enterprise",
        "Nomad v1.6, expected a version"
    })
    void refusesAnotherProgramOfTheUser(String printed, String reason) {
        assertThatThrownBy(() -> OwnProgram.versionIn("nomad", home, printed)).hasMessageContaining(reason);
    }

    private void has(String image, String checksum) {
        engine.answers(
                "GET /images/" + image,
                200,
                "{\"Id\": \"1\", \"Config\": {\"Labels\": {\"nonet.content\": \"" + checksum + "\"}}}");
    }

    private void provide() {
        new ImageMaker(engine.connect(), environment, Trust.builtIn(), said::add).provide(JAVA);
    }
}
