package io.nonet.scenarios.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.jobs.testing.TestingJob;
import java.util.List;
import org.junit.jupiter.api.Test;

class LateServiceChecksTest {
    private static final String LATE =
            "Get \"http://10.64.0.18:8080/health\": context deadline exceeded (Client.Timeout exceeded while awaiting headers)";

    @Test
    void onlyAnInstanceThatWasHealthyMayBeLateAndNoneMayRefuse() {
        LateServiceChecks counts = new LateServiceChecks();

        assertThat(counts.test(instance(CheckStatus.CRITICAL, LATE))).isFalse();
        assertThat(counts.test(instance(CheckStatus.PASSING, ""))).isTrue();
        assertThat(counts.test(instance(CheckStatus.CRITICAL, LATE))).isTrue();
        assertThat(counts.test(instance(CheckStatus.CRITICAL, "connect: connection refused")))
                .isFalse();
    }

    private static ServiceInstance instance(CheckStatus status, String output) {
        ServiceInstance web = TestingJob.instance("a", "web", status);
        return new ServiceInstance(
                web.node(), web.service(), List.of(new HealthCheck("c", "check", "alive", status, output, "a", "web")));
    }
}
