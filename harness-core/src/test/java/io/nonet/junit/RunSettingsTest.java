package io.nonet.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.nonet.cluster.Keep;
import io.nonet.junit.internal.Scenario;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunSettingsTest {
    private final Properties properties = new Properties();

    @Test
    void hasDefaultsForEverything() {
        RunSettings settings = RunSettings.of(properties);

        assertThat(settings.runs()).isEqualTo(Path.of("runs").toAbsolutePath());
        assertThat(settings.workingDirectory()).isEqualTo(Path.of("").toAbsolutePath());
        assertThat(settings.keep()).isEmpty();
        assertThat(settings.cluster()).isEmpty();
        assertThat(settings.seed()).isEmpty();
        assertThat(settings.ryuk()).isTrue();
        assertThat(settings.repeatCommand(String.class, "works", 7))
                .isEqualTo("mvn -B test -Dtest=java.lang.String#works -Dnonet.seed=7");
    }

    @Test
    void readsAllProperties() {
        properties.setProperty("nonet.runs", "/somewhere/records");
        properties.setProperty("nonet.keep", "on-failure");
        properties.setProperty("nonet.repeat", "make test ONLY={test}");
        properties.setProperty("nonet.cluster", "mine");
        properties.setProperty("nonet.seed", "-42");
        properties.setProperty("nonet.ryuk", "false");
        RunSettings settings = RunSettings.of(properties);

        assertThat(settings.runs()).isEqualTo(Path.of("/somewhere/records"));
        assertThat(settings.workingDirectory()).isEqualTo(Path.of("/somewhere"));
        assertThat(settings.keep()).contains(Keep.ON_FAILURE);
        assertThat(settings.repeatCommand(String.class, "works", 7)).isEqualTo("make test ONLY=java.lang.String#works");
        assertThat(settings.cluster()).contains("mine");
        assertThat(settings.seed()).contains(-42L);
        assertThat(settings.ryuk()).isFalse();
    }

    @Test
    void setsVersionsOnlyForTestsThatDoNotChooseThem() {
        properties.setProperty("nonet.consul", "1.15.4");
        properties.setProperty("nonet.nomad", "1.5.6");
        RunSettings settings = RunSettings.of(properties);
        Topology usual = Topology.nineNodes();
        Versions older = new Versions("1.13.9", Versions.DEFAULT.nomad());

        assertThat(settings.withVersions(String.class, usual, Set.of()).versions())
                .isEqualTo(new Versions("1.15.4", "1.5.6"));
        assertThat(settings.withVersions(String.class, usual.withVersions(older), Set.of())
                        .versions())
                .isEqualTo(new Versions("1.13.9", "1.5.6"));
        assertThat(settings.withVersions(String.class, usual, Set.of(Agent.CONSUL))
                        .versions())
                .as("the default version, chosen by an annotation")
                .isEqualTo(new Versions(Versions.DEFAULT.consul(), "1.5.6"));
        assertThat(settings.repeatCommand(String.class, "works", 7))
                .endsWith(" -Dnonet.seed=7 -Dnonet.consul=1.15.4 -Dnonet.nomad=1.5.6");

        properties.setProperty("nonet.nomad", "1.5.6,nomad-client=1.4.3");
        assertThat(RunSettings.of(properties)
                        .withVersions(String.class, usual, Set.of())
                        .versionsOf(Agent.NOMAD))
                .isEqualTo("1.5.6, nomad-client=1.4.3");
    }

    @Test
    void theRepeatCommandHasBothVersionsOfAnUpgrade() {
        properties.setProperty("nonet.nomad.java.lang.String", "1.10.5");
        properties.setProperty("nonet.nomad.another-scenario", "1.9.7");
        properties.setProperty("nonet.upgrade.nomad", "1.11.3");

        assertThat(RunSettings.of(properties).repeatCommand(String.class, "works", 7))
                .endsWith("=7 -Dnonet.nomad.java.lang.String=1.10.5 -Dnonet.upgrade.nomad=1.11.3");

        properties.setProperty("nonet.repeat", "mvn verify{versions}");
        assertThat(RunSettings.of(properties).repeatCommand(String.class, "works", 7))
                .isEqualTo("mvn verify -Dnonet.nomad.java.lang.String=1.10.5 -Dnonet.upgrade.nomad=1.11.3");
    }

    @Test
    void versionsForAScenarioOverrideItsOwn() {
        properties.setProperty("nonet.nomad", "1.5.6");
        properties.setProperty("nonet.nomad.some-name", "1.6.3");
        RunSettings settings = RunSettings.of(properties);
        Topology older = Topology.nineNodes().withVersions(new Versions("1.13.9", "1.4.3"));

        assertThat(settings.withVersions(SomeScenario.class, older, Set.of()).versions())
                .isEqualTo(new Versions("1.13.9", "1.6.3"));
        assertThat(settings.withVersions(String.class, older, Set.of())).isEqualTo(older);
    }

    @Test
    void rejectsAnInvalidVersion() {
        properties.setProperty("nonet.nomad", "latest");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> RunSettings.of(properties))
                .withMessageContainingAll("nonet.nomad", "latest");
    }

    @Test
    void repeatsATestWithoutRyukIfItWasTurnedOff() {
        properties.setProperty("nonet.ryuk", "false");

        assertThat(RunSettings.of(properties).repeatCommand(String.class, "works", 7))
                .endsWith(" -Dnonet.seed=7 -Dnonet.ryuk=false");
    }

    @Test
    void quotesTheNameOfANestedClass() {
        assertThat(RunSettings.of(properties).repeatCommand(Map.Entry.class, "works", 7))
                .isEqualTo("mvn -B test -Dtest='java.util.Map$Entry#works' -Dnonet.seed=7");
    }

    @Test
    void repeatsAScenarioByItsName() {
        properties.setProperty("nonet.repeat", "./nonet scenario run {scenario} --seed {seed}");

        assertThat(RunSettings.of(properties).repeatCommand(SomeScenario.class, "works", 7))
                .isEqualTo("./nonet scenario run some-name --seed 7");
    }

    @Test
    void aScenarioCanHaveItsOwnCommand() {
        properties.setProperty("nonet.repeat", "./nonet scenario run {scenario} --seed {seed}");
        properties.setProperty("nonet.repeat.some-name", "./nonet scenario run {scenario} --seed {seed} --job x");
        RunSettings settings = RunSettings.of(properties);

        assertThat(settings.repeatCommand(SomeScenario.class, "works", 7))
                .isEqualTo("./nonet scenario run some-name --seed 7 --job x");
        assertThat(settings.repeatCommand(String.class, "works", 7)).doesNotContain("--job");
    }

    @Test
    void rejectsAnInvalidSeed() {
        properties.setProperty("nonet.seed", "seven");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> RunSettings.of(properties))
                .withMessageContainingAll("nonet.seed", "seven");
    }

    @Test
    void rejectsAnInvalidValueForKeepAndListsTheValidOnes() {
        properties.setProperty("nonet.keep", "sometimes");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> RunSettings.of(properties))
                .withMessageContainingAll("nonet.keep", "always, on-failure, never", "sometimes");
    }

    @Scenario(name = "some-name", summary = "Shows something.", typicalSeconds = 1)
    private static final class SomeScenario {}

    @Test
    void underGradleAShellReadsTheRepeatCommandAsGradleNeedsIt() throws IOException {
        properties.setProperty("org.gradle.test.worker", "3");
        properties.setProperty("nonet.gradle.task", ":shop:clusterTest");
        String command = RunSettings.of(properties).repeatCommand(Map.Entry.class, "it's `up`", 7);

        Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + command).start();

        assertThat(shell.inputReader().lines())
                .containsExactly(
                        "gradle",
                        ":shop:clusterTest",
                        "--rerun",
                        "--tests",
                        "java.util.Map$Entry.it's `up`",
                        "-Dnonet.seed=7");
    }
}
