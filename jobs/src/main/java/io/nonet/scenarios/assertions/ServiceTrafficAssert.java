package io.nonet.scenarios.assertions;

import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ServiceTraffic;
import java.util.List;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractAssert;

/** Assertions on the answers that clients of a service got. */
public final class ServiceTrafficAssert extends AbstractAssert<ServiceTrafficAssert, ServiceTraffic> {
    private static final int SHOWN = 10;

    ServiceTrafficAssert(ServiceTraffic actual) {
        super(actual, ServiceTrafficAssert.class);
    }

    /**
     * All requests succeeded. Waits until each instance has had its chance to fail, and for the answers to current requests. Fails if there were no requests, since that would prove nothing; to
     * require a certain number, use {@link #hasGoodAnswers}.
     */
    public ServiceTrafficAssert hasNoFailures() {
        isNotNull();
        actual.awaitAnswers();
        List<Answered> requests = actual.requests();
        List<Answered> failures = requests.stream().filter(Answered::isFailure).toList();
        if (requests.isEmpty()) {
            failWithMessage("Expected requests without failures, but there were no requests");
        }
        if (!failures.isEmpty()) {
            String first =
                    failures.stream().limit(SHOWN).map(one -> "  - " + one).collect(Collectors.joining("\n"));
            failWithMessage(
                    "Expected all %d requests to succeed, but %d failed:%n%s%s",
                    requests.size(), failures.size(), first, failures.size() > SHOWN ? "\n  …" : "");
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
