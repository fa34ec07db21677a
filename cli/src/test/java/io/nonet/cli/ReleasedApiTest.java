package io.nonet.cli;

import io.nonet.scenarios.LeaderElectionScenario;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.workload.RunningJob;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that were written for the artifacts of the last release must still compile and run. */
class ReleasedApiTest {
    @ParameterizedTest
    @CsvSource({
        "nonet-topology, io.nonet.topology.Topology",
        "nonet-harness-core, io.nonet.cluster.Cluster",
        "nonet-chaos, io.nonet.chaos.Chaos"
    })
    void everyReleasedTypeAndMemberStillExists(String artifact, Class<?> one) throws Exception {
        ReleasedLines.requireKept("api/" + artifact + ".txt", PublicApi.ofArtifactWith(one));
    }

    /** The artifact depends on the other two, so a program that depends on it has the types of all three. */
    @Test
    void scenariosStillBringAllTheirTypes() throws Exception {
        Set<String> lines = new TreeSet<>();
        for (Class<?> one : List.of(RunningJob.class, Trial.class, LeaderElectionScenario.class)) {
            lines.addAll(PublicApi.ofArtifactWith(one));
        }
        ReleasedLines.requireKept("api/nonet-scenarios.txt", lines);
    }
}
