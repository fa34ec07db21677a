package io.nonet.cli.internal.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.nonet.support.internal.VisibleText;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the queries of a dashboard again and again. Each has its own thread, so that a slow query does not delay the others. Publishes the
 * result of each query at once, together with the last results of the others.
 */
final class DashboardPoller implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final DashboardState state;
    /** The last results of all queries, in one object. */
    private final ObjectNode fields = JsonNodeFactory.instance.objectNode();

    private final ExecutorService threads = Executors.newCachedThreadPool();

    /**
     * Starts to poll.
     *
     * @param queries the queries by the name of what they read; each returns some of the page's fields
     * @param problems called with a sentence when a query fails, but not again while it fails for the same reason
     */
    DashboardPoller(DashboardState state, Map<String, Supplier<ObjectNode>> queries, Consumer<String> problems) {
        this.state = state;
        queries.forEach((name, query) -> threads.execute(() -> poll(name, query, problems)));
    }

    /** Waits until the poller is closed. */
    void join() throws InterruptedException {
        threads.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private void poll(String name, Supplier<ObjectNode> query, Consumer<String> problems) {
        String last = "";
        while (!threads.isShutdown()) {
            String problem = "";
            try {
                publish(query.get());
            } catch (RuntimeException | Error e) {
                // Continue after any failure: the next attempt may succeed.
                problem = "cannot read the cluster's " + name + ": " + e.getMessage();
                if (!problem.equals(last)) {
                    problems.accept(problem);
                }
            }
            last = problem;
            LockSupport.parkNanos(this, PAUSE.toNanos());
        }
    }

    private void publish(ObjectNode changed) {
        synchronized (fields) {
            escape(changed);
            fields.setAll(changed);
            state.set(fields.toString());
        }
    }

    /** Escapes control characters in all texts of a JSON value. Returns the value, or its replacement if it is a text itself. */
    private static JsonNode escape(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(escape(field.getValue())));
        } else if (json instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, escape(array.get(i)));
            }
        }
        return json.isTextual() ? TextNode.valueOf(VisibleText.ofLines(json.textValue())) : json;
    }

    /** The latest data of a dashboard. Pages can wait for a change. Thread-safe. */
    static final class DashboardState {
        private Snapshot last = new Snapshot(0, "");

        /** Replaces the data, and wakes all who wait for a change. Does nothing if the data is the same. */
        synchronized void set(String json) {
            if (!json.equals(last.json())) {
                last = new Snapshot(last.version() + 1, json);
                notifyAll();
            }
        }

        /** Waits for data that is newer than this version, but no longer than this many seconds. Returns the latest data. */
        synchronized Snapshot awaitNewer(long known, long seconds) throws InterruptedException {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            while (last.version() <= known && System.nanoTime() < end) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
            return last;
        }

        /**
         * The data at one time.
         *
         * @param version counts changes from 1; 0 if there is no data yet
         */
        record Snapshot(long version, String json) {}
    }
}
