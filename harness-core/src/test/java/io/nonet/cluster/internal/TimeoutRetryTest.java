package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TimeoutRetryTest {
    private static final int REFUSES = -1;
    private static final int NEVER = Integer.MAX_VALUE;

    private final List<Long> limits = new ArrayList<>();

    @Test
    void aQuickServerIsTakenBeforeASlowOneIsWaitedFor() {
        assertThat(first(false, 10, NEVER, 1)).isEqualTo(1);
        assertThat(limits).containsOnly(2L);
    }

    @Test
    void aSlowServerIsWaitedForIfNoneIsQuick() {
        assertThat(first(false, REFUSES, NEVER, 10)).isEqualTo(10);
    }

    @Test
    void aRefusalIsAFactAtOnce() {
        assertThatThrownBy(() -> first(false, REFUSES)).hasCauseInstanceOf(ConnectException.class);
        assertThat(limits).hasSize(1);
    }

    @Test
    void aServerThatHangsUpIsAskedOnceMore() {
        assertThat(attemptsAfter(new IOException("unexpected end of stream", new EOFException())))
                .isEqualTo(2);
        assertThat(attemptsAfter(new SocketException("Connection reset"))).isEqualTo(2);
    }

    @Test
    void theSecondHangUpIsAFact() {
        assertThatThrownBy(() -> attemptsAfter(new EOFException("first"), new EOFException("second")))
                .hasRootCauseMessage("second");
    }

    @Test
    void silenceIsAFactAfterThirtySeconds() {
        assertThatThrownBy(() -> first(false, NEVER)).matches(TimeoutRetry::isTimeout);
        assertThat(limits).containsExactly(2L, 4L, 8L, 16L);
    }

    @Test
    void silenceWithAReasonIsAFactAtOnce() {
        assertThatThrownBy(() -> first(true, 10)).matches(TimeoutRetry::isTimeout);
        assertThat(limits).hasSize(1);
    }

    @Test
    void anInterruptEndsIt() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> first(false, 10)).matches(TimeoutRetry::isTimeout);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    /** Calls a server that answers after these failures. */
    private static int attemptsAfter(IOException... failures) {
        AtomicInteger attempts = new AtomicInteger();
        return TimeoutRetry.call(
                Duration.ofSeconds(2),
                limit -> {
                    int attempt = attempts.incrementAndGet();
                    if (attempt <= failures.length) {
                        throw new UncheckedIOException(failures[attempt - 1]);
                    }
                    return attempt;
                },
                () -> false);
    }

    /** @param servers the seconds that each takes */
    private int first(boolean isExplained, Integer... servers) {
        return TimeoutRetry.firstOf(
                List.of(servers),
                Duration.ofSeconds(2),
                (seconds, limit) -> {
                    limits.add(limit.toSeconds());
                    if (seconds == REFUSES || seconds > limit.toSeconds()) {
                        throw new UncheckedIOException(
                                seconds == REFUSES ? new ConnectException() : new SocketTimeoutException());
                    }
                    return seconds;
                },
                any -> isExplained);
    }
}
