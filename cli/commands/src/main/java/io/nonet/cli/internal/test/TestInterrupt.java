package io.nonet.cli.internal.test;

import io.nonet.chaos.Chaos;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cluster.EnvironmentUnusableException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Ends tests in good order if this process is told to end. */
public final class TestInterrupt {
    /** The time that an interrupted test has to undo its changes to an existing cluster. */
    private static final long UNDO_SECONDS = 30;
    /** The time that an interrupted test has to stop on a launched cluster. It is removed anyway, so the test only has to stop creating things first. */
    private static final long STOP_SECONDS = 5;

    private TestInterrupt() {}

    /**
     * Runs tests in this thread, and returns their result. Never returns if the process is ending.
     *
     * @param cluster the existing cluster that they run on; empty if they launch new ones
     * @param silence ends their progress on the terminal
     */
    public static <T> T guard(CliContext context, Optional<String> cluster, Runnable silence, Supplier<T> tests) {
        Thread thread = Thread.currentThread();
        CountDownLatch ended = new CountDownLatch(1);
        try (InterruptHandler handler =
                new InterruptHandler(signal -> stop(context, cluster, silence, thread, ended))) {
            try {
                return tests.get();
            } finally {
                ended.countDown();
                handler.blockIfEnding();
            }
        }
    }

    /**
     * Interrupts the running test, which then undoes its changes, and heals an existing cluster. The JUnit extension removes the clusters
     * that it launched, and resets others.
     *
     * <p>This is why tests run in this process. A separate process would get Ctrl-C from the terminal, too, but not a SIGTERM that is sent
     * to this process only, and could outlive it.
     */
    private static void stop(
            CliContext context, Optional<String> cluster, Runnable silence, Thread tests, CountDownLatch ended) {
        Terminal terminal = context.terminal();
        silence.run();
        terminal.say("\nnonet: interrupted; "
                + cluster.map(name -> "resetting cluster " + name + " ...")
                        .orElse("removing the launched clusters ..."));
        tests.interrupt();
        try {
            long seconds = cluster.isPresent() ? UNDO_SECONDS : STOP_SECONDS;
            if (!ended.await(seconds, TimeUnit.SECONDS) && cluster.isPresent()) {
                terminal.say("nonet: the test did not end in time; not waiting for it any longer");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try {
            cluster.ifPresent(name -> Chaos.on(context.attach(name)).healAll());
        } catch (EnvironmentUnusableException e) {
            terminal.say("nonet: " + e.getMessage());
        }
    }
}
