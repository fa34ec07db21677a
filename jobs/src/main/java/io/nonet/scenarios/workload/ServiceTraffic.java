package io.nonet.scenarios.workload;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Several clients that send requests to a service, one after the other, until they are stopped. Each request is recorded.
 *
 * <p>Requests are never repeated: each one without a good answer counts as failed. Safe for use by several threads.
 */
public interface ServiceTraffic extends AutoCloseable {
    /**
     * Waits until each instance has got one more request, and all that are under way then have ended. So an instance that has just stopped
     * answering is noticed. Requests without an answer fail after 3 s.
     */
    void awaitAnswers();

    /**
     * Tells of the longest outage if that is longer than a limit, or if the clients were stopped before its end. An outage lasts from a failed
     * request to the last of those that follow it with breaks of less than a second. Unless one is too long already, this first waits until Nomad
     * has finished the changes that it has begun, until each instance has got a request after that, and for the end of an outage that goes on.
     *
     * @throws IllegalStateException if there is none, but the clients were stopped during such a change
     * @throws ConditionTimeoutException if a change does not finish
     */
    Optional<String> outageLongerThan(Duration limit);

    /** The moment of the timeline before which all requests have ended: the start of the oldest one under way, or else now. */
    long answeredUntil();

    /** All requests that have ended. */
    List<Answered> requests();

    /** Requests without a good answer. */
    List<Answered> failures();

    /** The number of good answers to requests that started after this moment of the timeline. */
    long answersSince(long nanos);

    /** The number of answers with this beginning, to requests that started after this moment of the timeline. */
    long answersSince(long nanos, String beginning);

    /** Stops the clients, and waits for their last answers. Safe to repeat. */
    @Override
    void close();

    /** The name of the service that it calls. */
    String service();

    /** Average number of requests a second, from the start of the first to the end of the last; 0 without any. */
    double perSecond();
}
