package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Advice;
import io.nonet.observe.Location;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@link Trial#fix} runs all its trials on the test's cluster. */
@Tag("trial")
class TrialFixIT {
    /** A single instance that Nomad restarts only after 12 s. */
    private static final String JOB = """
            job "cache" {
              update {
                min_healthy_time = "1s"
              }
              group "cache" {
                network {
                  port "db" {}
                }
                service {
                  name = "cache"
                  port = "db"
                  check {
                    type     = "tcp"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                task "cache" {
                  driver = "raw_exec"
                  restart {
                    delay = "12s"
                  }
                  config {
                    command = "/opt/cache"
                  }
                }
              }
            }
            """;

    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(SmallTopology.WITH_TWO_CLIENTS.toBuilder().offline(true).build())
            .build();

    @Test
    void keepsTheChangeWithWhichTheJobSurvivesAndLeavesNoJob(Cluster cluster) {
        FixResult fix = Trial.of(new JobFile("cache.nomad", JOB).withNeeds(JobNeeds.NONE.withStandIns()))
                .against(Disturbance.KILLED_TASK)
                .maxOutage(Duration.ofSeconds(10))
                .fix(cluster);

        assertThat(fix.before().findings("outage"))
                .map(finding -> finding.location().orElseThrow())
                .containsExactly(new Location("cache.nomad", 9));
        assertThat(fix.kept()).map(Advice::stanza).containsExactly("restart");
        assertThat(fix.files()).map(JobFile::hcl).containsExactly(JOB.replace("12s", "1s"));
        fix.after().requireSurvived();
        assertThat(cluster.nomad().jobs().list()).isEmpty();
    }

    @Test
    void aRefusedFixLeavesAJobOfTheSameNameAlone(Cluster cluster) {
        JobFile file = new JobFile("cache.nomad", JOB).withNeeds(JobNeeds.NONE.withStandIns());
        Trial.of(file).against(List.of()).run(cluster).requireSurvived();

        assertThatThrownBy(() -> Trial.of(file).service("typo").fix(cluster)).isInstanceOf(JobFileException.class);

        assertThat(cluster.nomad().jobs().list()).hasSize(1);
    }
}
