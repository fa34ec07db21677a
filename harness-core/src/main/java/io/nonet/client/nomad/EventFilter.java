package io.nonet.client.nomad;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Which events to subscribe to.
 *
 * @param topics such as {@code Job:*} or {@code Node:<id>}; empty for all
 * @param fromIndex the Raft index of the first event; 0 for the oldest that the server still has
 * @param silence the stream counts as broken if nothing arrives for this long; the server sends a heartbeat at least every 30 s
 */
public record EventFilter(List<String> topics, long fromIndex, Duration silence) {

    private static final Duration TWO_HEARTBEATS_MISSED = Duration.ofSeconds(75);

    public EventFilter {
        topics = List.copyOf(topics);
        if (fromIndex < 0 || silence.toMillis() < 1) {
            throw new IllegalArgumentException("Expected an index from 0 and a silence from 1 ms, found index "
                    + fromIndex + " and silence " + silence);
        }
    }

    /** All events that the server still has, and all later ones. */
    public static EventFilter all() {
        return new EventFilter(List.of(), 0, TWO_HEARTBEATS_MISSED);
    }

    /** Adds a topic; only topics that were added are received. */
    public EventFilter topic(Topic topic) {
        return topic(topic, "*");
    }

    /** Adds a topic, limited to events with this key: the id of a job, node, and so on. */
    public EventFilter topic(Topic topic, String key) {
        List<String> more = new ArrayList<>(topics);
        more.add(topic.label() + ":" + key);
        return new EventFilter(more, fromIndex, silence);
    }

    /** Returns a copy of this filter, beginning with this Raft index. */
    public EventFilter from(long index) {
        return new EventFilter(topics, index, silence);
    }

    /** Returns a copy of this filter with another limit for silence. */
    public EventFilter silence(Duration limit) {
        return new EventFilter(topics, fromIndex, limit);
    }

    public enum Topic {
        /** Jobs registered, changed and stopped. */
        JOB,
        /** Evaluations made and finished. */
        EVALUATION,
        /** Allocations made and changed. */
        ALLOCATION,
        /** Deployments begun and changed. */
        DEPLOYMENT,
        /** Nodes registered, up, down, draining. */
        NODE,
        /** Services of Nomad's own registry. */
        SERVICE;

        String label() {
            return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
        }
    }
}
