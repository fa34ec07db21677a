package io.nonet.cli.internal.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Keep;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ScenarioSettingsTest {
    private final Properties before = (Properties) System.getProperties().clone();

    @AfterEach
    void restore() {
        System.setProperties(before);
    }

    @Test
    void theCommandThatRepeatsAScenarioHasItsClusterAndItsOwnOptions() {
        CommandLine.populateCommand(new ScenarioSettings(), "--cluster", "mine", "--seed", "7")
                .apply(Path.of("/work"), Map.of("ring", List.of("--config", "/my team.yaml")), Keep.NEVER);

        assertThat(System.getProperty("nonet.repeat"))
                .isEqualTo("./nonet scenario run {scenario} --seed {seed} --cluster mine");
        assertThat(System.getProperty("nonet.repeat.ring")).endsWith("--cluster mine --config '/my team.yaml'");
        assertThat(System.getProperty("nonet.seed")).isEqualTo("7");
    }
}
