package io.nonet.jobs.internal.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.CheckStatus;
import io.nonet.jobs.testing.TestingJob;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CheckBlockTest {
    @Test
    void failsAfterOneIntervalAndTimeout() {
        CheckBlock check = only("'Type': 'tcp'");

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
    void acceptsResultsByOnUpdate() {
        assertThat(only("'OnUpdate': 'ignore_warnings'").accepts(CheckStatus.WARNING))
                .isTrue();
        assertThat(only("'OnUpdate': 'ignore_warnings'").accepts(CheckStatus.CRITICAL))
                .isFalse();
        assertThat(only("'OnUpdate': 'ignore'").accepts(CheckStatus.CRITICAL)).isTrue();
        assertThat(only("'OnUpdate': null").accepts(CheckStatus.WARNING)).isFalse();
    }

    private static CheckBlock only(String fields) {
        return service(fields).checks().get(0);
    }

    private static ServiceBlock service(String fields) {
        return JobReader.read(TestingJob.job("""
                        {'Name': 'web', 'Services': [{'PortLabel': 'http', 'Checks': [
                          {'Interval': 10000000000, 'Timeout': 2000000000, %s}]}]}""".formatted(fields)))
                .servicesInConsul()
                .get(0);
    }
}
