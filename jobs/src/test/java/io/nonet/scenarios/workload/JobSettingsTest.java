package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobSettingsTest {
    private final Properties properties = new Properties();

    @TempDir
    private Path folder;

    @BeforeEach
    void setJobFile() throws IOException {
        properties.setProperty("nonet.job", file("web.nomad", "job \"web\" {}"));
    }

    @Test
    void isEmptyWithoutAJobFile() {
        assertThat(JobSettings.read(new Properties())).isEmpty();
    }

    @Test
    void aSingleKeyOverridesTheSameKeyFromAFile() throws IOException {
        properties.setProperty("nonet.job.key-file.00", file("keys", "# levels\nshop/level=info\nshop/url=a=b\n"));
        properties.setProperty("nonet.job.key.shop/level", "debug");

        assertThat(needs().consulKeys()).isEqualTo(Map.of("shop/level", "debug", "shop/url", "a=b"));
    }

    @Test
    void readsTheOutputOfConsulKvExport() throws IOException {
        properties.setProperty(
                "nonet.job.key-file.00",
                file("keys.json", "[{\"key\": \"shop/level\", \"flags\": 0, \"value\": \"aW5mbw==\"}]"));

        assertThat(needs().consulKeys()).isEqualTo(Map.of("shop/level", "info"));
    }

    @Test
    void mergesItemsOfOneNomadVariable() throws IOException {
        properties.setProperty(
                "nonet.job.nomad-variable-file.00",
                file("var.json", "{\"Path\": \"nomad/jobs/web\", \"Items\": {\"user\": \"me\"}}"));
        properties.setProperty("nonet.job.nomad-variable-file.01", file("vars", "nomad/jobs/web/host=db\n"));
        properties.setProperty("nonet.job.nomad-variable.nomad/jobs/web/password", "secret");

        assertThat(needs().nomadVariables())
                .isEqualTo(Map.of("nomad/jobs/web", Map.of("user", "me", "host", "db", "password", "secret")));
        assertThat(needs().toString()).doesNotContain("secret");
    }

    @Test
    void showsNoValueInAnErrorMessage() throws IOException {
        properties.setProperty("nonet.job.key-file.00", file("keys", "a=b\nsecret\n"));

        assertThatThrownBy(this::needs)
                .isInstanceOf(JobFileException.class)
                .hasMessage(folder.resolve("keys") + ":2: expected PATH=VALUE");
    }

    @Test
    void acceptsAFolderOrNothingForAHostVolume() {
        properties.setProperty("nonet.job.volume.data", folder.toString());
        properties.setProperty("nonet.job.volume.scratch", "");
        assertThat(needs().hostVolumes()).isEqualTo(Map.of("data", folder, "scratch", Path.of("")));

        properties.setProperty(
                "nonet.job.volume.data", folder.resolve("missing").toString());
        assertThatThrownBy(this::needs).hasMessageEndingWith("expected a folder for host volume data, found none");
    }

    @Test
    void refusesAPathAsNameOfAHostVolume() {
        properties.setProperty("nonet.job.volume...", "");

        assertThatThrownBy(this::needs).isInstanceOf(JobFileException.class).hasMessageStartingWith("Host volume '..'");
    }

    private JobNeeds needs() {
        return requireNonNull(JobSettings.read(properties).orElseThrow()).needs();
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
