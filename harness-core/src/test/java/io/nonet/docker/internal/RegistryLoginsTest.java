package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code hosts/newcomer} has a credential helper that answers. */
class RegistryLoginsTest {
    private static final String AUTHS = """
            {"auths": {"https://index.docker.io/v1/": {"auth": "aHViOnA6dw=="}, "ghcr.io": {},
                       "https://r.io:5000/v2/": {"username": "r", "password": "p:w"}}}
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"redis, hub", "docker.io/shop/web, hub", "index.docker.io/shop/web, hub", "r.io:5000/shop, r"})
    void findsTheLoginOfTheImagesRegistry(String image, String user) throws IOException {
        assertThat(logins(image, AUTHS).found()).containsExactly(RegistryLogin.of(user, "p:w"));
    }

    @ParameterizedTest
    @CsvSource({"ghcr.io/shop", "r.io/shop", "r.io:5001/shop", "docker.io.example.com/shop"})
    void givesNoOtherRegistryALogin(String image) throws IOException {
        assertThat(logins(image, AUTHS).found()).isEmpty();
    }

    @Test
    void namesAHelperThatIsNotInstalled() throws IOException {
        String configuration = "{\"credsStore\": \"no-such-store\", \"credHelpers\": {\"r.io\": \"no-such-helper\"}}";

        assertThat(logins("r.io/shop", configuration).problems())
                .singleElement()
                .asString()
                .contains("docker-credential-no-such-helper");
        assertThat(logins("redis", configuration).problems())
                .singleElement()
                .asString()
                .contains("docker-credential-no-such-store");
    }

    @Test
    void doesNotQuoteABrokenFile() throws IOException {
        assertThat(logins("redis", "{\"auths\": hunter2}").problems())
                .singleElement()
                .asString()
                .contains("config.json")
                .doesNotContain("hunter2");
    }

    @Test
    void takesTheLoginsOfAPipelinesVariable() {
        RegistryLogins logins = new RegistryLogins(ImageName.parse("redis").orElseThrow())
                .addUsers(Map.of("DOCKER_AUTH_CONFIG", AUTHS, "HOME", folder.toString()));

        assertThat(logins.found()).containsExactly(RegistryLogin.of("hub", "p:w"));
        assertThat(logins.found().toString()).doesNotContain("p:w");
    }

    private RegistryLogins logins(String image, String configuration) throws IOException {
        Files.writeString(folder.resolve("config.json"), configuration);
        return new RegistryLogins(ImageName.parse(image).orElseThrow())
                .addUsers(Map.of("DOCKER_CONFIG", folder.toString()));
    }
}
