package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Deployment;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.Step;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A job is disturbed only after its deployment has ended, unless that waits for an operator. */
@Tag("trial")
class SurvivalIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    /** Takes the content of {@code update}. Its service has no check, so the job counts as healthy after 2 s. */
    private static final String JOB = """
            job "shop" {
              datacenters = ["dc1"]
              update {
                %s
              }
              group "main" {
                count = 2
                restart {
                  delay = "1s"
                }
                service {
                  name = "shop"
                }
                task "main" {
                  driver = "raw_exec"
                  config {
                    command = "sleep"
                    args    = ["100000"]
                  }
                }
              }
            }
            """;

    @Test
    void waitsForTheEndOfTheDeployment(Cluster cluster) {
        tryJob("min_healthy_time = \"15s\"", cluster);

        assertThat(deployments(cluster)).containsExactly("successful");
        assertThat(deploymentWarnings(cluster)).isEmpty();
    }

    @Test
    void warnsOfADeploymentThatWaitsForAnOperator(Cluster cluster) {
        tryJob("health_check = \"manual\"\nmin_healthy_time = \"1s\"", cluster);

        assertThat(deployments(cluster)).containsExactly("running");
        assertThat(deploymentWarnings(cluster)).hasSize(1);
    }

    private static void tryJob(String update, Cluster cluster) {
        TrialResult result = Trial.of(new JobFile("shop.nomad", JOB.formatted(update)))
                .against(Disturbance.KILLED_TASK)
                .run(cluster);

        // Its service has no port, so nothing can be asked.
        assertThat(result.findings(Finding.NOT_CHECKED)).isNotEmpty();
    }

    private static List<String> deployments(Cluster cluster) {
        return cluster.nomad().jobs().history("shop").deployments().stream()
                .map(Deployment::status)
                .toList();
    }

    private static List<Step> deploymentWarnings(Cluster cluster) {
        return cluster.timeline().snapshot().values(Step.class).stream()
                .filter(step -> step.isWarning() && step.description().contains("deployment has not ended"))
                .toList();
    }
}
