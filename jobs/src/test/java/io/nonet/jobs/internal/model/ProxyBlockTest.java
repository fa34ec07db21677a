package io.nonet.jobs.internal.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.testing.TestingJob;
import org.junit.jupiter.api.Test;

class ProxyBlockTest {

    @Test
    void onlyAnUpstreamOfThisDatacenterIsLocal() {
        JobSpec job = TestingJob.job("""
                {'Services': [{'Connect': {'SidecarService': {'Proxy': {'Upstreams': [
                  {'DestinationName': 'a', 'LocalBindPort': 1, 'Datacenter': 'dc1'}, {'DestinationName': 'b', 'LocalBindPort': 2, 'Datacenter': 'far'},
                  {'DestinationName': '${meta.c}', 'LocalBindPort': 3}]}}}}]}""");

        assertThat(JobReader.read(job).proxies().get(0).routes())
                .extracting(route -> route.isLocalIn("dc1"))
                .containsExactly(true, false, false);
    }
}
