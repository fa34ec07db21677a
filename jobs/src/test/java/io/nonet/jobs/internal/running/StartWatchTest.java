package io.nonet.jobs.internal.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StartWatchTest {
    @Test
    void aFailedLoginToVaultIsTheCauseOfWhatFollows() {
        Event login = new Event("Killing", null, "Vault: failed to derive vault token: no such role", Map.of());
        Event later = new Event("Alloc Unhealthy", null, "Unhealthy because of failed task", Map.of());

        assertThat(TaskCauses.cause(new TaskState("dead", true, 0, null, null, List.of(login, later))))
                .contains(login);
    }
}
