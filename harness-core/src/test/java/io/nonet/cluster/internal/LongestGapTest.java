package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LongestGapTest {
    @Test
    void momentsMayComeInAnyOrder() {
        assertThat(LongestGap.among(LongStream.of(30, 10, 12))).isEqualTo(Duration.ofNanos(18));
        assertThat(LongestGap.among(LongStream.of(30))).isZero();
    }

    @Test
    void countsTheTimeBeforeTheFirstMomentAndAddsNothingUp() {
        LongestGap gap = new LongestGap(Duration.ofSeconds(5).toNanos());
        assertThat(gap.longest()).isZero();

        gap.add(Duration.ofSeconds(9).toNanos());
        gap.add(Duration.ofSeconds(11).toNanos());
        gap.add(Duration.ofSeconds(12).toNanos());

        assertThat(gap.longest()).isEqualTo(Duration.ofSeconds(4));
    }
}
