package io.nonet.export.internal;

import static io.nonet.export.internal.TestingRecord.leader;
import static io.nonet.export.internal.TestingRecord.running;
import static java.time.Instant.ofEpochSecond;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.TimedObservation;
import io.nonet.topology.Agent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StateHistoryTest {
    private final StateHistory states = new StateHistory(List.of(
            seen(10, leader("node-0")),
            seen(10, running("bb01", "node-0")),
            seen(20, running("aa01", "node-1")),
            seen(30, leader(null)),
            seen(40, leader("node-1")),
            seen(40, running("bb01", "node-0")),
            seen(50, new AllocationChanged("bb01", "web", "web", "node-0", "stop", "complete", Optional.empty()))));

    private static TimedObservation<?> seen(int second, Observation change) {
        return new TimedObservation<>(ofEpochSecond(second), 0, change);
    }

    @Test
    void aStateHasNothingOfLaterChanges() {
        ClusterState early = states.at(ofEpochSecond(19));

        assertThat(early.leader(Agent.CONSUL)).contains("node-0");
        assertThat(early.allocations("aa")).isEmpty();
        assertThat(early.allocations("bb")).map(AllocationChanged::clientStatus).containsExactly("running");
        assertThat(states.at(ofEpochSecond(9)).allocations("")).isEmpty();
    }

    @Test
    void allocationsKeepTheOrderOfTheirAge() {
        assertThat(states.at(ofEpochSecond(40)).running())
                .map(AllocationChanged::allocation)
                .containsExactly("bb01", "aa01");
        assertThat(states.at(ofEpochSecond(50)).running())
                .map(AllocationChanged::allocation)
                .containsExactly("aa01");
    }

    @Test
    void onlyChangesBetweenTwoTimesCount() {
        assertThat(states.hasBeenBroken(ofEpochSecond(29), ofEpochSecond(31))).isTrue();
        assertThat(states.hasBeenBroken(ofEpochSecond(10), ofEpochSecond(30))).isFalse();
        assertThat(states.hasBeenBroken(ofEpochSecond(30), ofEpochSecond(60))).isFalse();
        assertThat(states.lastChange(ofEpochSecond(10), ofEpochSecond(40))).isEqualTo(ofEpochSecond(30));
        assertThat(states.lastChange(ofEpochSecond(41), ofEpochSecond(50))).isEqualTo(ofEpochSecond(41));
    }
}
