package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.Disturbance.LOST_CLIENT;
import static io.nonet.scenarios.trial.Disturbance.ROLLING_UPDATE;
import static io.nonet.scenarios.trial.RealServers.failures;
import static io.nonet.scenarios.trial.TestingShop.job;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.trial.JobCheck.Phase;
import io.nonet.scenarios.workload.Polling;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The failures that Nonet reports only after it has waited two minutes for them to pass. */
@Tag("trial")
class LastingHarmIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @Test
    void aReplacementThatStartsTooLateIsNone(Cluster cluster) {
        String secondOnAClientIsSlow = """
                task "prepare" {
                  driver = "raw_exec"
                  lifecycle { hook = "prestart" }
                  config {
                    command = "sh"
                    args    = ["-c", "mkdir /var/tmp/first || exec sleep 140"]
                  }
                }""";

        TrialResult result = Trial.of(
                        job("web", 2).inGroup(secondOnAClientIsSlow).file())
                .against(LOST_CLIENT)
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(failures(result)).as(result.reason()).containsExactly("not-replaced");
    }

    /** Whether a task can escape from its cgroup depends on the host, so the test starts the process that has escaped. */
    @Test
    void aProcessThatOutlivesItsAllocationIsLeftOver(RunningCluster cluster) {
        TrialResult result = Trial.of(job("daemon", 2).file())
                .against(ROLLING_UPDATE)
                .check(moment -> {
                    if (moment.phase() == Phase.BEFORE) {
                        detach(
                                cluster,
                                cluster.nomad().allocations().list().stream()
                                        .filter(one -> one.jobId().equals("daemon"))
                                        .findFirst()
                                        .orElseThrow());
                    }
                })
                .run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(failures(result)).as(result.reason()).containsExactly("left-over");
        assertThat(result.disturbances().get(0).leftOver()).hasSize(1);
    }

    private static void detach(RunningCluster cluster, Allocation allocation) {
        cluster.machines()
                .of(allocation.nodeName())
                .run(
                        Polling.SOON,
                        "cannot start a process",
                        List.of("sh", "-c", "NOMAD_ALLOC_ID=$0 setsid sleep 600 <&- >&- 2>&- &", allocation.id()));
    }
}
