package io.nonet.jobs.internal.steps;

import static io.nonet.jobs.testing.TestingJob.FIRST;
import static io.nonet.jobs.testing.TestingJob.allocation;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.steps.NomadConsulComparison.JobServiceCache;
import io.nonet.jobs.testing.TestingJob;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobServiceCacheTest {
    private static final Allocation OF_VERSION_0 = allocation(FIRST, "web", "running", "running");

    private int calls;
    private JobSpec newest = TestingJob.job("{'Name': 'web', 'Services': [{'Name': 'shop'}]}");

    private final JobServiceCache services = new JobServiceCache(job -> {
        calls++;
        return Optional.of(newest);
    });

    @Test
    void readsEachVersionOnce() {
        assertThat(names()).containsExactly("shop");
        newest = TestingJob.job("{'Name': 'web', 'Services': [{'Name': 'renamed'}]}")
                .with(json -> json.put("Version", 1));

        assertThat(names()).containsExactly("shop");
        assertThat(calls).isEqualTo(1);
    }

    @Test
    void leavesOutAnAllocationOfAnOlderVersion() {
        newest = newest.with(json -> json.put("Version", 1));

        assertThat(services.byAllocation(List.of(OF_VERSION_0))).isEmpty();
    }

    private List<String> names() {
        return services.byAllocation(List.of(OF_VERSION_0)).get(FIRST).stream()
                .map(ServiceBlock::name)
                .toList();
    }
}
