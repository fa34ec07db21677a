package io.nonet.cluster.internal;

import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs calls to many nodes in parallel. */
public final class Parallel {
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "nonet-ask");
        thread.setDaemon(true);
        return thread;
    });

    private Parallel() {}

    /**
     * Returns the results in the order of the items. If a call fails, throws its exception after all calls have ended. An interrupt during
     * the calls is passed on to them. An earlier one is not: such a thread is cleaning up.
     */
    public static <T, R> List<R> map(List<T> items, Function<T, R> call) {
        boolean wasInterrupted = Thread.currentThread().isInterrupted();
        Callers callers = new Callers();
        List<CompletableFuture<R>> calls = items.stream()
                .map(item -> CompletableFuture.supplyAsync(() -> callers.run(() -> call.apply(item)), THREADS))
                .toList();
        CompletableFuture<Void> all = CompletableFuture.allOf(calls.toArray(new CompletableFuture<?>[0]));
        if (!wasInterrupted) {
            callers.await(all);
        }
        try {
            all.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException known) {
                throw known;
            }
            throw e;
        }
        return calls.stream().map(CompletableFuture::join).toList();
    }

    /** Begins some work beside the caller's own. The result waits for its end, and returns its value or throws its exception. */
    public static <T> Supplier<T> begin(Supplier<T> work) {
        CompletableFuture<T> call = CompletableFuture.supplyAsync(work, THREADS);
        return () -> {
            try {
                return call.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException known ? known : e;
            }
        };
    }

    /** Like {@link #map}, but returns the results by item, in the order of the items. */
    public static <T, R> Map<T, R> byItem(List<T> items, Function<T, R> call) {
        Iterator<R> results = map(items, call).iterator();
        Map<T, R> byItem = new LinkedHashMap<>();
        items.forEach(item -> byItem.put(item, results.next()));
        return byItem;
    }

    /** Does something with each item in parallel and returns when all calls have ended. If one fails, throws its exception. */
    public static <T> void forEach(List<T> items, Consumer<T> call) {
        map(items, item -> {
            call.accept(item);
            return true;
        });
    }

    /** Like {@link #forEach(List, Consumer)}, but starts the calls in the order of the items, at most {@code most} at a time. */
    public static <T> void forEach(int most, List<T> items, Consumer<T> call) {
        AtomicInteger next = new AtomicInteger();
        run(Collections.nCopies(Math.min(most, items.size()), () -> {
            for (int i = next.getAndIncrement(); i < items.size(); i = next.getAndIncrement()) {
                call.accept(items.get(i));
            }
        }));
    }

    /** Runs all tasks in parallel and returns when all have ended. If one fails, throws its exception. */
    public static void run(List<Runnable> tasks) {
        forEach(tasks, Runnable::run);
    }

    /** Like {@link #run}, but the first failure interrupts the other tasks, so that it is told without a wait for their work. */
    public static void runUntilFailure(List<Runnable> tasks) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<Boolean> ends = new ExecutorCompletionService<>(threads);
            try {
                List<Future<Boolean>> started =
                        tasks.stream().map(task -> ends.submit(task, true)).toList();
                for (int ended = 0; ended < started.size(); ended++) {
                    ends.take().get();
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException known ? known : new CompletionException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CompletionException(e);
            } finally {
                threads.shutdownNow();
            }
        }
    }

    /** The threads of some calls, for as long as they work on them. */
    private static final class Callers {
        private final Set<Thread> working = new HashSet<>();
        private boolean isInterrupted;

        <R> R run(Supplier<R> call) {
            synchronized (this) {
                working.add(Thread.currentThread());
                if (isInterrupted) {
                    Thread.currentThread().interrupt();
                }
            }
            try {
                return call.get();
            } finally {
                synchronized (this) {
                    working.remove(Thread.currentThread());
                }
            }
        }

        /** Returns when all have ended, or have been interrupted like this thread. */
        void await(CompletableFuture<Void> all) {
            try {
                all.get();
            } catch (ExecutionException expected) {
                // The caller gets it from the future.
            } catch (InterruptedException e) {
                synchronized (this) {
                    isInterrupted = true;
                    working.forEach(Thread::interrupt);
                }
                Thread.currentThread().interrupt();
            }
        }
    }
}
