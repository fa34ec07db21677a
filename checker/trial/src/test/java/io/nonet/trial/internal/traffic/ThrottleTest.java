package io.nonet.trial.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.relay.Relay;
import io.nonet.jobs.internal.running.Sender.Client;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThrottleTest {
    /** The control needs 20 ms; {@code 5x200} stands for five measurements of 200 ms. */
    @ParameterizedTest
    @CsvSource({
        "true,  40,  10x20,         240",
        "true,  40,  1x900,         240",
        "true,  40,  20x200,        120",
        "true,  40,  20x200 20x20,  240",
        "false, 40,  10x20,         80",
        "false, 40,  20x200,        30",
        "false, 160, 20x200,        120",
        "false, 640, 20x200,        240"
    })
    void sendersTakeFewerOf240TurnsOnACrowdedHost(boolean isFullRateNeeded, int pause, String measured, long taken) {
        Throttle throttle = new Throttle();
        throttle.setFullRate(isFullRateNeeded);
        Stream.of(measured.split(" ", -1))
                .map(some -> some.split("x", -1))
                .forEach(some -> IntStream.range(0, Integer.parseInt(some[0]))
                        .forEach(any -> throttle.saw(new Relay.Work(
                                Duration.ofMillis(20), Duration.ofMillis(Long.parseLong(some[1])), Duration.ZERO))));
        Client client = throttle.apply(Requests::withoutInstance, Duration.ofMillis(pause));

        assertThat(IntStream.range(0, 240).filter(any -> client.takesTurn()).count())
                .isEqualTo(taken);
    }
}
