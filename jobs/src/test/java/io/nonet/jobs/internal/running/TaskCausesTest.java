package io.nonet.jobs.internal.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.testing.TestingCluster;
import io.nonet.jobs.testing.TestingJob;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskCausesTest {
    @Test
    void aFailedExitComesWithTheLastOutputWithoutColoursAndSecrets(@TempDir Path folder) {
        try (TestingCluster agents = new TestingCluster(folder)) {
            agents.cluster().timeline().keepSecret(List.of("hunter2-hunter2"));
            agents.answers(
                    "/v1/client/fs/logs/" + TestingJob.FIRST, "\u001b[31mwrong password\u001b[0m hunter2-hunter2\n");

            assertThat(whyFailed(agents, exit(0), exit(3)))
                    .get(STRING)
                    .contains("Exit Code: 3", "wrong password")
                    .doesNotContain("\u001b", "hunter2", "Exit Code: 0");
        }
    }

    @Test
    void neitherACleanExitNorAWaitingTemplateIsAFailure(@TempDir Path folder) {
        try (TestingCluster agents = new TestingCluster(folder)) {
            assertThat(whyFailed(agents, new Event("Template", null, "Missing: kv.block(a)", Map.of()), exit(0)))
                    .isEmpty();
            assertThat(whyFailed(agents, new Event("Task hook failed", null, "no such user", Map.of())))
                    .get(STRING)
                    .contains("no such user");
        }
    }

    @Test
    void aFailedLoginToVaultIsTheCauseOfWhatFollows() {
        Event login = new Event("Killing", null, "Vault: failed to derive vault token: no such role", Map.of());
        Event later = new Event("Alloc Unhealthy", null, "Unhealthy because of failed task", Map.of());

        assertThat(TaskCauses.cause(new TaskState("dead", true, 0, null, null, List.of(login, later))))
                .contains(login);
    }

    private static Event exit(int code) {
        return new Event("Terminated", null, "Exit Code: " + code, Map.of("exit_code", String.valueOf(code)));
    }

    private static Optional<String> whyFailed(TestingCluster agents, Event... events) {
        TaskState task = new TaskState("dead", true, 0, null, null, List.of(events));
        return TaskCauses.whyFailed(
                agents.runs(TestingJob.job("")),
                TestingJob.allocation(TestingJob.FIRST, "web", "failed", Map.of("main", task)));
    }
}
