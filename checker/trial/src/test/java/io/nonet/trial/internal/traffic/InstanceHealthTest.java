package io.nonet.trial.internal.traffic;

import static io.nonet.client.consul.CheckStatus.CRITICAL;
import static io.nonet.client.consul.CheckStatus.PASSING;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.CatalogNode;
import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.jobs.testing.TestingCluster;
import io.nonet.scenarios.workload.Polling;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceHealthTest {
    private static final String SERVICES = "/v1/agent/services";
    private static final String CHECKS = "/v1/agent/checks";
    private static final String CHECK = """
            {"c": {"Node": "nomad-client-0", "CheckID": "c", "Name": "c", "Status": "%s", "Output": "", "ServiceID": "web-1", "ServiceName": "web"}}""";

    @TempDir
    private Path folder;

    @Test
    void aNodeThatIsNotDisturbedCountsAsAlive() {
        try (TestingCluster agents = new TestingCluster(folder)) {
            Predicate<ServiceInstance> health =
                    InstanceHealth.of(agents.cluster(), agents.cluster().machines(), Map.of());

            assertThat(health).accepts(instance(CRITICAL, PASSING)).rejects(instance(PASSING, CRITICAL));
        }
    }

    @Test
    void anInstanceOnANodeThatHasReturnedCountsOnlyWhileItPassesAtItsAgent() {
        try (TestingCluster agents = new TestingCluster(folder)) {
            Predicate<ServiceInstance> health =
                    InstanceHealth.of(agents.cluster(), agents.cluster().machines(), Map.of("nomad-client-0", 1L));
            assertThat(health).accepts(instance(PASSING, PASSING)).rejects(instance(CRITICAL, PASSING));

            agents.answers(CHECKS, CHECK.formatted("passing"));
            agents.answers(SERVICES, "{\"web-1\": {}}");
            Polling.await("the agent's answer", Polling.SOON).until(() -> health.test(instance(PASSING, PASSING)));

            agents.answers(CHECKS, CHECK.formatted("critical"));
            assertThat(health).rejects(instance(PASSING, PASSING));

            agents.answers(CHECKS, "{}");
            agents.answers(SERVICES, "{}");
            assertThat(health).rejects(instance(PASSING, PASSING));
        }
    }

    @Test
    void onlyTheServersTellOfTheNextLossOfANode() {
        try (TestingCluster agents = new TestingCluster(folder)) {
            Map<String, Long> disturbed = new HashMap<>(Map.of("nomad-client-0", 1L));
            Predicate<ServiceInstance> health =
                    InstanceHealth.of(agents.cluster(), agents.cluster().machines(), disturbed);
            agents.answers(CHECKS, "{}");
            agents.answers(SERVICES, "{}");
            assertThat(health).rejects(instance(CRITICAL, PASSING)).rejects(instance(PASSING, PASSING));

            disturbed.put("nomad-client-0", 2L);

            assertThat(health).accepts(instance(PASSING, PASSING));
            assertThat(health).rejects(instance(CRITICAL, PASSING)).rejects(instance(PASSING, PASSING));
        }
    }

    private static ServiceInstance instance(CheckStatus node, CheckStatus service) {
        return new ServiceInstance(
                new CatalogNode("1", "nomad-client-0", "127.0.0.1", "dc1", Map.of()),
                new ServiceInstance.Service("web-1", "web", "", 80, List.of(), Map.of()),
                List.of(
                        new HealthCheck("nomad-client-0", "serfHealth", "", node, "", "", ""),
                        new HealthCheck("nomad-client-0", "c", "", service, "", "web-1", "")));
    }
}
