package io.nonet.scenarios.workload.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.testing.TestingJob;
import org.junit.jupiter.api.Test;

class MeshProxyTest {
    @Test
    void aStandInListensWhereEnvoyForwardsToAndNotWhereEnvoyListens() {
        JobSpec job = TestingJob.job("""
                {'Networks': [{'Mode': 'bridge', 'DynamicPorts': [{'Label': 'health'}, {'Label': 'metrics', 'To': 9102}, {'Label': 'web'}]}],
                 'Tasks': [{'Name': 'main', 'Driver': 'docker', 'Config': {'image': 'a'}}],
                 'Services': [{'Name': 'api', 'PortLabel': 'web', 'Checks': [{'Expose': true, 'PortLabel': 'health'}],
                   'Connect': {'SidecarService': {'Proxy': {'LocalServicePort': 8080, 'Config': {'envoy_prometheus_bind_addr': '0.0.0.0:9102'}}}}}]}""");

        assertThat(JobParts.values(new StandIns(job).spec.json().findPath("args"))
                        .skip(1))
                .containsExactly("NOMAD_PORT_web:", "8080:");
    }

    @Test
    void onlyAnUpstreamOfThisDatacenterIsLocal() {
        JobSpec job = TestingJob.job("""
                {'Services': [{'Connect': {'SidecarService': {'Proxy': {'Upstreams': [
                  {'DestinationName': 'a', 'LocalBindPort': 1, 'Datacenter': 'dc1'}, {'DestinationName': 'b', 'LocalBindPort': 2, 'Datacenter': 'far'},
                  {'DestinationName': '${meta.c}', 'LocalBindPort': 3}]}}}}]}""");

        assertThat(MeshProxy.in(JobParts.groups(job).get(0)).get(0).routes("dc1"))
                .extracting(MeshProxy.Route::isLocal)
                .containsExactly(true, false, false);
    }
}
