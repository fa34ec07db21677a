package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class PollingTest {
    @Test
    void anInterruptEndsTheWait() {
        Thread waiting = Thread.currentThread();
        try {
            assertThatThrownBy(() -> Polling.await("nothing", Polling.SOON).until(() -> {
                        waiting.interrupt();
                        return false;
                    }))
                    .hasMessage("interrupted while waiting for nothing");
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void anInterruptAlsoEndsALookThatHangs() {
        Thread waiting = Thread.currentThread();
        try {
            assertThatThrownBy(() -> Polling.await("nothing", Polling.SOON).until(() -> {
                        waiting.interrupt();
                        new CountDownLatch(1).await();
                        return true;
                    }))
                    .hasMessage("interrupted while waiting for nothing");
        } finally {
            Thread.interrupted();
        }
    }
}
