package com.example.orders;

import static io.nonet.scenarios.workload.Polling.await;
import static java.time.Duration.ofMinutes;

import io.nonet.chaos.Chaos;
import io.nonet.cluster.*;
import io.nonet.junit.NonetTest;
import org.junit.jupiter.api.*;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.*;

@NonetTest
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@DirtiesContext
class HeartbeatTest {
    static Endpoint agent;

    @BeforeAll
    static void chooseAnAgent(Cluster cluster) {
        agent = cluster.consulEndpoint("nomad-client-0");
    }

    @DynamicPropertySource
    static void consul(DynamicPropertyRegistry registry) {
        agent.springProperties().forEach((name, value) -> registry.add(name, () -> value));
    }

    @Test
    void theServiceComesBackAfterItWasCutOffFromItsAgent(Cluster cluster) {
        var health = cluster.consul().health();
        await("a passing instance", ofMinutes(1)).until(() -> health.passing("orders").size() == 1);
        try (var cut = Chaos.on(cluster).cutOff(agent)) {
            await("a missed heartbeat", ofMinutes(1)).until(() -> health.passing("orders").isEmpty());
        }
        await("a passing instance", ofMinutes(1)).until(() -> health.passing("orders").size() == 1);
    }
}
