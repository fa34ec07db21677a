package io.nonet.jobs.internal.running;

import io.nonet.observe.Observation.Request;
import io.nonet.observe.Outcome;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Answered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Sends requests to a service in the background until it is closed, keeps their answers, and records them in the run. A subclass decides
 * when the next request begins. Safe for use by several threads.
 */
public abstract class Sender implements AutoCloseable {
    private final String service;
    private final Timeline timeline;
    private final Queue<Answered> requests = new ConcurrentLinkedQueue<>();
    private final List<UnderWay> underWay = new ArrayList<>();

    /** A client of a service, in any protocol. */
    public interface Client {
        /**
         * Sends one request, and waits for its answer or its time limit.
         *
         * @param startNanos now, on the timeline
         */
        Answered request(long startNanos);

        /** What it does, for the run file. */
        default String operation() {
            return "get";
        }

        /** Is asked after each pause whether it sends a request, or pauses once more. */
        default boolean takesTurn() {
            return true;
        }
    }

    /** A request that waits for its answer. The run records it under the name of its sender. */
    protected record UnderWay(String sender, long start) {}

    protected Sender(String service, Timeline timeline) {
        this.service = service;
        this.timeline = timeline;
    }

    /** Notes that a request begins now. {@link #send} must follow. */
    protected final synchronized UnderWay begin(String sender) {
        UnderWay request = new UnderWay(sender, timeline.nanos());
        underWay.add(request);
        return request;
    }

    /** Sends a request that has begun, and waits for its end. */
    protected final void send(UnderWay request, Client client) {
        Answered answer;
        try {
            answer = client.request(request.start());
            requests.add(answer);
        } finally {
            end(request);
        }
        String body = timeline.redaction()
                .apply(answer.body())
                .strip()
                .replace("\\", "\\\\")
                .replace("\"", "\\\"");
        timeline.record(new Request(
                request.sender(),
                client.operation(),
                answer.target(),
                Optional.of(service),
                Optional.of('"' + body + '"'),
                answer.isFailure() ? Outcome.FAIL : Outcome.OK,
                request.start(),
                answer.latency(),
                answer.error()));
    }

    private synchronized void end(UnderWay request) {
        underWay.remove(request);
    }

    /** How many requests of this sender wait for their answer. */
    protected final synchronized long underWay(String sender) {
        return underWay.stream()
                .filter(request -> request.sender().equals(sender))
                .count();
    }

    /** Returns the requests that have ended. */
    public final List<Answered> requests() {
        return List.copyOf(requests);
    }

    /** The moment of the timeline before which all requests have ended. */
    public final synchronized long answeredUntil() {
        return underWay.stream().map(UnderWay::start).reduce(timeline.nanos(), Math::min);
    }

    @Override
    public abstract void close();
}
