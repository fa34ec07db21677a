package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.topology.Driver;
import io.nonet.trial.internal.run.KnownGoodJob;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The disturbances of agents, engines and links that are not among the usual ones. */
@NonetTest
@Tag("trial")
class AgentFaultsIT {
    @Test
    void aSoundJobSurvivesThemAll(RunningCluster cluster) {
        List<Disturbance> chosen = Disturbance.chosen(
                "frozen-agent,restarted-docker,lost-datagrams,isolated-consul-leader,full-disk,isolated-nomad-leader");

        TrialResult result = Trial.of(KnownGoodJob.of(Driver.DOCKER).prepare(cluster, cluster.machines()))
                .against(chosen)
                .run(cluster);

        result.requireSurvived();
        assertThat(result.disturbances())
                .hasSameSizeAs(chosen)
                .allMatch(one -> one.requests().orElseThrow() > 0);
        assertThat(cluster.timeline().snapshot().values(Observation.Fault.class))
                .filteredOn(fault -> fault.stage() == FaultStage.PROVED)
                .hasSizeGreaterThanOrEqualTo(chosen.size());
    }
}
