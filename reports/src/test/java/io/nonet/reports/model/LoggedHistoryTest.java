package io.nonet.reports.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.MembersChanged;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.State;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoggedHistoryTest {
    private static final String MISSES = "nomad.raft: heartbeat timeout reached, starting election";
    private static final String ELECTED =
            "nomad.raft: entering leader state: leader=\"Node at 10.0.0.1:4647 [Leader]\"";

    private final LoggedHistory history = new LoggedHistory(ClusterSystem.NOMAD);

    @BeforeEach
    void elect() {
        log(0, "a", "nomad: serf: EventMemberJoin: a.global 10.0.0.1");
        log(0, "a", "nomad: serf: EventMemberJoin: b.global 10.0.0.2");
        log(0, "a", ELECTED);
    }

    private void log(int second, String node, String text) {
        history.add(second * 1_000_000_000L, node + "/nomad", text);
    }

    private Observations replay() {
        List<TimedObservation<?>> all = new ArrayList<>();
        history.replay(List.of(), 1, (nanos, change) -> all.add(new TimedObservation<>(Instant.EPOCH, nanos, change)));
        return new Observations(all);
    }

    private static List<String> leaders(Observations seen) {
        return seen.values(LeaderChanged.class).stream()
                .map(change -> change.leader().orElse("none"))
                .toList();
    }

    @Test
    void aLeaderThatCrashesIsDownOnceItIsMissed() {
        log(0, "a", "==> Starting Nomad agent...");
        log(90, "a", "nomad.raft: initial configuration: index=1");
        log(60, "b", MISSES);
        log(61, "b", ELECTED);
        Observations seen = replay();
        assertThat(leaders(seen)).containsExactly("a", "none", "b");
        assertThat(seen.values(NodeState.class))
                .extracting(NodeState::state)
                .containsExactlyInAnyOrder(State.DOWN, State.STARTING, State.UP);
    }

    @Test
    void aFollowerThatIsCutOffChangesOnlyTheMembers() {
        log(59, "a", "nomad.raft: failed to contact: server-id=b");
        log(60, "b", MISSES);
        log(70, "a", "nomad: serf: EventMemberFailed: b.global 10.0.0.2");
        log(71, "b", "nomad: serf: EventMemberFailed: a.global 10.0.0.1");
        Observations seen = replay();
        assertThat(leaders(seen)).containsExactly("a");
        assertThat(seen.values(NodeState.class)).isEmpty();
        assertThat(seen.values(MembersChanged.class))
                .extracting(MembersChanged::members)
                .containsExactly(Map.of("a", "alive", "b", "alive"), Map.of("a", "alive", "b", "failed"));
    }

    @Test
    void aServerThatRestartsAloneIsNotTheWholeCluster() {
        log(50, "a", "nomad.raft: entering follower state: follower=a");
        log(60, "a", "nomad.raft: initial configuration: index=1");
        log(61, "a", "nomad: serf: EventMemberJoin: a.global 10.0.0.1");

        assertThat(replay().values(MembersChanged.class))
                .last()
                .extracting(MembersChanged::members)
                .isEqualTo(Map.of("a", "alive", "b", "unknown"));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void linesThatAreCutOffAnywhereGiveChangesInOrder(long seed) {
        Random random = new Random(seed);
        List<String> texts = List.of(
                MISSES,
                ELECTED,
                "serf: EventMemberReap: b.global",
                "nomad.raft: entering candidate state: term=" + "9".repeat(30));
        for (int i = 0; i < 500; i++) {
            String text = texts.get(random.nextInt(texts.size()));
            log(
                    random.nextInt(100),
                    random.nextBoolean() ? "a" : "b",
                    text.substring(0, random.nextInt(text.length() + 1)));
        }
        Observations seen = replay();
        assertThat(seen.all()).extracting(TimedObservation::nanos).isSorted();
        assertThat(leaders(seen)).containsOnly("a", "b", "none");
    }
}
