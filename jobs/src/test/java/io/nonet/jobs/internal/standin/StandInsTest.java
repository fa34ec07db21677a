package io.nonet.jobs.internal.standin;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.values.Texts;
import io.nonet.jobs.testing.TestingJob;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StandInsTest {
    @Test
    void aScriptThatIsSaidToPassGetsTimeToStart() {
        JobSpec job = TestingJob.job("""
                {'Tasks': [{'Name': 'main', 'Driver': 'docker', 'Config': {'image': 'a'}}],
                 'Services': [{'Name': 'api', 'Checks': [
                   {'Type': 'script', 'Interval': 10000000000, 'Timeout': 1000000000},
                   {'Type': 'script', 'Interval': 10000000000, 'Timeout': 9000000000},
                   {'Type': 'tcp', 'Interval': 10000000000, 'Timeout': 1000000000}]}]}""");

        assertThat(new StandIns(job, text -> false).spec.json().findValues("Timeout"))
                .map(nanos -> Duration.ofNanos(nanos.asLong()).toSeconds())
                .containsExactly(5L, 9L, 1L);
    }

    @Test
    void aStandInListensWhereEnvoyForwardsToAndNotWhereEnvoyListens() {
        JobSpec job = TestingJob.job("""
                {'Networks': [{'Mode': 'bridge', 'DynamicPorts': [{'Label': 'health'}, {'Label': 'metrics', 'To': 9102}, {'Label': 'web'}]}],
                 'Tasks': [{'Name': 'main', 'Driver': 'docker', 'Config': {'image': 'a'}}],
                 'Services': [{'Name': 'api', 'PortLabel': 'web', 'Checks': [{'Expose': true, 'PortLabel': 'health'}],
                   'Connect': {'SidecarService': {'Proxy': {'LocalServicePort': 8080, 'Config': {'envoy_prometheus_bind_addr': '0.0.0.0:9102'}}}}}]}""");

        assertThat(Texts.in(new StandIns(job, text -> false).spec.json().findPath("args"))
                        .skip(1))
                .containsExactly("NOMAD_PORT_web:", "8080:");
    }
}
