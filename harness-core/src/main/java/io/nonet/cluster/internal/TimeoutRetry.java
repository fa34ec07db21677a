package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Retries a call that has timed out, since a time-out on a busy host does not prove that an agent is down. A response or a refused
 * connection is final at once. After a time-out the call is repeated with twice the limit, until the limits add up to 30 s. So the call
 * must be safe to repeat.
 *
 * <p>Silence is believed at once only if the caller knows its reason, such as a fault that has frozen the agent.
 */
public final class TimeoutRetry {
    /** Consul and Nomad themselves give up a node that is silent for so long. */
    public static final Duration LIMIT = Duration.ofSeconds(30);

    private TimeoutRetry() {}

    /**
     * Asks until the result is a fact, or the time is up. Asks at least twice before that, however long the first limit is.
     *
     * @param question gets its time limit
     * @param isOpen whether a result rests on a missed limit that nothing explains
     * @return the last result
     */
    public static <T> T until(Duration first, Function<Duration, T> question, Predicate<T> isOpen) {
        T result = question.apply(first);
        Duration limit = first;
        Duration spent = first;
        while (!Thread.currentThread().isInterrupted() && isOpen.test(result)) {
            limit = limit.multipliedBy(2);
            spent = spent.plus(limit);
            result = question.apply(limit);
            if (spent.compareTo(LIMIT) >= 0) {
                break;
            }
        }
        return result;
    }

    /**
     * Makes a call that fails with an exception. Throws its refusal, or its last time-out.
     *
     * @param isExplained whether its silence has a known reason; only asked after a time-out
     */
    public static <T> T call(Duration first, Function<Duration, T> call, BooleanSupplier isExplained) {
        return firstOf(List.of(call), first, Function::apply, any -> isExplained.getAsBoolean());
    }

    /**
     * The answer of the first server that gives one. Each is asked before a silent one gets more time. If none answers, throws the last
     * failure.
     *
     * @param servers at least one
     */
    public static <S, T> T firstOf(
            List<S> servers, Duration first, BiFunction<S, Duration, T> call, Predicate<S> isExplained) {
        List<S> open = new ArrayList<>(servers);
        List<RuntimeException> failures = new ArrayList<>();
        Function<Duration, Optional<T>> round = limit -> {
            for (S server : List.copyOf(open)) {
                try {
                    return Optional.of(againAfterHangUp(() -> call.apply(server, limit)));
                } catch (EnvironmentUnusableException e) {
                    // No other server would be reached either.
                    throw e;
                } catch (RuntimeException e) {
                    failures.add(e);
                    if (!isTimeout(e)) {
                        open.remove(server);
                    }
                }
            }
            return Optional.empty();
        };
        return until(first, round, answer -> answer.isEmpty() && !open.stream().allMatch(isExplained))
                .orElseThrow(() -> failures.getLast());
    }

    /**
     * An agent closes a connection whose request has not come within 5 s ({@code https_handshake_timeout}), and on a slow host the first
     * call of a process takes longer. Docker closes each connection to a dead agent, so the second hang-up is a fact.
     */
    private static <T> T againAfterHangUp(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            if (isTimeout(e) || causes(e).stream().noneMatch(TimeoutRetry::isHangUp)) {
                throw e;
            }
            return call.get();
        }
    }

    /** The subclasses of {@link SocketException} are for a connection that was never made. */
    private static boolean isHangUp(Throwable cause) {
        return cause instanceof EOFException || cause.getClass() == SocketException.class;
    }

    /** Whether a failure says only that there was no answer in time. */
    public static boolean isTimeout(Throwable failure) {
        return causes(failure).stream()
                .anyMatch(cause -> cause instanceof InterruptedIOException || cause instanceof TimeoutException);
    }

    private static List<Throwable> causes(Throwable failure) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            causes.add(cause);
        }
        return causes;
    }
}
