package io.nonet.chaos.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.topology.TopologyException;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WeightsTest {
    @Test
    void parseAndToStringMatch() {
        Weights weights = Weights.parse("kill=3,partition=5");

        assertThat(weights.all())
                .containsExactly(new Weights.Weight(FaultKind.PARTITION, 5), new Weights.Weight(FaultKind.KILL, 3));
        assertThat(Weights.parse(weights.toString())).isEqualTo(weights);
        assertThat(Weights.parse(Weights.DEFAULT.toString())).isEqualTo(Weights.DEFAULT);
    }

    @Test
    void areSortedByKind() {
        assertThat(Weights.parse("kill=3,partition=5")).hasToString("partition=5,kill=3");
    }

    /** Another kind would change the schedules of all seeds. */
    @Test
    void theDefaultHasTheKindsOfTheFirstRelease() {
        assertThat(drawn(Weights.DEFAULT)).isEqualTo(EnumSet.range(FaultKind.PARTITION, FaultKind.MACHINE_DOWN));
    }

    @Test
    void clockSkewIsUnsupported() {
        assertThatThrownBy(() -> Weights.parse("clock-skew=1"))
                .isInstanceOf(UnsupportedFaultException.class)
                .hasMessageContaining("Clock skew is not supported");
    }

    @Test
    void neverDrawsAKindWithWeightZero() {
        assertThat(drawn(Weights.parse("kill=0,loss=1,pause=1"))).containsExactly(FaultKind.LOSS, FaultKind.PAUSE);
    }

    @Test
    void drawsAHeavierKindMoreOften() {
        SeededRandom draw = new SeededRandom(1);
        Weights weights = Weights.parse("kill=9,loss=1");
        int kills = 0;
        for (int i = 0; i < 1000; i++) {
            kills += weights.draw(draw) == FaultKind.KILL ? 1 : 0;
        }
        assertThat(kills).isBetween(850, 950);
    }

    @Test
    void anUnknownKindListsTheKnownOnes() {
        assertThatThrownBy(() -> Weights.parse("kil=3"))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("partition, latency, loss, kill, stop, pause")
                .hasMessageContaining("found kil");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "kill", "kill=", "kill=-1", "kill=x", "kill=1001", "kill=1,,loss=1", "kill=1,kill=2"})
    void refusesInvalidWeights(String text) {
        assertThatThrownBy(() -> Weights.parse(text)).isInstanceOf(TopologyException.class);
    }

    @Test
    void refusesOnlyZeros() {
        assertThatThrownBy(() -> Weights.parse("kill=0,loss=0"))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("at least one weight above 0");
    }

    private static Set<FaultKind> drawn(Weights weights) {
        SeededRandom draw = new SeededRandom(1);
        Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
        for (int i = 0; i < 1000; i++) {
            kinds.add(weights.draw(draw));
        }
        return kinds;
    }
}
