package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.CHANGED_KEY;
import static io.nonet.scenarios.trial.Disturbance.KILLED_TASK;
import static io.nonet.scenarios.trial.Disturbance.LOST_CONSUL;
import static io.nonet.scenarios.trial.Disturbance.LOST_NOMAD_LEADER;
import static io.nonet.scenarios.trial.TestingShop.job;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.Polling;
import io.nonet.trial.internal.round.RoundJson;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A trial does all that it was asked for, or says what it has not done, and then does not pass. */
@Tag("trial")
class TrialScopeIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @Test
    void aNamedDisturbanceThatIsSkippedForbidsAYes(Cluster cluster) {
        TrialResult result = Trial.of(job("web", 2).file())
                .against(KILLED_TASK, LOST_NOMAD_LEADER, CHANGED_KEY)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.disturbances())
                .extracting(JobTried::verdict)
                .containsExactly(Verdict.PASSED, Verdict.INCONCLUSIVE, Verdict.INCONCLUSIVE);
        assertThat(result.findings("skipped")).hasSize(2);
        assertThat(cluster.timeline().snapshot().values(Observation.RoundRecorded.class))
                .as("the run keeps the round")
                .singleElement()
                .satisfies(round -> assertThat(RoundJudge.verdicts(RoundJson.read(round)))
                        .usingRecursiveComparison()
                        .ignoringFieldsMatchingRegexes(".*conditions", ".*notChecked", ".*leftOut")
                        .isEqualTo(result.disturbances().subList(0, 1)));
        assertThat(result.disturbances().get(0).details().orElseThrow().notChecked())
                .as("the trial adds what the file calls for to what the round has not checked")
                .satisfiesExactly(
                        first -> assertThat(first).contains("--check"),
                        second -> assertThat(second).contains("--against hung-task"),
                        third -> assertThat(third).contains("--against disconnected-clients"));
    }

    @Test
    void aBatchJobThatIsLeftOutForbidsAYes(Cluster cluster) {
        TrialResult result = Trial.of(job("web", 2).file(), ShippedJobFiles.read("batch"))
                .against(KILLED_TASK)
                .run(cluster);

        assertThat(result.disturbances()).extracting(JobTried::verdict).containsExactly(Verdict.PASSED);
        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.reason()).contains("batch.nomad");
    }

    @ParameterizedTest
    @CsvSource({"`shop/level-0` | key, restart", "key (printf `shop/level-%s` (env `NOMAD_ALLOC_INDEX`)), noop"})
    void aKeyIsChangedHoweverItsTemplateSpellsIt(String action, String changeMode, Cluster cluster) {
        JobFile file = job("web", 2)
                .inGroup(sleeper("reader", "true", """
                template {
                  destination = "local/level"
                  splay       = "0s"
                  change_mode = "%s"
                          data        = "{{ %s }}"
                }""".formatted(changeMode, action)))
                .file();

        TrialResult result = Trial.of(file.withNeeds(
                        JobNeeds.NONE.withConsulKey("shop/level-0", "1").withConsulKey("shop/level-1", "1")))
                .against(CHANGED_KEY)
                .run(cluster);

        result.requireSurvived();
        assertThat(result.findings("changed-value")).isNotEmpty();
        assertThat(result.findings("stale-value")).hasSize(changeMode.equals("noop") ? 1 : 0);
    }

    @Test
    void everyTaskOfAGroupIsKilled(Cluster cluster) {
        TestingShop web = job("web", 2).inGroup("reschedule {\ndelay = \"5s\"\n}");
        List.of("a", "b", "c").forEach(name -> web.inGroup(sleeper(name, "true", "")));
        JobFile file = web.file();
        String last = sleeper("z", "mkdir local/lock", "restart {\nattempts = 4\ndelay = \"1s\"\n}");

        TrialResult result = Trial.of(new JobFile(file.name(), file.hcl().replaceFirst("}\\s*}\\s*$", last + "}\n}\n")))
                .against(KILLED_TASK)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.findings("cannot-restart"))
                .singleElement()
                .matches(cause -> cause.text().contains("task z "));
    }

    @Test
    void aFaultThatEndsBeforeItsTimeShowsNothing(RunningCluster cluster) {
        TrialResult result = Trial.of(job("web", 2).file())
                .against(Disturbance.LOST_CONSUL_AGENT)
                .check(moment -> cluster.topology()
                        .nomadClients()
                        .forEach(client ->
                                cluster.machines().of(client).services().start(Service.CONSUL)))
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.findings("not-shown")).hasSize(1);
    }

    @Test
    void aCleanUpThatFailsLeavesTheVerdictAsItIs(RunningCluster cluster) {
        JobFile file = job("web", 2).file();
        Machine client = cluster.machines().of(cluster.topology().nomadClients().get(0));
        // The short timers cannot be removed while their file is a mount point.
        String timers = "/etc/nomad.d/short-timers.hcl";
        try {
            TrialResult result = Trial.of(file)
                    .against(LOST_CONSUL)
                    .check(moment -> {
                        if (moment.phase() == JobCheck.Phase.AFTER) {
                            client.run(Polling.SOON, "cannot mount", List.of("mount", "--bind", timers, timers));
                        }
                    })
                    .run(cluster);

            result.requireSurvived();
            assertThat(result.disturbances()).hasSize(1);
            assertThat(result.warnings()).anyMatch(warning -> warning.contains("timers"));
        } finally {
            client.exec(Polling.SOON, List.of("sh", "-c", "umount $0; rm -f $0", timers));
            client.services().restart(Service.NOMAD);
            cluster.readiness().check().recover(Polling.READY_AGAIN);
        }
    }

    /** A task that runs a command, and then sleeps. */
    private static String sleeper(String name, String first, String more) {
        return """
                task "%s" {
                  driver = "raw_exec"
                  config {
                    command = "sh"
                    args    = ["-c", "%s && exec sleep 9999"]
                  }
                  %s
                }
                """.formatted(name, first, more);
    }
}
