package io.nonet.jobs.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.internal.Json;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.health.Overlaps.Life;
import io.nonet.jobs.internal.health.Overlaps.Overlap;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OverlapsTest {
    private static final Instant NOW = Instant.ofEpochSecond(100);

    /** @param events such as {@code Started 3}, with seconds */
    private static List<Life> lives(String id, long version, List<Integer> cuts, boolean runs, String... events) {
        List<TaskState.Event> all = Stream.concat(Stream.of("Received 0"), Stream.of(events))
                .map(event -> event.split(" ", -1))
                .map(words ->
                        new TaskState.Event(words[0], Instant.ofEpochSecond(Long.parseLong(words[1])), "", Map.of()))
                .toList();
        Allocation allocation = Json.convert(
                Json.object().put("ID", id).put("Name", "shop.g[0]").put("JobVersion", version), Allocation.class);
        return Overlaps.lives(
                allocation,
                new TaskState("running", false, 0, Instant.EPOCH, null, all),
                cuts.stream().map(Instant::ofEpochSecond).toList(),
                runs,
                NOW);
    }

    private static List<Overlap> withReplacement(List<Life> first, long version, Set<String> canaries) {
        return Overlaps.among(
                Stream.concat(lives("b", version, List.of(), true, "Started 20").stream(), first.stream())
                        .toList(),
                Allocation::name,
                canaries);
    }

    private static List<Overlap> withReplacement(List<Life> first) {
        return withReplacement(first, 0, Set.of());
    }

    @Test
    void aCopyThatEndsAfterItsReplacementBeganOverlaps() {
        assertThat(withReplacement(lives("a", 0, List.of(), false, "Started 1", "Killing 26", "Terminated 27")))
                .singleElement()
                .returns(Duration.ofSeconds(7), Overlap::length)
                .returns(true, Overlap::isCertain);
        assertThat(withReplacement(lives("a", 0, List.of(), false, "Started 1", "Terminated 19", "Killed 27")))
                .isEmpty();
    }

    @Test
    void aPowerCutEndsACopyBeforeItsClientSaysSo() {
        assertThat(withReplacement(lives("a", 0, List.of(10), false, "Started 1", "Terminated 50")))
                .isEmpty();
        assertThat(withReplacement(lives("a", 0, List.of(10), false, "Started 1", "Started 50", "Terminated 52")))
                .extracting(Overlap::length)
                .containsExactly(Duration.ofSeconds(2));
    }

    @Test
    void aCopyThatHasEndedUnreportedMayHaveOverlapped() {
        assertThat(withReplacement(lives("a", 0, List.of(), false, "Started 1")))
                .extracting(Overlap::isCertain)
                .containsExactly(false);
        assertThat(withReplacement(lives("a", 0, List.of(), true, "Started 1")))
                .extracting(Overlap::isCertain)
                .containsExactly(true);
    }

    @Test
    void aCanaryOverlapsOnlyWithItsOwnVersion() {
        List<Life> first = lives("a", 0, List.of(), true, "Started 1");

        assertThat(withReplacement(first, 1, Set.of("b"))).isEmpty();
        assertThat(withReplacement(first, 1, Set.of())).hasSize(1);
        assertThat(withReplacement(first, 0, Set.of("a"))).hasSize(1);
    }
}
