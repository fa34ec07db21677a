package io.nonet.client.nomad;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.Json;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * An event from Nomad's event stream.
 *
 * @param topic what it is about, such as {@code Allocation}
 * @param type what happened, such as {@code AllocationUpdated}
 * @param key the id of what it is about
 * @param filterKeys ids of related things
 * @param index the Raft index at which it happened
 * @param payload the new state of the object, under the topic's name
 */
public record Event(String topic, String type, String key, List<String> filterKeys, long index, JsonNode payload) {

    public Event {
        // Events of unknown types may have no payload.
        payload = Objects.requireNonNullElseGet(payload, Json::object);
        filterKeys = List.copyOf(filterKeys);
    }

    public Optional<Allocation> allocation() {
        return part("Allocation", Allocation.class);
    }

    public Optional<Deployment> deployment() {
        return part("Deployment", Deployment.class);
    }

    public Optional<Evaluation> evaluation() {
        return part("Evaluation", Evaluation.class);
    }

    public Optional<Job> job() {
        return part("Job", Job.class);
    }

    public Optional<Node> node() {
        return part("Node", Node.class);
    }

    private <T> Optional<T> part(String name, Class<T> partType) {
        JsonNode part = payload.path(name);
        return part.isObject() ? Optional.of(Json.convert(part, partType)) : Optional.empty();
    }

    /** Leaves out the payload: a job's environment may hold secrets. */
    @Override
    public String toString() {
        return "Event[" + type + " " + key + " at " + index + "]";
    }
}
