package consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.junit.NonetTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

class RefusalTest {
    @Test
    void namesTheVersionThatIsNeeded() {
        var failed = EngineTestKit.engine("junit-jupiter").selectors(selectClass(Any.class)).execute().testEvents().failed().list();

        assertThat(failed.get(0).getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow())
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll("Jackson 2.17", "jackson-databind-2.12.7.jar");
    }

    @NonetTest
    static class Any {
        @Test
        void needsACluster() {}
    }
}
