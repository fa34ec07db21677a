package io.nonet.client.nomad;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ApiUnreachableException;
import io.nonet.client.LineStream;
import io.nonet.client.UnexpectedAnswerException;
import io.nonet.client.internal.Json;
import io.nonet.client.internal.MayBeAbsent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An active subscription to events. When it ends, {@link #end} says why; it does not reconnect. */
public final class EventStream implements AutoCloseable {

    private final LineStream lines;
    private final long fromIndex;
    private final Consumer<Event> listener;
    private final CompletableFuture<EventStreamEnd> end = new CompletableFuture<>();
    private volatile boolean closed;
    private volatile long lastIndex;

    EventStream(LineStream lines, long fromIndex, Consumer<Event> listener) {
        this.lines = lines;
        this.fromIndex = fromIndex;
        this.listener = listener;
    }

    /** The Raft index of the last event that the listener got; 0 before the first. */
    public long lastIndex() {
        return lastIndex;
    }

    /** Completes when the stream has ended, and never exceptionally. */
    public CompletableFuture<EventStreamEnd> end() {
        return end.copy();
    }

    /** Ends the subscription without waiting for a running listener call. Safe to repeat. */
    @Override
    public void close() {
        closed = true;
        lines.cancel();
    }

    /** Passes events to the listener until the stream ends. */
    void read() {
        EventStreamEnd last;
        try (lines) {
            for (Optional<String> line = lines.next(); line.isPresent() && !closed; line = lines.next()) {
                deliver(batch(line.get()));
            }
            last = ended(EventStreamEnd.Reason.SERVER_ENDED, null);
        } catch (ApiUnreachableException failure) {
            last = ended(EventStreamEnd.Reason.CUT_OFF, failure);
        } catch (UnexpectedAnswerException failure) {
            last = ended(EventStreamEnd.Reason.NOT_EVENTS, failure);
        } catch (RuntimeException failure) {
            last = ended(EventStreamEnd.Reason.LISTENER_FAILED, failure);
        }
        end.complete(last);
    }

    private void deliver(Batch batch) {
        for (Event event : batch.events()) {
            // The server sends an older event first if it has none from the requested index on.
            if (!closed && event.index() >= fromIndex) {
                listener.accept(event);
                lastIndex = event.index();
            }
        }
    }

    /** Parses a line; a heartbeat, {@code {}}, is a batch without events. */
    private Batch batch(String line) {
        try {
            JsonNode json = Json.parse(line, JsonNode.class);
            if (json == null || json.isNull() || (json.isObject() && json.isEmpty())) {
                return new Batch(List.of());
            }
            lines.requireFields(json, TypedBatch.class);
            return Json.convert(json, Batch.class);
        } catch (JsonProcessingException | IllegalArgumentException failure) {
            // If the stream fails on the server, Nomad ends it with the error as plain text.
            throw lines.unexpected("events in JSON", line, failure);
        }
    }

    private EventStreamEnd ended(EventStreamEnd.Reason reason, @Nullable RuntimeException cause) {
        return closed
                ? new EventStreamEnd(EventStreamEnd.Reason.CLOSED, lastIndex, null)
                : new EventStreamEnd(reason, lastIndex, cause);
    }

    private record Batch(List<Event> events) {}

    /** A batch with the types that {@link Event} gives its payload later, when the call and the agent are no longer known. */
    private record TypedBatch(List<TypedEvent> events) {}

    private record TypedEvent(
            String topic,
            String type,
            String key,
            long index,
            @MayBeAbsent Payload payload) {}

    private record Payload(
            @MayBeAbsent Allocation allocation,
            @MayBeAbsent Deployment deployment,
            @MayBeAbsent Evaluation evaluation,
            @MayBeAbsent Job job,
            @MayBeAbsent Node node) {}
}
