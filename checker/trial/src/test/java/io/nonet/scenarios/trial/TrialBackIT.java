package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.DRAINED_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.KILLED_TASK;
import static io.nonet.scenarios.trial.Disturbance.LOST_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.TestingShop.job;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.trial.JobCheck.Phase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Whether a job is back, and why not. */
@Tag("trial")
class TrialBackIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    /** The backend returns at its old address with its client, which would hide it. */
    @Test
    void aJobThatKeepsOldAddressesIsNotBack(Cluster cluster) {
        TrialResult result = Trial.of(
                        job("web", 2).lookingUp("api", "noop").file(),
                        job("api", 2).withStaticPort().file())
                .against(LOST_CLIENT)
                .request("web GET /backend")
                .run(cluster);

        assertThat(result.disturbances()).extracting(JobTried::verdict).containsExactly(Verdict.FAILED, Verdict.PASSED);
        assertThat(result.findings("not-back")).hasSize(1);
        assertThat(result.findings("stale-template")).hasSize(1);
        assertThat(result.disturbances().get(0).backAfter()).isEmpty();
    }

    @Test
    void aTemplateThatRestartsAllInstancesIsNamed(Cluster cluster) {
        TrialResult result = Trial.of(
                        job("web", 2).lookingUp("api", "restart").file(),
                        job("api", 2).file())
                .against(DRAINED_CLIENT)
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("template-restart")).hasSize(1);
        assertThat(result.disturbances().get(0).advice())
                .extracting(Advice::stanza)
                .contains("change_mode");
    }

    @Test
    void aDrainWithoutRoomIsStuck(Cluster cluster) {
        String twoOnEach = "constraint {\ndistinct_property = \"${node.unique.name}\"\nvalue = \"2\"\n}";

        TrialResult result = Trial.of(job("web", 4).inGroup(twoOnEach).file())
                .against(DRAINED_CLIENT)
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("stuck-drain"))
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains("distinct_property");
    }

    @Test
    void aJobThatLacksOnlyASpareClientSurvives(Cluster cluster) {
        TrialResult result = Trial.of(job("web", 2).withStaticPort().file())
                .against(DRAINED_CLIENT, LOST_CLIENT)
                .run(cluster);

        result.requireSurvived();
        assertThat(result.findings("no-spare-client"))
                .hasSize(2)
                .allMatch(note -> note.text().contains("8080"));
    }

    @Test
    void aTaskBesideAHealthyServiceMustComeBackToo(Cluster cluster) {
        String startsOnce = """
                reschedule {
                  attempts  = 0
                  unlimited = false
                }
                task "worker" {
                  driver = "raw_exec"
                  config {
                    command = "sh"
                    args    = ["-c", "mkdir local/lock && exec sleep 9999"]
                  }
                  restart {
                    attempts = 1
                    delay    = "8s"
                  }
                }""";

        TrialResult result = Trial.of(job("web", 2).inGroup(startsOnce).file())
                .against(KILLED_TASK)
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("task-ended"))
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains("File exists");
    }

    @Test
    void aServiceThatNobodyProvidesIsNamedAndThereIsNoYes(Cluster cluster) {
        TrialResult result = Trial.of(job("web", 2).lookingUp("api", "noop").file())
                .against(KILLED_TASK)
                .run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.warnings()).anyMatch(warning -> warning.contains("service api"));
    }

    @Test
    void aClusterThatFailsIsNotTheJobsFault(RunningCluster cluster) {
        TrialResult result = Trial.of(job("web", 2).file())
                .against(ROLLING_UPDATE)
                .check(moment -> {
                    if (moment.phase() == Phase.DURING) {
                        cluster.machines()
                                .all()
                                .getFirst()
                                .network()
                                .get()
                                .orElseThrow()
                                .close();
                    }
                })
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.findings("cluster-trouble")).hasSize(1);
    }
}
