package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.KeyValue;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.Driver;
import io.nonet.trial.internal.run.KnownGoodJob;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outages of machines and of Consul, as a browser sees them through a load balancer. */
@NonetTest(config = "/topologies/two-sites.yaml")
@Tag("trial")
class OutagesIT {
    @Test
    void aSpreadJobSurvivesTheLossOfMachines(RunningCluster cluster) {
        JobFile sound = KnownGoodJob.of(Driver.RAW_EXEC).prepare(cluster, cluster.machines());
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
    void templatesFollowAKeyAndGiveConsulUp(RunningCluster cluster) {
        TrialResult result = Trial.of(
                        Stacks.of(cluster, "shop", "raw_exec", true).get(0))
                .against(Disturbance.CHANGED_KEY, Disturbance.LOST_CONSUL)
                .run(cluster);

        assertThat(result.disturbances())
                .as(result.reason())
                .extracting(JobTried::verdict)
                .containsExactly(Verdict.PASSED, Verdict.FAILED);
        assertThat(result.findings("template-gave-up")).hasSize(1);
        assertThat(cluster.consul().kv().get("stack/level"))
                .as("a key that was absent")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "TRAEFIK_FAST, raw_exec, https://shop.example/health",
        "TRAEFIK_FAST, bridge, https://shop.example/health",
        "FABIO, raw_exec, http://shop.example/shop/health"
    })
    void requestsGoThroughTheBalancerByTheTags(Balancer balancer, String kind, String url, RunningCluster cluster) {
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

    @Test
    void aRouteWithALoginDoesNotEndTheTrial(RunningCluster cluster) {
        TrialResult result = Trial.of(Stream.concat(
                                Stacks.of(cluster, "shop", "raw_exec", true).stream(),
                                Stacks.of(cluster, "admin", "raw_exec", true).stream()
                                        .map(file -> file.withVariable("middleware", "closed")))
                        .toList())
                .through(Balancer.TRAEFIK_FAST)
                .against(Disturbance.LOST_DEPENDENCY)
                .request("shop-web GET /")
                .run(cluster);

        assertThat(result.findings("dependency"))
                .as(result.reason())
                .singleElement()
                .matches(finding -> finding.kind().equals(Finding.NOTE));
        assertThat(result.warnings()).anyMatch(warning -> warning.matches(".*admin-web.*401.*"));
        assertThat(result.reason()).as("what was not done").contains("admin-web was not asked through traefik");
    }

    @Test
    void aCheckThatNeedsTheOldValueIsNoVerdict(RunningCluster cluster) {
        cluster.consul().kv().put("stack/level", "1");
        TrialResult result = Trial.of(Stacks.of(cluster, "shop", "bridge", true).get(0))
                .check(moment -> assertThat(
                                cluster.consul().kv().get("stack/level").map(KeyValue::text))
                        .contains("1"))
                .against(Disturbance.CHANGED_KEY)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.findings("not-shown")).hasSize(1);
        assertThat(cluster.consul().kv().get("stack/level").map(KeyValue::text)).contains("1");
    }
}
