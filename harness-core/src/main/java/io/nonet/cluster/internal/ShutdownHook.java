package io.nonet.cluster.internal;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A clean-up that runs if this process is told to end, by Ctrl-C, SIGTERM or SIGHUP, before the hook is removed. Thread-safe. */
public final class ShutdownHook {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownHook.class);

    private final Thread thread;

    /** @param what the clean-up in words, such as {@code remove a temporary container} */
    public ShutdownHook(String what, Runnable cleanUp) {
        thread = new Thread(cleanUp, "nonet: " + what);
        thread.setUncaughtExceptionHandler((failed, failure) -> LOG.warn("Cannot {}", what, failure));
    }

    /** Whether this process has been told to end. */
    public static boolean isProcessEnding() {
        return !new ShutdownHook("do nothing", () -> {}).remove();
    }

    /** Registers the clean-up. Returns false if the process is already ending: then it will not run. */
    public boolean add() {
        return unlessEnding(() -> Runtime.getRuntime().addShutdownHook(thread));
    }

    /** Cancels the clean-up; safe to repeat. Returns false if the process is already ending: then it runs anyway. */
    public boolean remove() {
        return unlessEnding(() -> Runtime.getRuntime().removeShutdownHook(thread));
    }

    private static boolean unlessEnding(Runnable change) {
        try {
            change.run();
            return true;
        } catch (IllegalStateException ending) {
            return false;
        }
    }
}
