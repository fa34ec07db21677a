package io.nonet.scenarios.assertions;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.jobs.internal.running.TrafficSender;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.ServiceTraffic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class ServiceTrafficAssertTest {
    private final MockWebServer service = new MockWebServer();

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void acceptsGoodAnswers() throws IOException {
        assertThat(after(1, answer(200))).hasNoFailures();
    }

    @Test
    void tellsTheOutageAndTheAnswer() throws IOException {
        ServiceTraffic traffic = after(1, answer(503));

        int requests = traffic.requests().size();
        assertThatThrownBy(() -> assertThat(traffic).hasNoFailures())
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("Service web had an outage of at least")
                .hasMessageContaining(requests + " of " + requests)
                .hasMessageContaining("to 127.0.0.1:" + service.getPort() + ": 503 after ");
    }

    @Test
    void rejectsTooFewGoodAnswers() throws IOException {
        ServiceTraffic traffic = after(3, answer(200));
        int requests = traffic.requests().size();

        assertThat(traffic).hasGoodAnswers(requests);
        assertThatThrownBy(() -> assertThat(traffic).hasGoodAnswers(requests + 1))
                .isInstanceOf(AssertionError.class)
                .hasMessage("Expected at least %d successful requests, but of %d requests only %d succeeded"
                        .formatted(requests + 1, requests, requests));
    }

    @Test
    void doesNotCountFailuresAsGoodAnswers() throws IOException {
        ServiceTraffic traffic = after(1, answer(500));

        assertThatThrownBy(() -> assertThat(traffic).hasGoodAnswers(1))
                .hasMessageEndingWith("requests only 0 succeeded");
    }

    @Test
    void tellsEqualFailuresOnce() throws IOException {
        ServiceTraffic traffic = after(11, answer(500));

        assertThatThrownBy(() -> assertThat(traffic).hasNoFailures()).message().containsOnlyOnce(": 500 after");
    }

    @Test
    void awaitsTheEndOfAnOutageAndMeasuresIt() throws IOException {
        AtomicInteger count = new AtomicInteger();
        // Each of the four clients pauses for 40 ms, so 40 requests take at least 360 ms.
        try (ServiceTraffic traffic =
                traffic(() -> answer(count.incrementAndGet() <= 40 && count.get() % 3 > 0 ? 500 : 200))) {
            assertThatThrownBy(() -> assertThat(traffic).hasNoOutageLongerThan(Duration.ofMillis(300)))
                    .isInstanceOf(AssertionError.class);
            assertThat(traffic).hasNoOutageLongerThan(Duration.ofMinutes(1));
            Assertions.assertThat(count).hasValueGreaterThan(40);
        }
    }

    @Test
    void anOutageWhoseEndWasNotSeenIsTooLong() throws IOException {
        ServiceTraffic traffic = after(1, answer(500));

        assertThatThrownBy(() -> assertThat(traffic).hasNoOutageLongerThan(Duration.ofHours(1)))
                .hasMessageContaining("at least");
    }

    @Test
    void aHangingServiceHasFailed() throws IOException {
        CountDownLatch answered = new CountDownLatch(1);
        try (ServiceTraffic traffic = traffic(() -> held(answered))) {
            await("a request", SOON).until(() -> service.getRequestCount() > 0);
            assertThatThrownBy(() -> assertThat(traffic).hasNoFailures())
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("timeout");
            answered.countDown();
        }
    }

    private static MockResponse held(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return answer(200);
    }

    private static MockResponse answer(int code) {
        return new MockResponse.Builder().code(code).body("open").build();
    }

    private ServiceTraffic traffic(Supplier<MockResponse> answers) throws IOException {
        service.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                return answers.get();
            }
        });
        service.start(InetAddress.getByName("127.0.0.1"), 0);
        URI address = URI.create("http://127.0.0.1:" + service.getPort() + "/");
        return TrafficSender.at(address, "web", new Timeline(Clock.systemUTC(), System::nanoTime));
    }

    /** Traffic that has stopped after at least this many requests, all with the same answer. */
    private ServiceTraffic after(int requests, MockResponse answer) throws IOException {
        ServiceTraffic traffic = traffic(() -> answer);
        try (traffic) {
            await("requests", SOON).until(() -> traffic.requests().size() >= requests);
        }
        return traffic;
    }
}
