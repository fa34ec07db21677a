package io.nonet.scenarios.internal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.scenarios.workload.Polling;
import java.io.IOException;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

class SafetyTest {
    private final ConditionFactory wait =
            Polling.await("all writes", Duration.ofMillis(100)).pollInSameThread();

    @Test
    void aWrongAnswerAtTheLimitIsNoTimeOut() {
        AssertionError lost = new AssertionError("a write is missing");

        assertThatThrownBy(Safety.within(wait, () -> {
                    throw lost;
                })::run)
                .isSameAs(lost);
    }

    @Test
    void noAnswerIsATimeOut() {
        assertThatThrownBy(Safety.within(wait.ignoreExceptions(), () -> {
                    throw new IOException("no answer");
                })::run)
                .isInstanceOf(ConditionTimeoutException.class);
    }
}
