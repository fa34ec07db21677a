package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.internal.SoundJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.Driver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outages of machines and of Consul, as a browser sees them through a load balancer. */
@NonetTest(config = "/topologies/two-sites.yaml")
class OutagesIT {
    @Test
    void aSpreadJobSurvivesTheLossOfMachines(Cluster cluster) {
        JobFile sound = SoundJob.of(Driver.RAW_EXEC).prepare(cluster);
        JobFile spread = new JobFile(sound.name(), sound.hcl().replace("count = 2", "count = 3"));
        TrialResult result = Trial.of(spread)
                .against(
                        Disturbance.CUT_OFF_CLIENT,
                        Disturbance.REBOOTED_CLIENT,
                        Disturbance.LOST_DATACENTER,
                        Disturbance.POWER_OUTAGE)
                .run(cluster);

        result.requireSurvived();
        assertThat(result.disturbances())
                .hasSize(4)
                .allMatch(one -> one.failedRequests().orElseThrow() > 0);
    }

    @Test
    void templatesFollowAKeyAndGiveConsulUp(Cluster cluster) {
        TrialResult result = Trial.of(
                        Stacks.of(cluster, "shop", "raw_exec", true).get(0))
                .against(Disturbance.CHANGED_KEY, Disturbance.LOST_CONSUL)
                .run(cluster);

        assertThat(result.disturbances())
                .as(result.reason())
                .extracting(JobTried::verdict)
                .containsExactly(Verdict.PASSED, Verdict.FAILED);
        assertThat(result.findings("template-gave-up")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "TRAEFIK, raw_exec, https://shop.example/health",
        "TRAEFIK, bridge, https://shop.example/health",
        "FABIO, raw_exec, http://shop.example/shop/health"
    })
    void requestsGoThroughTheBalancerByTheTags(Balancer balancer, String kind, String url, Cluster cluster) {
        TrialResult result = Trial.of(Stacks.of(cluster, "shop", kind, true))
                .service("shop-web")
                .through(balancer)
                .against(Disturbance.KILLED_TASK)
                .run(cluster);

        result.requireSurvived();
        assertThat(result.disturbances().get(1).details().orElseThrow().asked())
                .singleElement()
                .asString()
                .contains(url);
    }
}
