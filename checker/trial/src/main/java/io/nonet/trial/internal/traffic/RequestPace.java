package io.nonet.trial.internal.traffic;

import io.nonet.cluster.internal.Parallel;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The time that a slow service takes to respond, and how many requests Nonet keeps in flight to it.
 *
 * @param answer how long one takes
 * @param atOnce how many requests an instance works on side by side. More would only wait, and a stop would cut off what no user sends.
 */
record RequestPace(Duration answer, int atOnce) {
    /** With so many, a stop finds one that has just begun. */
    private static final int MOST = 8;

    /**
     * Measures it at one instance.
     *
     * @param first the answer that has come from there
     * @param travel the time that each request spends on its way to the cluster and back
     * @param ask sends one more request there, with this time limit
     * @return empty if the service is not slow
     */
    static Optional<RequestPace> measure(Answered first, Duration travel, Function<Duration, Answered> ask) {
        if (!isSlow(first, travel)) {
            return Optional.empty();
        }
        // A first request may wake a program up.
        Answered second = ask.apply(first.latency().multipliedBy(MOST));
        if (!isSlow(second, travel)) {
            return Optional.empty();
        }
        Duration answer = second.latency();
        Duration sideBySide = answer.plus(answer.dividedBy(2));
        AtomicInteger atOnce = new AtomicInteger();
        Parallel.forEach(MOST, Collections.nCopies(MOST, answer.multipliedBy(MOST + 2)), limit -> {
            Answered one = ask.apply(limit);
            atOnce.addAndGet(!one.isFailure() && one.latency().compareTo(sideBySide) < 0 ? 1 : 0);
        });
        return Optional.of(new RequestPace(answer, Math.max(1, atOnce.get())));
    }

    private static boolean isSlow(Answered request, Duration travel) {
        return !request.isFailure() && request.latency().minus(travel).compareTo(Requests.SLOW) >= 0;
    }

    /** A limit for a request that leaves room for a busy machine. */
    Duration timeout() {
        return answer.multipliedBy(2).plus(Limits.DEFAULT.requestTimeout());
    }

    /** The time between two requests to one instance. */
    Duration step() {
        return answer.dividedBy(atOnce);
    }
}
