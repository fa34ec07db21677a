package com.example.orders;

import static io.nonet.scenarios.workload.Polling.await;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.nonet.cluster.*;
import io.nonet.junit.NonetTest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** An agent that loses its data forgets its services. The application runs on, but nobody finds it. */
@NonetTest
class RegistrationTest {
    private final Cluster cluster;
    private final Endpoint agent;

    RegistrationTest(Cluster cluster) {
        this.cluster = cluster;
        this.agent = cluster.consulEndpoint("nomad-client-0");
    }

    @Test
    void byDefaultTheServiceNeverRegistersAgain() {
        try (var orders = start()) {
            await("a registration", ofMinutes(1)).until(this::isRegistered);
            NodeChanges.on(cluster).wipe(List.of(agent.node()));
            await("no registration for several heartbeats", ofMinutes(1)).during(ofSeconds(10)).until(() -> !isRegistered());
        }
    }

    @Test
    void withTheFixItDoes() {
        try (var orders = start("--orders.register-again=true")) {
            await("a registration", ofMinutes(1)).until(this::isRegistered);
            NodeChanges.on(cluster).wipe(List.of(agent.node()));
            await("a new registration", ofMinutes(1)).until(this::isRegistered);
        }
    }

    private ConfigurableApplicationContext start(String... arguments) {
        // As arguments, they win over an address in application.properties.
        var consul = agent.springProperties().entrySet().stream().map(property -> "--" + property);
        return SpringApplication.run(Orders.class, Stream.concat(consul, Stream.of(arguments)).toArray(String[]::new));
    }

    private boolean isRegistered() {
        return cluster.consul(agent.node()).services().ids().stream().anyMatch(id -> id.startsWith("orders"));
    }
}
