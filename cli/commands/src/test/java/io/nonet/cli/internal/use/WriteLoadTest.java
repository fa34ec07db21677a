package io.nonet.cli.internal.use;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.internal.use.WriteLoad.Counts;
import io.nonet.cluster.MachineException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class WriteLoadTest {
    private static final Duration LENGTH = Duration.ofSeconds(10);

    private final AtomicLong millis = new AtomicLong();

    @Test
    void writesAtTheRateAndNoMore() {
        List<Long> times = new ArrayList<>();

        LoadResult result = run(2.5, number -> times.add(millis.get()));

        assertThat(times).hasSize(25).startsWith(0L, 400L, 800L);
        assertThat(result.reached()).isEqualTo(2.5);
        assertThat(result.shortfall()).isEmpty();
        assertThat(result.counts().longestGap()).isZero();
    }

    @Test
    void aSlowStoreLowersTheRateThatIsReported() {
        LoadResult result = run(100, number -> millis.addAndGet(50));

        assertThat(result.reached()).isBetween(19.0, 20.0);
        assertThat(result.counts().acknowledged() + result.counts().notSent()).isEqualTo(1000);
        assertThat(result.shortfall()).isPresent();
    }

    @Test
    void anOutageShowsAsFailureAndGapAndIsNotMadeUpFor() {
        LoadResult result = run(100, number -> {
            if (number == 200) {
                millis.addAndGet(4000);
                throw new MachineException("consul-0", "is gone");
            }
        });

        Counts counts = result.counts();
        assertThat(counts.failures()).isOne();
        assertThat(counts.notSent()).isBetween(295L, 300L);
        assertThat(counts.longestGap()).isBetween(Duration.ofMillis(3990), Duration.ofMillis(4010));
        assertThat(result.json().path("reachedRate").asDouble()).isBetween(69.0, 71.0);
    }

    @Test
    void latenciesAreThoseOfTheAcknowledgedWrites() {
        Counts counts = run(10, number -> millis.addAndGet(number + 1)).counts();

        assertThat(List.of(0.5, 0.99, 1.0))
                .map(share -> counts.millis(share).orElseThrow())
                .containsExactly(50.0, 99.0, 100.0);
    }

    @Test
    void withoutAnAcknowledgementTheWholeTimeIsAGap() {
        LoadResult result = run(10, number -> {
            throw new MachineException("consul-0", "is gone");
        });

        assertThat(result.counts().longestGap()).isGreaterThan(Duration.ofSeconds(9));
        assertThat(result.json().at("/latencyMillis/median").isNull()).isTrue();
        assertThat(result.lines()).noneMatch(line -> line.contains("latency"));
    }

    @ParameterizedTest
    @CsvSource({"100, 100", "1b, 1", "16KB, 16384", "4k, 4096", "1.5MiB, 1572864"})
    void readsSizes(String text, int bytes) {
        assertThat(new LoadCommand.Size().convert(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "65MB", "999999999MB", "1GB", "big"})
    void refusesOtherSizes(String text) {
        assertThatThrownBy(() -> new LoadCommand.Size().convert(text)).isInstanceOf(TypeConversionException.class);
    }

    /** With one write under way at a time. */
    private LoadResult run(double rate, LongConsumer write) {
        Queue<Runnable> waiting = new ArrayDeque<>();
        WriteLoad load = new WriteLoad(rate, LENGTH, write, () -> millis.get() * 1_000_000, waiting::add);
        while (millis.get() < 2 * LENGTH.toMillis()) {
            load.startDueWrites();
            if (waiting.isEmpty()) {
                millis.incrementAndGet();
            } else {
                waiting.remove().run();
            }
        }
        return new LoadResult(rate, LENGTH, load.counts());
    }
}
