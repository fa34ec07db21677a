package io.nonet.chaos.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.ApiUnreachableException;
import io.nonet.client.TestingErrors;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceCatalogTest {
    private static final List<NodeSpec> SERVERS = Topology.nineNodes().consulServers();

    @Test
    void aQuickServerIsTakenBeforeASlowOneIsWaitedFor() {
        assertThat(answering(Map.of("consul-0", 10, "consul-2", 1))).isEqualTo("consul-2");
    }

    @Test
    void aSlowServerIsWaitedForIfNoneIsQuick() {
        assertThat(answering(Map.of("consul-1", 10))).isEqualTo("consul-1");
    }

    @Test
    void failsIfNoServerAnswers() {
        assertThatThrownBy(() -> answering(Map.of())).isInstanceOf(ApiUnreachableException.class);
    }

    /** @param seconds how long each server takes; the others never answer */
    private static String answering(Map<String, Integer> seconds) {
        return ServiceCatalog.first(SERVERS, (server, limit) -> {
            if (limit.compareTo(Duration.ofSeconds(seconds.getOrDefault(server.name(), Integer.MAX_VALUE))) < 0) {
                throw TestingErrors.timeOut(limit);
            }
            return server.name();
        });
    }
}
