package io.nonet.trial.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.testing.TestingCluster;
import io.nonet.jobs.testing.TestingJob;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskTest {
    private static final Map<String, TaskState> TASKS = Map.of(
            "before",
            TestingJob.task("dead"),
            "main",
            TestingJob.task("running"),
            "after",
            TestingJob.task("pending"),
            "beside",
            TestingJob.task("running"));

    @TempDir
    private static Path folder;

    @Test
    void exitedGracefullyOnlyIfItWasNotKilled() {
        try (TestingCluster agents = new TestingCluster(folder)) {
            agents.answers("/v1/allocation/a", """
                    {"ID": "a", "Name": "web.web[0]", "NodeName": "c", "TaskStates": {
                     "peaceful": {"Events": [{"Type": "Terminated", "Details": {"exit_code": "1", "signal": "0"}},
                                             {"Type": "Terminated", "Details": {"exit_code": "0", "signal": "0"}}]},
                     "failed": {"Events": [{"Type": "Terminated", "Details": {"exit_code": "1", "signal": "0"}}]},
                     "killed": {"Events": [{"Type": "Terminated", "Details": {"exit_code": "0", "signal": "9"}}]},
                     "running": {"Events": [{"Type": "Started"}]}}}""");

            List<Task> tasks = Task.of(agents.cluster().nomad(), "a");

            assertThat(tasks).hasSize(4);
            assertThat(tasks)
                    .filteredOn(Task::exitedGracefully)
                    .extracting(Task::state)
                    .extracting(TaskState::events)
                    .extracting(List::size)
                    .containsExactly(2);
        }
    }

    @Test
    void picksOnlyRunningTasks() {
        assertThat(new Random(7).ints(100).mapToObj(seed -> picked(List.of(allocation(0)), seed)))
                .containsOnly("main 0", "beside 0");
    }

    @Test
    void picksTheSameTaskForTheSameSeedInAnyOrderOfAllocations() {
        List<Allocation> allocations = new ArrayList<>(List.of(allocation(0), allocation(1), allocation(2)));
        List<String> before = new Random(7)
                .ints(20)
                .mapToObj(seed -> picked(allocations, seed))
                .toList();
        Collections.reverse(allocations);

        assertThat(new Random(7).ints(20).mapToObj(seed -> picked(allocations, seed)))
                .containsExactlyElementsOf(before);
        assertThat(before).contains("main 1", "beside 2");
    }

    @Test
    void saysThatNoTaskRuns() {
        assertThatThrownBy(() -> Task.pickRunning(nomad(), List.of(), new Random(7)))
                .isInstanceOf(AssertionError.class)
                .hasMessage("Expected a running task to kill, but found none in 0 running allocation(s)");
    }

    private static String picked(List<Allocation> allocations, int seed) {
        Task victim = Task.pickRunning(nomad(), allocations, new Random(seed));
        return victim.name() + " " + victim.allocation().nodeName();
    }

    /** A client that gets no calls. */
    private static NomadClient nomad() {
        try (TestingCluster agents = new TestingCluster(folder)) {
            return agents.cluster().nomad();
        }
    }

    private static Allocation allocation(int number) {
        return TestingJob.allocation("id" + number, "web", Integer.toString(number), "running", TASKS);
    }
}
