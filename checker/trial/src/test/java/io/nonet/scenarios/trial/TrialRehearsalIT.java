package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.architecture.Checkout;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link Trial#rehearse} changes the test's cluster, and goes back. */
@Tag("trial")
@NonetTest(like = "../../examples/two-configurations/stock", fresh = true, offline = true)
class TrialRehearsalIT {
    private static final Path EXAMPLE = Checkout.path("examples/two-configurations");
    private static final Path TODAY = EXAMPLE.resolve("stock");

    @Test
    void clientsThatLearnToDrainAreSafeAndTheWayBackMakesThemEligible(Cluster cluster) {
        Trial trial = Trial.of(JobFile.read(EXAMPLE.resolve("status.nomad.hcl")));
        assertThatThrownBy(() -> trial.rehearse(cluster, Change.ofFiles(TODAY, TODAY)))
                .isInstanceOf(JobFileException.class);

        TrialResult result = trial.rehearse(cluster, Change.ofFiles(TODAY, EXAMPLE.resolve("draining")));

        result.requireSurvived();
        assertThat(result.findings("runbook"))
                .anySatisfy(steps -> assertThat(steps.text()).contains("make nomad-client-0 eligible"));
    }
}
