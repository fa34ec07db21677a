package io.nonet.trial.internal.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.trial.internal.round.TestingGroups;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What newer versions of Nomad do to tasks without Vault. */
class VaultOutagesTest {
    @Test
    void aSealTellsWhetherNewInstancesWaitedOrWereKilled() {
        List<Allocation> waiting = after("Task Setup", "Building Task Directory");
        List<Allocation> killed = after("Killing", "Vault: failed to derive vault token: Vault is sealed");

        assertThat(SealedVault.wereKilled(waiting, Set.of())).isFalse();
        assertThat(SealedVault.wereKilled(killed, Set.of())).isTrue();
        assertThat(SealedVault.wereKilled(killed, Set.of("a")))
                .as("it was killed before the seal")
                .isFalse();
    }

    @Test
    void onlyNewerVersionsWatchTemplatesThatTellNobody() {
        TaskBlock task = TestingGroups.group("'Tasks':[{'Name':'main','Templates':[{'ChangeMode':'noop'}]}]")
                .block()
                .tasks()
                .get(0);

        assertThat(LiveTemplate.isWatched(task, "2.0.2")).isFalse();
        assertThat(LiveTemplate.isWatched(task, "2.0.3")).isTrue();
    }

    private static List<Allocation> after(String type, String message) {
        List<TaskState.Event> events = List.of(new TaskState.Event(type, null, message, Map.of()));
        return List.of(TestingJob.allocation(
                "a", "g", "client", "pending", Map.of("main", new TaskState("pending", false, 0, null, null, events))));
    }
}
