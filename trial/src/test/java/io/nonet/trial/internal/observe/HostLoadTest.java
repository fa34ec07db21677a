package io.nonet.trial.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.relay.Relay;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostLoadTest {
    @ParameterizedTest
    @CsvSource({"20 20 20 20 20, false", "60 80 90 70 60 80, false", "20 20 600 20 20 20, false", "400 400, false", "20 20 20 400 400 400, true"})
    void aHostIsTooBusyIfTheControlIsSlowForAWhile(String millis, boolean isTooBusy) {
        HostLoad load = new HostLoad();

        List<String> found = Stream.of(millis.split(" ", -1))
                .map(taken -> new Relay.Work(Duration.ofMillis(20), Duration.ofMillis(Long.parseLong(taken))))
                .flatMap(work -> load.add(work).stream())
                .toList();

        assertThat(!found.isEmpty()).isEqualTo(isTooBusy);
    }
}
