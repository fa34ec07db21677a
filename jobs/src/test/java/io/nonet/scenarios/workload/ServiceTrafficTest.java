package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.running.TrafficSender;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServiceTrafficTest {
    @Test
    void takesThePercentileOfTheNearestRank() {
        List<Answered> backwards =
                IntStream.rangeClosed(1, 200).mapToObj(i -> answered(201 - i)).toList();
        assertThat(TrafficSender.latency(backwards, 0.5)).hasMillis(100);
        assertThat(TrafficSender.latency(backwards, 0.99)).hasMillis(198);
        assertThat(TrafficSender.latency(backwards, 1)).hasMillis(200);
    }

    @Test
    void takesTheOnlyRequestForEachPercentile() {
        List<Answered> one = List.of(answered(7));
        assertThat(TrafficSender.latency(one, 0.01)).hasMillis(7);
        assertThat(TrafficSender.latency(one, 1)).hasMillis(7);
    }

    private static Answered answered(int millis) {
        return new Answered("client", 0, Duration.ofMillis(millis), "", Optional.empty());
    }
}
