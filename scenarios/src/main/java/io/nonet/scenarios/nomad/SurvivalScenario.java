package io.nonet.scenarios.nomad;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Scenario;
import io.nonet.junit.Story;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobSettings;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Runs a {@link Trial} of the user's job, or of a web server.
 *
 * <p>System properties: {@link JobSettings} reads the job. {@code nonet.job.against} lists the disturbances, see {@link
 * Disturbance#chosen}. {@code nonet.job.request} is the clients' request, such as {@code GET /health}, and {@code
 * nonet.job.service} the only service that gets requests.
 */
@NonetTest
@Scenario(
        name = "survival",
        summary = "A sample job survives the disturbances of nonet try, which takes yours.",
        typicalSeconds = 240)
public record SurvivalScenario(Cluster cluster, Story story, Random random) implements ClusterStory {
    @Test
    @DisplayName("what your job survives")
    void survivesEachDisturbance() {
        Trial trial = Trial.of(JobSettings.read().orElseGet(() -> JobFile.shipped("web")))
                .seed(random.nextLong());
        Optional.of(System.getProperty("nonet.job.against", ""))
                .filter(list -> !list.isBlank())
                .map(Disturbance::chosen)
                .ifPresent(trial::against);
        Optional.ofNullable(System.getProperty("nonet.job.service")).ifPresent(trial::service);
        Optional.ofNullable(System.getProperty("nonet.job.request"))
                .ifPresent(request -> trial.request(request.startsWith("/") ? "GET " + request : request));
        trial.run(cluster).requireSurvived();
    }
}
