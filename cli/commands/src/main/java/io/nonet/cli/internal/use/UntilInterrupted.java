package io.nonet.cli.internal.use;

import io.nonet.cli.internal.host.InterruptHandler;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/** Runs a command that Ctrl-C ends in good order: the process waits until the command has cleaned up and returned. */
final class UntilInterrupted {
    private final CountDownLatch signalled = new CountDownLatch(1);

    private UntilInterrupted() {}

    /** Returns the command's exit code; after a signal it never returns. */
    static int run(ToIntFunction<UntilInterrupted> command) {
        UntilInterrupted running = new UntilInterrupted();
        try (InterruptHandler handler = new InterruptHandler(signal -> {
            running.signalled.countDown();
            signal.awaitStep();
        })) {
            return handler.step(() -> command.applyAsInt(running));
        }
    }

    /** Waits this long; returns false, at once, if the command is to end. */
    boolean goesOnAfter(Duration pause) {
        try {
            return !signalled.await(pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
