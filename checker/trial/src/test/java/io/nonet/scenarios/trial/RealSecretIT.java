package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.CHANGED_SECRET;
import static io.nonet.scenarios.trial.RealServers.advised;
import static io.nonet.scenarios.trial.RealServers.job;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.VaultNeeds;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A web application that restarts when its secret changes. */
@NonetTest(vault = true)
@Tag("trial")
class RealSecretIT {

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        RealServers.build("python");
    }

    /** No line helps: a process cannot reload its environment, and an old secret may expire. */
    @Test
    void bothInstancesRestartAtOnce(Cluster cluster) {
        JobFile billing = job("vault-app")
                .withNeeds(JobNeeds.NONE.withVault(
                        VaultNeeds.NONE.withSecret("kv/billing", "payment_key", "pay-key-one")));

        TrialResult result = Trial.of(billing).against(CHANGED_SECRET).run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("template-restart")).isNotEmpty();
        assertThat(advised(result)).isEmpty();
    }
}
