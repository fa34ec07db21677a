package io.nonet.trial.internal.store;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Remembers the credentials that last worked for a job's database, and searches for new ones when its password has changed. Thread-safe. */
final class Logins {
    private final Login first;
    private final Duration pause;
    private final Supplier<List<Login>> ofTask;
    private volatile Login working;
    private CompletableFuture<List<Login>> look = CompletableFuture.completedFuture(List.of());
    private CompletableFuture<?> pauseAfterLook = look;

    interface Attempt<T> {
        T with(Login login) throws Failure;
    }

    /**
     * @param first the records stay in its database
     * @param pause from the end of one look at the task to the next
     */
    Logins(Login first, Duration pause, Supplier<List<Login>> ofTask) {
        this.first = first;
        this.pause = pause;
        this.ofTask = ofTask;
        this.working = first;
    }

    /**
     * Makes an attempt with the login that worked last. If that is refused, tries those that the task has now.
     *
     * @param timeout for the look at the task, which goes on afterwards and serves a later call
     */
    <T> T use(Duration timeout, Attempt<T> attempt) throws Failure {
        Login last = working;
        try {
            return attempt.with(last);
        } catch (Failure e) {
            requireRefusal(e);
        }
        // A server keeps its first password if it keeps its data, whatever its task gets later.
        List<Login> others = Stream.concat(current(timeout).stream(), Stream.of(first))
                .map(login -> login.in(first.database()))
                .filter(login -> !login.equals(last))
                .distinct()
                .toList();
        for (Login login : others) {
            try {
                T result = attempt.with(login);
                working = login;
                return result;
            } catch (Failure e) {
                requireRefusal(e);
            }
        }
        throw Failure.loginRefused();
    }

    private static void requireRefusal(Failure failure) throws Failure {
        if (failure.kind() != Failure.Kind.LOGIN_REFUSED) {
            throw failure;
        }
    }

    private List<Login> current(Duration timeout) {
        try {
            return look().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private synchronized CompletableFuture<List<Login>> look() {
        if (pauseAfterLook.isDone()) {
            look = CompletableFuture.supplyAsync(
                    ofTask, work -> SessionSocket.daemon(work).start());
            pauseAfterLook = look.handleAsync(
                    (logins, error) -> true,
                    CompletableFuture.delayedExecutor(pause.toNanos(), TimeUnit.NANOSECONDS, Runnable::run));
        }
        return look;
    }
}
