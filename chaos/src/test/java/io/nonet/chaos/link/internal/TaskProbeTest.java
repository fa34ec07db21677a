package io.nonet.chaos.link.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.link.Effect;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskProbeTest {
    @ParameterizedTest
    @CsvSource({
        "drop, open 1 silent 400, true, false",
        "drop, open 1 open 1, false, true",
        "drop, open 1 refused 1, false, false",
        "refuse, open 1 refused 1, true, false",
        "refuse, open 1 silent 400, false, false",
        "latency, closed 2 closed 305, true, false",
        "latency, closed 2 closed 299, false, true",
        "latency, closed 900 closed 910, false, true",
        "latency, closed 2 silent 400, false, false"
    })
    void anEffectIsWhatTheControlLacks(String name, String line, boolean hasEffect, boolean works) {
        Effect effect = Map.of(
                        "drop",
                        new Effect.Drop(),
                        "refuse",
                        new Effect.Refuse(),
                        "latency",
                        new Effect.Latency(Duration.ofMillis(300), Duration.ZERO))
                .get(name);

        assertThat(new TaskProbe(effect, false)
                        .read("n", "host 10.0.0.1:80 " + line)
                        .orElseThrow())
                .returns(hasEffect, TaskProbe.Seen::hasEffect)
                .returns(works, TaskProbe.Seen::works);
    }

    @ParameterizedTest
    @ValueSource(strings = {"silent", "refused"})
    void anInstanceThatIsDownProvesNothing(String control) {
        assertThat(new TaskProbe(new Effect.Drop(), false).read("n", "host 10.0.0.1:80 " + control + " 1 silent 400"))
                .isEmpty();
    }
}
