package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Docker 29 and Ubuntu 26.04 do differently, as their sources tell it. */
class Docker29Test {
    private ServedEngine engine;

    @BeforeEach
    void startAnEngine() throws IOException {
        engine = new ServedEngine("29.1.0").answers("POST /", 200, "{}");
    }

    @AfterEach
    void stopIt() {
        engine.close();
    }

    @ParameterizedTest
    @CsvSource({"'{}', 2", "'{\"nonet\": {}}', 1"})
    void aNodeThatHasLostItsNetworkInAFailedStartGetsItBack(String networks, int calls) {
        engine.answers("GET /containers/node/json", 200, "{\"NetworkSettings\": {\"Networks\": " + networks + "}}");

        DockerMachine.start(engine.connect().docker, "node", "nonet", "10.64.0.11");

        assertThat(engine.changes())
                .hasSize(calls)
                .isSubsetOf("POST /networks/nonet/connect", "POST /containers/node/start")
                .endsWith("POST /containers/node/start");
    }

    @Test
    void aNetworkWithEndpointsThatAreLeavingIsRemoved() {
        AtomicInteger refusals = new AtomicInteger(5);
        engine.answers(
                "DELETE /networks/nonet",
                _ -> refusals.getAndDecrement() > 0
                        ? ServedEngine.json(403, "{\"message\": \"network nonet has active endpoints\"}")
                        : ServedEngine.json(200, "{}"));

        Removal.ofNetwork(engine.connect().docker, "nonet");

        assertThat(refusals).hasValue(-1);
    }

    @Test
    void aNetworkThatStaysInUseIsToldOf() {
        engine.answers(
                "DELETE /networks/nonet", 403, "{\"message\": \"network nonet has active endpoints (name:mine)\"}");

        assertThatThrownBy(() -> Removal.ofNetwork(engine.connect().docker, "nonet"))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("name:mine");
    }
}
