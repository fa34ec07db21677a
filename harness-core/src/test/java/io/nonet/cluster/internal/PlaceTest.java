package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.Verdict;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlaceTest {
    private static final Place ISLAND = new Place("island", Set.of(Capability.PUBLISHED_PORTS));

    @Test
    void listsUnsupportedFeatures() {
        assertThat(ISLAND.lacks())
                .containsExactly(Capability.CONTAINERS_BESIDE, Capability.LOGS_WITHOUT_POWER, Capability.UPGRADES);
    }

    @Test
    void requiringAnUnsupportedFeatureFails() {
        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(() -> ISLAND.require(Capability.CONTAINERS_BESIDE))
                .withMessageContaining("Clusters on island do not support sidecar containers.")
                .matches(unusable -> unusable.verdict() == Verdict.UNSUPPORTED);
    }

    @Test
    void requiringASupportedFeatureDoesNothing() {
        assertThatNoException().isThrownBy(() -> ISLAND.require(Capability.PUBLISHED_PORTS));
    }
}
