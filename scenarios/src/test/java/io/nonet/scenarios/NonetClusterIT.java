package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetCluster;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** A cluster as a container of Testcontainers. */
@Testcontainers
class NonetClusterIT {
    @Container
    static final NonetCluster NONET = NonetCluster.of(SmallTopology.WITHOUT_CLIENTS);

    @Test
    void isReadyWhenTheTestStarts() {
        assertThat(RunningCluster.of(NONET.cluster()).readiness().check().problems())
                .isEmpty();
    }

    @Test
    void allTestsOfAClassShareTheCluster() {
        NONET.cluster().consul().kv().put("key", "value");

        assertThat(NONET.cluster().consul().kv().get("key")).isPresent();
    }

    @Test
    void anotherUsesItOnlyIfItAsksForARunningOne() {
        RunningCluster running = RunningCluster.of(NONET.cluster());
        running.consul().kv().put("precious", "data");
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("nonet.cluster", running.name());
        try (NonetCluster own = NonetCluster.of(SmallTopology.WITHOUT_CLIENTS);
                NonetCluster attached = own.orRunning()) {
            own.start();
            assertThat(own.cluster().name()).isNotEqualTo(running.name());
            assertThat(running.consul().kv().get("precious")).isPresent();

            attached.start();
            assertThat(attached.cluster().name()).isEqualTo(running.name());
        } finally {
            System.setProperties(before);
        }
        assertThat(running.readiness().check().problems()).isEmpty();
    }
}
