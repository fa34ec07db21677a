package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.TestingShop.job;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Finding;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Jobs that luck or silence could let pass. */
@Tag("trial")
class BadMomentsIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @Test
    void aLongSplayDoesNotKeepRestartsApart(Cluster cluster) {
        JobFile file = edited(job("web", 2), "env {", """
                template {
                  destination = "local/level"
                  splay       = "10m"
                  data        = "{{ key `shop/level` }}"
                }
                env {""");

        TrialResult result = Trial.of(file.withNeeds(JobNeeds.NONE.withConsulKey("shop/level", "1")))
                .against(Disturbance.CHANGED_KEY)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("template-restart")).isNotEmpty();
    }

    @Test
    void aDelayThatIsTooShortForAnyCallerFails(Cluster cluster) {
        TrialResult result = Trial.of(edited(job("web", 2), "shutdown_delay = \"2s\"", "shutdown_delay = \"300ms\""))
                .against(Disturbance.ROLLING_UPDATE)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.disturbances().get(0).advice())
                .anyMatch(advice -> advice.stanza().equals("shutdown_delay"));
    }

    @Test
    void errorsShowNoAvailability(Cluster cluster) {
        JobFile file = edited(job("web", 2).withTcpCheck().inService("tags = [\"http\"]"), "$good ? 200 : 503", "404");

        TrialResult result = Trial.of(file).against(Disturbance.KILLED_TASK).run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.otherFindings()).map(Finding::id).containsExactly("unanswered-service");
    }

    private static JobFile edited(TestingShop job, String text, String replacement) {
        JobFile file = job.file();
        assertThat(file.hcl()).containsOnlyOnce(text);
        return new JobFile(file.name(), file.hcl().replace(text, replacement));
    }
}
