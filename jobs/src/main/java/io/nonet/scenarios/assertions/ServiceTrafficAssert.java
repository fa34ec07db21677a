package io.nonet.scenarios.assertions;

import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ServiceTraffic;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.AbstractAssert;

/** Assertions on the answers that clients of a service got. */
public final class ServiceTrafficAssert extends AbstractAssert<ServiceTrafficAssert, ServiceTraffic> {

    ServiceTrafficAssert(ServiceTraffic actual) {
        super(actual, ServiceTrafficAssert.class);
    }

    /**
     * All requests succeeded. It first waits until Nomad has finished an update, a scaling or a drain that is under way, and until each instance
     * has had its chance to fail. Fails if there were no requests, since that would prove nothing; to require a certain number, use {@link
     * #hasGoodAnswers}.
     *
     * @throws IllegalStateException if the traffic was closed during such a change
     */
    public ServiceTrafficAssert hasNoFailures() {
        return hasNoOutageLongerThan(Duration.ZERO);
    }

    /**
     * No outage took longer than this. An outage lasts from a failed request to the last of those that follow it with breaks of less than a
     * second, even if other requests succeed in between. It waits as {@link #hasNoFailures} does, and for the end of an outage that goes on.
     */
    public ServiceTrafficAssert hasNoOutageLongerThan(Duration limit) {
        isNotNull();
        actual.outageLongerThan(limit)
                .ifPresent(outage -> failWithMessage(
                        "%s%nExpected %s.",
                        outage, limit.isZero() ? "no failure" : "no outage of more than " + limit.toMillis() + " ms"));
        if (actual.requests().isEmpty()) {
            failWithMessage("Expected requests without failures, but there were no requests");
        }
        return this;
    }

    /**
     * At least this many requests succeeded, which is enough traffic to notice a failure.
     *
     * @throws IllegalArgumentException if the number is below 1, which would prove nothing
     */
    public ServiceTrafficAssert hasGoodAnswers(int atLeast) {
        isNotNull();
        if (atLeast < 1) {
            throw new IllegalArgumentException("hasGoodAnswers(" + atLeast + ") always holds; expected at least 1");
        }
        if (actual.answersSince(Long.MIN_VALUE) < atLeast) {
            actual.awaitAnswers();
        }
        List<Answered> requests = actual.requests();
        long good = requests.stream().filter(answer -> !answer.isFailure()).count();
        if (good < atLeast) {
            failWithMessage(
                    "Expected at least %d successful requests, but of %d requests only %d succeeded",
                    atLeast, requests.size(), good);
        }
        return this;
    }
}
