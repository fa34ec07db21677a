package io.nonet.junit.annotations.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.junit.NonetTest;
import io.nonet.junit.internal.Scenario;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import org.junit.jupiter.api.Test;

class ScenarioDescriptionTest {
    private final ScenarioDescription ranged = ScenarioDescription.of(Ranged.class);

    @Test
    void listsTheVersionsThatItNeeds() {
        assertThat(ranged.needs()).endsWith("3 nomad-client; nomad >= 1.5, < 1.10");
    }

    @Test
    void refusesUnsupportedVersions() {
        assertThatCode(() -> ranged.requireVersions(nineNodes("1.9.7"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> ranged.requireVersions(nineNodes("1.4.3")))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageStartingWith("Scenario ranged needs nomad >= 1.5, < 1.10, found 1.4.3.");
        assertThatThrownBy(() -> ranged.requireFit(nineNodes("1.10.0"))).hasMessageContaining("found 1.10.0");
    }

    @Test
    void checksEachNodeThatRunsTheAgent() {
        Topology mixed = nineNodes("1.6.3").withVersion(Agent.NOMAD, "nomad-client-1=1.4.3");
        assertThatThrownBy(() -> ranged.requireVersions(mixed)).hasMessageContaining("found 1.4.3");
    }

    private static Topology nineNodes(String nomad) {
        return Topology.nineNodes().withVersions(new Versions("1.14.3", nomad));
    }

    @NonetTest
    @Scenario(name = "ranged", summary = "Shows something.", typicalSeconds = 1, nomad = ">= 1.5, < 1.10")
    private static final class Ranged {}
}
