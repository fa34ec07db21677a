package io.nonet.pipeline.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.nonet.pipeline.internal.launch.LaunchOrder.Turn;
import io.nonet.scenarios.trial.Disturbance;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(10)
class LaunchOrderTest {
    /** Each takes as many seconds as it has disturbances. */
    private static final List<List<Disturbance>> SHARES = List.of(
            Disturbance.chosen("killed-task,lost-client"),
            Disturbance.chosen("drained-client"),
            Disturbance.chosen("rolling-update,lost-consul-leader,lost-nomad-leader"));

    @ParameterizedTest
    @CsvSource({"1, 3", "2, 3", "4, 2 3", "8, 2 1 3"})
    void theLongestBeginAsFarAsTheProcessorsAllow(int processors, String seconds) {
        assertThat(mayBegin(LaunchOrder.of(SHARES, List::size, processors).turns()))
                .isEqualTo(seconds);
    }

    @Test
    void aLaunchThatFailsPassesItsTurnOn() {
        Map<List<Disturbance>, Turn> turns =
                LaunchOrder.of(SHARES, List::size, 2).turns();

        assertThatIllegalStateException()
                .isThrownBy(() -> turns.get(SHARES.get(2)).take(() -> {
                    throw new IllegalStateException();
                }));

        assertThat(mayBegin(turns)).isEqualTo("2 3");
    }

    private static String mayBegin(Map<List<Disturbance>, Turn> turns) {
        return String.join(
                " ",
                SHARES.stream()
                        .filter(share -> turns.get(share).begins().getCount() == 0)
                        .map(share -> Integer.toString(share.size()))
                        .toList());
    }
}
