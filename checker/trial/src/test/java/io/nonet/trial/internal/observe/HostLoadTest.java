package io.nonet.trial.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.relay.Relay;
import io.nonet.trial.internal.round.Trouble;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostLoadTest {
    @ParameterizedTest
    @CsvSource({
        "20 20 20 20 20, false",
        "150 150 150 150 150 150 150 150 150 150 150 150 150 150 150, false",
        "20 20 900 20 20 20, false",
        "20 3100, true",
        "20 20 600 600 600 600 600, true"
    })
    void aHostIsTooBusyIfTheControlIsSlowForAWhile(String millis, boolean isTooBusy) {
        HostLoad load = HostLoad.ofCluster();

        List<Trouble> found = Stream.of(millis.split(" ", -1))
                .map(taken ->
                        new Relay.Work(Duration.ofMillis(20), Duration.ofMillis(Long.parseLong(taken)), Duration.ZERO))
                .flatMap(work -> load.add(work, 0).stream())
                .toList();

        assertThat(!found.isEmpty()).isEqualTo(isTooBusy);
    }

    @Test
    void oneSlowMeasurementIsTroubleOnlyWhileItLasted() {
        HostLoad load = HostLoad.ofCluster();
        long second = Duration.ofSeconds(1).toNanos();

        List<Trouble> found = LongStream.rangeClosed(10, 30)
                .mapToObj(now -> load.add(
                        new Relay.Work(Duration.ofMillis(20), Duration.ofMillis(now == 15 ? 4000 : 20), Duration.ZERO),
                        now * second))
                .flatMap(Optional::stream)
                .toList();

        assertThat(found).isNotEmpty().allMatch(one -> one.from() == 11 * second && one.to() == 15 * second);
    }

    @ParameterizedTest
    @CsvSource({"900, false", "2100, true"})
    void orIfItsDiskStalls(int millis, boolean isTooBusy) {
        Relay.Work work = new Relay.Work(Duration.ofMillis(20), Duration.ofMillis(20), Duration.ofMillis(millis));

        assertThat(HostLoad.ofCluster().add(work, 0).isPresent()).isEqualTo(isTooBusy);
    }
}
