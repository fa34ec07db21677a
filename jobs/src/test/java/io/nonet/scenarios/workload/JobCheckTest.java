package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.CheckStatus;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.internal.JobService;
import io.nonet.scenarios.workload.internal.JobService.JobCheck;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobCheckTest {
    @Test
    void failsAfterOneIntervalAndTimeout() {
        JobCheck check = only("'Type': 'tcp'");

        assertThat(check.cycle()).isEqualTo(Duration.ofSeconds(12));
        assertThat(check.timeToCritical()).isEqualTo(Duration.ofSeconds(12));
    }

    @Test
    void failsAfterSeveralFailuresIfTheFileSaysSo() {
        assertThat(only("'Type': 'tcp', 'FailuresBeforeCritical': 3").timeToCritical())
                .isEqualTo(Duration.ofSeconds(36));
    }

    @Test
    void allowsAScriptToBeLate() {
        assertThat(only("'Type': 'script'").timeToCritical()).isEqualTo(Duration.ofSeconds(43));
    }

    @Test
    void clientsCanRequestACheckThatNamesTheServicesOwnPort() {
        assertThat(only("'Type': 'http', 'Path': '/a', 'PortLabel': 'http', 'Method': 'GET', 'Protocol': 'http'")
                        .requestPath())
                .isEqualTo(Optional.of("/a"));
    }

    @Test
    void acceptsResultsByOnUpdate() {
        assertThat(only("'OnUpdate': 'ignore_warnings'").accepts(CheckStatus.WARNING))
                .isTrue();
        assertThat(only("'OnUpdate': 'ignore_warnings'").accepts(CheckStatus.CRITICAL))
                .isFalse();
        assertThat(only("'OnUpdate': 'ignore'").accepts(CheckStatus.CRITICAL)).isTrue();
        assertThat(only("'OnUpdate': null").accepts(CheckStatus.WARNING)).isFalse();
    }

    private static JobCheck only(String fields) {
        return JobService.inConsul(TestingJob.job("""
                        {'Name': 'web', 'Services': [{'PortLabel': 'http', 'Checks': [
                          {'Interval': 10000000000, 'Timeout': 2000000000, %s}]}]}""".formatted(fields)))
                .get(0)
                .checks()
                .get(0);
    }
}
