package io.nonet.chaos.link.internal;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.link.Effect;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class EffectTest {
    static Stream<Arguments> invalid() {
        return Stream.of(
                invalid(() -> new Effect.Latency(Duration.ZERO, Duration.ZERO), "at least 20 ms"),
                invalid(
                        () -> new Effect.Latency(Duration.ofMillis(25), Duration.ofMillis(26)),
                        "to the latency, 25 ms"),
                invalid(() -> new Effect.Bandwidth(0), "from 1 to 1000"),
                invalid(() -> new Effect.Bandwidth(1001), "from 1 to 1000"),
                invalid(() -> new Effect.Slice(0, Duration.ofMillis(1)), "from 1 to 6000 bytes"),
                invalid(() -> new Effect.Slice(6001, Duration.ofMillis(1)), "from 1 to 6000 bytes"),
                invalid(() -> new Effect.Slice(6000, Duration.ofMillis(5)), "a pause from 5556 to 100000 µs"),
                invalid(() -> new Effect.Slice(1, Duration.ofMillis(101)), "101000 µs"),
                invalid(() -> new Effect.LimitData(-1), "from 0 to 50000"),
                invalid(() -> new Effect.SlowClose(Duration.ZERO), "at least 20 ms"),
                invalid(
                        () -> new Effect.Latency(Duration.ofMillis(3500), Duration.ofMillis(501)),
                        "at most 4000 ms including jitter, because agents close connections"),
                invalid(() -> new Effect.SlowClose(Duration.ofSeconds(61)), "at most 60 s"),
                invalid(() -> new Effect.Loss(101), "from 1 to 100"));
    }

    private static Arguments invalid(ThrowingCallable making, String reason) {
        return Arguments.of(making, reason);
    }

    @ParameterizedTest
    @MethodSource("invalid")
    void refusesEffectsThatCannotBeMeasured(ThrowingCallable making, String reason) {
        assertThatThrownBy(making).isInstanceOf(TopologyException.class).hasMessageContaining(reason);
    }

    @Test
    void acceptsTheShortestMeasurablePause() {
        assertThatCode(() -> new Effect.Slice(6000, Duration.ofMillis(6))).doesNotThrowAnyException();
    }
}
