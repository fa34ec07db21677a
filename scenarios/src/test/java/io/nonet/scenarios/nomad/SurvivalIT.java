package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.nomad.Deployment;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Step;
import io.nonet.scenarios.SmallTopology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A job is disturbed only after its deployment has ended, unless that waits for an operator. */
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

    @TempDir
    private Path folder;

    @Test
    void waitsForTheEndOfTheDeployment(Cluster cluster, Story story, Random random) throws IOException {
        tryJob("min_healthy_time = \"15s\"", new SurvivalScenario(cluster, story, random));

        assertThat(deployments(cluster)).containsExactly("successful");
        assertThat(deploymentWarnings(cluster)).isEmpty();
    }

    @Test
    void warnsOfADeploymentThatWaitsForAnOperator(Cluster cluster, Story story, Random random) throws IOException {
        tryJob("health_check = \"manual\"\nmin_healthy_time = \"1s\"", new SurvivalScenario(cluster, story, random));

        assertThat(deployments(cluster)).containsExactly("running");
        assertThat(deploymentWarnings(cluster)).hasSize(1);
    }

    private void tryJob(String update, SurvivalScenario scenario) throws IOException {
        Path file = Files.writeString(folder.resolve("shop.nomad"), JOB.formatted(update));
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("nonet.job", file.toString());
        System.setProperty("nonet.job.against", "killed-task");
        try {
            // Its service has no port, so nothing can be asked.
            assertThatThrownBy(scenario::survivesEachDisturbance).isInstanceOf(AssertionError.class);
            assertThat(scenario.cluster().timeline().snapshot().values(JobTried.class))
                    .flatMap(JobTried::findings)
                    .extracting(JobTried.Finding::id)
                    .contains(JobTried.Finding.NOT_CHECKED);
        } finally {
            System.setProperties(before);
        }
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
