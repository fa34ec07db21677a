package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A trial of a batch job counts its runs. */
@Tag("trial")
class BatchJobsIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    private static final String RETRIES = "restart { delay = \"1s\" }";

    @Test
    void workThatIsDispatchedIsBegunAgainAfterEachDisturbanceThatAppliesToIt(Cluster cluster) {
        TrialResult result = Trial.of(job("parameterized {}", RETRIES, 10)).run(cluster);

        result.requireSurvived();
        assertThat(result.disturbances())
                .map(JobTried::disturbance)
                .containsExactly("killed-task", "drained-client", "lost-client");
        assertThat(result.disturbances()).allMatch(one -> RealServers.ids(one).contains("begun-again"));
    }

    @Test
    void workWithoutARetryIsLostInACrashAndRepeatedInADrain(Cluster cluster) {
        TrialResult result = Trial.of(job("", "restart { attempts = 0 }\nreschedule { attempts = 0 }", 10))
                .against(Disturbance.KILLED_TASK, Disturbance.DRAINED_CLIENT)
                .run(cluster);

        assertThat(RealServers.failures(result)).as(result.reason()).containsExactly("work-lost", "work-repeated");
    }

    @Test
    void aRunThatWaitsForItsRestartKeepsTheNextLaunchesAway(Cluster cluster) {
        String everyTenSeconds = "periodic {\ncron = \"*/10 * * * * * *\"\nprohibit_overlap = true\n}";
        TrialResult result = Trial.of(job(everyTenSeconds, "", 8))
                .against(Disturbance.KILLED_TASK)
                .run(cluster);

        result.requireSurvived();
        assertThat(result.findings("missed-launch")).hasSize(1);
    }

    @Test
    void workThatEndsAtOnceRunsOnceAndMeetsNoDisturbance(Cluster cluster) {
        TrialResult result = Trial.of(job("parameterized {}", "", 0)).run(cluster);

        assertThat(result.survived()).isFalse();
        assertThat(result.otherFindings()).map(Finding::id).containsExactly("work-too-short");
        assertThat(result.disturbances()).isEmpty();
        assertThat(cluster.nomad().jobs().list("work/")).hasSize(1);
    }

    private static JobFile job(String inJob, String inGroup, int seconds) {
        return new JobFile("work.nomad", """
                job "work" {
                  type = "batch"
                  %s
                  group "work" {
                    %s
                    task "work" {
                      driver = "raw_exec"
                      config {
                        command = "sleep"
                        args    = ["%d"]
                      }
                    }
                  }
                }
                """.formatted(inJob, inGroup, seconds));
    }
}
