package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.consul.KeyValues;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.Safety;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A task gets its settings from Consul keys. It must wait until they exist, and get changes by a signal or a restart. */
@NonetTest
@Scenario(
        name = "templates",
        summary = "A task gets new settings when Consul keys in its templates change.",
        typicalSeconds = 15)
record TemplatesScenario(Cluster cluster, Story story) implements ClusterStory {
    /** Long enough to see a task start that does not wait. */
    private static final Duration STABLE_TIME = Duration.ofSeconds(2);

    private static final String GROUP = "settings";
    private static final String COLOUR = "settings/colour";
    private static final String SIZE = "settings/size";

    @Test
    @DisplayName("a task gets changed Consul keys by a signal or a restart")
    void aTaskFollowsConsulsKeysBySignalAndByRestart() {
        RunningJob job = step(
                "run a job whose Consul keys do not exist yet",
                () -> RunningJob.run(cluster, ShippedJobFiles.read("settings")));
        step(
                "wait until its task is prepared",
                await("Task Setup of " + job.id(), SOON),
                () -> assertThat(Task.of(job, GROUP).events()).contains("Task Setup"));
        KeyValues keys = cluster.consul().kv();
        step("create one of the two keys", () -> keys.put(COLOUR, "red"));
        check(
                "the task waits for the other key",
                Safety.within(
                        await("no start", SOON).during(STABLE_TIME),
                        () -> assertThat(Task.of(job, GROUP).events()).doesNotContain("Started")));
        step("create the other key", () -> keys.put(SIZE, "big"));
        check("the task starts with both values", () -> awaitOutput(job, "started: big and red"));

        step("change the key that triggers a signal", () -> keys.put(COLOUR, "blue"));
        check(
                "the task gets a signal and the new value",
                () -> awaitOutput(job, "started: big and red", "signalled: blue"));
        check(
                "the task was not restarted",
                () -> assertThat(Task.of(job, GROUP).state().restarts()).isZero());

        step("change the key that triggers a restart", () -> keys.put(SIZE, "small"));
        check(
                "the task restarts with the new value",
                () -> awaitOutput(job, "started: big and red", "signalled: blue", "started: small and blue"));
        check(
                "the task restarted once, in the same allocation",
                Safety.within(
                        await("restart on record", SOON),
                        () -> assertThat(Task.of(job, GROUP).state().restarts()).isEqualTo(1)));
    }

    private void awaitOutput(RunningJob job, String... lines) {
        await("output of " + job.id(), SOON)
                .untilAsserted(() -> assertThat(Task.of(job, GROUP).output()).containsExactly(lines));
    }
}
