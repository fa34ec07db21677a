package io.nonet.cli.internal.host;

import io.nonet.cluster.internal.ShutdownHook;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Cleans up if this process is told to end – by Ctrl-C, SIGTERM or SIGHUP – before its work is done.
 *
 * <p>The clean-up runs on a thread of its own. Meanwhile the working thread continues up to its next {@link #step},
 * {@link #blockIfEnding} or {@link #close}, which never returns: the thread must not create or print anything any more. A second signal
 * changes nothing.
 */
public final class InterruptHandler implements AutoCloseable {
    private final Consumer<InterruptHandler> cleanUp;
    private final ShutdownHook hook = new ShutdownHook("clean up after the interrupt", this::interrupt);
    private final ReentrantLock step = new ReentrantLock();
    private volatile boolean ending;

    /**
     * Starts to handle signals.
     *
     * @param cleanUp called at once, even during a step; call {@link #awaitStep} first to see what that step has created
     */
    public InterruptHandler(Consumer<InterruptHandler> cleanUp) {
        this.cleanUp = cleanUp;
        blockUnless(hook.add());
    }

    /** Cleans up, as after a signal. */
    public void interrupt() {
        ending = true;
        cleanUp.accept(this);
    }

    /** Waits until the current step has ended, and prevents further steps. For the clean-up. */
    public void awaitStep() {
        step.lock();
    }

    /** Does work that the clean-up must not find half done, and returns its result. */
    public <T> T step(Supplier<T> work) {
        blockIfEnding();
        step.lock();
        try {
            // The signal may have come while this thread waited for the lock.
            if (!ending) {
                return work.get();
            }
        } finally {
            step.unlock();
            blockIfEnding();
        }
        throw new IllegalStateException("The process is ending");
    }

    /** Returns at once, or never if the process is ending. */
    public void blockIfEnding() {
        while (ending) {
            LockSupport.park(this);
        }
    }

    public boolean isEnding() {
        return ending;
    }

    /** Stops handling signals, since the work is done. */
    @Override
    public void close() {
        blockUnless(hook.remove());
    }

    /** The JVM refuses to change hooks once the process is ending. */
    private void blockUnless(boolean hookChanged) {
        if (!hookChanged) {
            ending = true;
            blockIfEnding();
        }
    }
}
