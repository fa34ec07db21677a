package io.nonet.cli.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.test.ScenarioSettings.OwnJob;
import io.nonet.cluster.Keep;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    void onlyOwnJobIsRepeatedWithItsQuotedJobFile() {
        CommandLine.populateCommand(new ScenarioSettings(), "--cluster", "mine", "--seed", "7")
                .apply(
                        Path.of("/work"),
                        Optional.of(new ScenarioSettings().of(Path.of("/my jobs/it's.nomad"))),
                        Map.of(),
                        Keep.NEVER);

        assertThat(System.getProperty("nonet.repeat"))
                .isEqualTo("./nonet scenario run {scenario} --seed {seed} --cluster mine");
        assertThat(System.getProperty("nonet.repeat.own-job"))
                .isEqualTo(
                        "./nonet scenario run {scenario} --seed {seed} --cluster mine --job '/my jobs/it'\\''s.nomad'");
        assertThat(System.getProperty("nonet.job")).isEqualTo("/my jobs/it's.nomad");
        assertThat(System.getProperty("nonet.seed")).isEqualTo("7");
    }

    @Test
    void commandLineToRepeatHasNoValuesOfJobOptions() {
        OwnJob job = CommandLine.populateCommand(
                        new ScenarioSettings(),
                        "--var=password=secret",
                        "--var-file=/b.hcl",
                        "--var-file=/a.hcl",
                        "--key=shop/level=secret")
                .of(Path.of("/web.nomad"));

        new ScenarioSettings().apply(Path.of("/work"), Optional.of(job), Map.of(), Keep.NEVER);

        assertThat(System.getProperty("nonet.job.var.password")).isEqualTo("secret");
        assertThat(System.getProperty("nonet.job.var-file.00")).isEqualTo("/b.hcl");
        assertThat(System.getProperty("nonet.job.key.shop/level")).isEqualTo("secret");
        assertThat(System.getProperty("nonet.repeat.own-job"))
                .contains("--job /web.nomad", "--var-file /b.hcl --var-file /a.hcl", "password=…", "shop/level=…")
                .doesNotContain("secret");
    }

    @Test
    void withoutAJobFileAllScenariosAreRepeatedInTheSameWay() {
        new ScenarioSettings().apply(Path.of("/work"), Optional.empty(), Map.of(), Keep.ON_FAILURE);

        assertThat(System.getProperty("nonet.repeat")).isEqualTo("./nonet scenario run {scenario} --seed {seed}");
        assertThat(System.getProperty("nonet.repeat.own-job")).isNull();
    }

    @Test
    void eachScenarioIsRepeatedWithItsOwnOptions() {
        new ScenarioSettings()
                .apply(
                        Path.of("/work"),
                        Optional.of(new ScenarioSettings().of(Path.of("/web.nomad"))),
                        Map.of("own-job", List.of("--nomad", "1.10.5"), "ring", List.of("--config", "/my team.yaml")),
                        Keep.NEVER);

        assertThat(System.getProperty("nonet.repeat.own-job")).endsWith("{seed} --nomad 1.10.5 --job /web.nomad");
        assertThat(System.getProperty("nonet.repeat.ring")).endsWith("{seed} --config '/my team.yaml'");
    }
}
