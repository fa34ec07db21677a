package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.RealServers.advised;
import static io.nonet.scenarios.trial.RealServers.ofBoard;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Claim;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Stores with several members. */
@Tag("trial")
class RealReplicasIT {
    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(SmallTopology.WITH_TWO_CLIENTS.toBuilder().nomadClients(3).build())
            .build();

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("etcd", "redis");
    }

    @Test
    void etcdLosesNoWriteWhenItsLeaderOrAnotherMemberIsCutOff(Cluster cluster) {
        TrialResult result = Trial.of(ofBoard("etcd-one-group"))
                .against(Disturbance.ISOLATED_MEMBER)
                .run(cluster);

        result.requireSurvived();
        JobTried tried = result.disturbances().get(0);
        assertThat(tried.failedRequests().orElseThrow())
                .as("the writes to a member without a quorum")
                .isPositive();
        assertThat(tried.details().orElseThrow().claims()).map(Claim::state).containsExactly(Claim.SHOWN, Claim.SHOWN);
        assertThat(cluster.timeline().snapshot().values(Observation.Step.class))
                .map(Observation.Step::description)
                .filteredOn(step -> step.startsWith("inject "))
                .satisfies(steps -> assertThat(Set.copyOf(steps)).hasSize(2));
    }

    @Test
    void aReplicaThatHasStoppedCopyingFailsAlthoughItsOwnDrainHealsIt(Cluster cluster) {
        JobFile job = preferring(
                preferring(ofBoard("redis-deaf-replica"), "primary", "nomad-client-1"), "replica", "nomad-client-0");

        TrialResult result = Trial.of(job)
                .against(Disturbance.DRAINED_CLIENT)
                .maxOutage(RealServers.ANY_OUTAGE)
                .run(cluster);

        assertThat(RealServers.failures(result)).as(result.reason()).containsExactly("writes-lost");
        assertThat(RealServers.ids(result.disturbances().get(0))).contains("stale-replica");
        assertThat(result.findings("stale-template")).hasSize(1);
        assertThat(cluster.timeline().snapshot().values(Observation.Step.class))
                .map(Observation.Step::description)
                .filteredOn(step -> step.startsWith("drain "))
                .as("the default seed takes the primary's client first")
                .startsWith("drain nomad-client-1");
    }

    private static JobFile preferring(JobFile job, String group, String client) {
        String head = "group \"" + group + "\" {";
        return RealServers.changed(
                job,
                head,
                head + "\naffinity {\nattribute = \"${node.unique.name}\"\nvalue = \"" + client
                        + "\"\nweight = 100\n}");
    }

    @Test
    void aRedisPrimaryThatIsCutOffAcknowledgesWritesThatAreLost(Cluster cluster) {
        TrialResult result = Trial.of(ofBoard("redis-failover"))
                .against(Disturbance.ISOLATED_MEMBER)
                .maxOutage(RealServers.ANY_OUTAGE)
                .run(cluster);

        assertThat(RealServers.failures(result)).as(result.reason()).containsExactly("writes-lost");
        assertThat(result.findings("split-brain")).hasSize(1);
        assertThat(advised(result)).isEmpty();
    }
}
