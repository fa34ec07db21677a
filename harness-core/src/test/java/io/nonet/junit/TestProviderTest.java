package io.nonet.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This module lacks the artifact for DigitalOcean, as a user's project may. */
class TestProviderTest {
    @TempDir
    private Path project;

    private TestProvider inModule(String property, String value) throws IOException {
        Path module = Files.createDirectories(project.resolve("services/shop"));
        for (Path file : List.of(project.resolve(".git"), project.resolve("pom.xml"), module.resolve("pom.xml"))) {
            Files.createFile(file);
        }
        Properties properties = new Properties();
        properties.setProperty("nonet.runs", module.resolve("target/runs").toString());
        properties.setProperty(property, value);
        RunSettings settings = RunSettings.of(properties);
        return TestProvider.choose(settings, settings.cluster(), module, Map.of(), Clock.systemUTC());
    }

    @ParameterizedTest
    @CsvSource({"nonet.on, digitalocean", "nonet.cluster, kept"})
    void keysOfDropletsAreAtTheTopOfTheProjectAndTheMissingArtifactIsNamed(String property, String value)
            throws IOException {
        Files.createFile(Files.createDirectories(project.resolve(".nonet/kept")).resolve("droplets.json"));

        TestProvider provider = inModule(property, value);

        assertThat(provider.folder()).isEqualTo(project);
        assertThatThrownBy(provider.connect()::get).hasMessageContaining("io.nonet:nonet-cloud-adapter-do");
    }

    @Test
    void mistypedProviderDoesNotFallBackToDocker() {
        assertThatThrownBy(() -> inModule("nonet.on", "digital-ocean")).isInstanceOf(IllegalArgumentException.class);
    }
}
