package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.junit.annotations.internal.ScenarioDescription;
import io.nonet.scenarios.internal.UpgradeVersions;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeVersionsTest {
    private final Properties properties = new Properties();

    @Test
    void withoutPropertiesItUpgradesToTheDefaultVersion() {
        assertThat(upgraded().versions()).isEqualTo(new Versions("1.13.9", Versions.DEFAULT.nomad()));
    }

    @Test
    void upgradesOneAgentAndLeavesTheOther() {
        properties.setProperty("nonet.consul.half-upgraded", "1.21.4");
        properties.setProperty("nonet.nomad.half-upgraded", "1.10.5");
        properties.setProperty("nonet.upgrade.nomad", "1.11.3");

        assertThat(upgraded().allVersions()).containsExactly(new Versions("1.21.4", "1.11.3"));
    }

    @ParameterizedTest
    @CsvSource({
        "1.10.5, 1.10.5",
        "1.11.3, 1.10.5",
        "1.5.6, 1.10.5",
        "1.9.2, 1.10.5",
        "'1.10.5,nomad-client=1.9.7', 1.11.3"
    })
    void refusesWhatIsNoSupportedUpgrade(String from, String to) {
        properties.setProperty("nonet.nomad.half-upgraded", from);
        properties.setProperty("nonet.upgrade.nomad", to);

        assertThatThrownBy(this::upgraded).isInstanceOf(EnvironmentUnusableException.class);
    }

    private Topology upgraded() {
        return UpgradeVersions.upgraded(ScenarioDescription.of(HalfUpgradedScenario.class), Agent.NOMAD, properties);
    }
}
