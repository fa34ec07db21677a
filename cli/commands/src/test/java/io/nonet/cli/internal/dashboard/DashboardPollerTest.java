package io.nonet.cli.internal.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.dashboard.DashboardPoller.DashboardState;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DashboardPollerTest {
    private static final long SOON_SECONDS = 10;

    private final DashboardState state = new DashboardState();
    private final CountDownLatch never = new CountDownLatch(1);
    private final BlockingQueue<String> problems = new LinkedBlockingQueue<>();

    private DashboardPoller looking;

    @AfterEach
    void letGo() {
        never.countDown();
        looking.close();
    }

    @Test
    void slowQueryDoesNotDelayOthers() throws InterruptedException {
        AtomicInteger looks = new AtomicInteger();
        start(Map.of("nodes", this::hang, "faults", () -> fields("faults", looks.incrementAndGet())));

        DashboardState.Snapshot first = state.awaitNewer(0, SOON_SECONDS);
        assertThat(first.json()).matches("\\{\"faults\":\\d+}");
        assertThat(state.awaitNewer(first.version(), SOON_SECONDS).version()).isGreaterThan(first.version());
    }

    @Test
    void publishesTheLastResultsOfAllQueries() throws InterruptedException {
        start(Map.of("a", () -> fields("a", 1), "b", () -> fields("b", 2)));

        assertThat(state.awaitNewer(1, SOON_SECONDS).json()).contains("\"a\":1", "\"b\":2");
    }

    @Test
    void keepsWaitingWhileTheDataIsKnown() throws InterruptedException {
        Thread reader = Thread.currentThread();
        AtomicInteger looks = new AtomicInteger();
        start(Map.of("nodes", () -> {
            while (reader.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            return fields("nodes", looks.incrementAndGet());
        }));

        assertThat(state.awaitNewer(2, SOON_SECONDS).json()).isEqualTo("{\"nodes\":3}");
    }

    @Test
    void escapesControlCharacters() throws InterruptedException {
        start(Map.of("nodes", () -> {
            ObjectNode fields = fields("count", 1);
            fields.putArray("nodes").addObject().put("name", "a\u202e\u001b").put("up", true);
            return fields;
        }));

        assertThat(state.awaitNewer(0, SOON_SECONDS).json())
                .isEqualTo("{\"count\":1,\"nodes\":[{\"name\":\"a\\\\u202e\\\\u001b\",\"up\":true}]}");
    }

    @Test
    void repeatsAFailedQueryAndReportsEachReasonOnce() throws InterruptedException {
        AtomicInteger looks = new AtomicInteger();
        start(Map.of("nodes", () -> {
            if (looks.incrementAndGet() <= 2) {
                throw new IllegalArgumentException("no engine");
            }
            return fields("nodes", looks.get());
        }));

        assertThat(state.awaitNewer(0, SOON_SECONDS).json()).isEqualTo("{\"nodes\":3}");
        assertThat(problems).containsExactly("cannot read the cluster's nodes: no engine");
    }

    private void start(Map<String, Supplier<ObjectNode>> parts) {
        looking = new DashboardPoller(state, parts, problems::add);
    }

    private ObjectNode hang() {
        try {
            never.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return fields("late", 1);
    }

    private static ObjectNode fields(String name, int value) {
        return JsonNodeFactory.instance.objectNode().put(name, value);
    }
}
