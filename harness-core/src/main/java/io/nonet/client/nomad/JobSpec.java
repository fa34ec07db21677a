package io.nonet.client.nomad;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Consumer;

/**
 * A job specification in Nomad's JSON format. {@link Jobs#parse} creates one from HCL.
 *
 * @param json the job itself, without the wrapper {@code {"Job": …}}; copied when it is passed in and returned
 */
public record JobSpec(ObjectNode json) {

    /** @throws IllegalArgumentException if the job has no {@code ID} */
    public JobSpec {
        if (json.path("ID").asText("").isEmpty()) {
            throw new IllegalArgumentException("Expected a job with an ID, found one with "
                    + String.join(", ", (Iterable<String>) json::fieldNames));
        }
        json = json.deepCopy();
    }

    /** A copy of the JSON, which may be changed. */
    @Override
    public ObjectNode json() {
        return json.deepCopy();
    }

    /** The job's id, unique in its namespace. */
    public String id() {
        return json.path("ID").asText();
    }

    /** The job's namespace; {@link Namespaces#DEFAULT} if the job sets none. */
    public String namespace() {
        String named = json.path("Namespace").asText("");
        return named.isEmpty() ? Namespaces.DEFAULT : named;
    }

    /** {@code service}, {@code batch}, {@code system} or {@code sysbatch}; {@code service} if the job sets none. */
    public String type() {
        return json.path("Type").asText("service");
    }

    public JobSpec with(Consumer<ObjectNode> change) {
        ObjectNode copy = json();
        change.accept(copy);
        return new JobSpec(copy);
    }

    /** A copy of the job with this entry in its {@code meta}. */
    public JobSpec withMeta(String key, String value) {
        return with(job -> job.withObject("/Meta").put(key, value));
    }

    /** A copy of the job with this count in its first group. */
    public JobSpec withCount(int count) {
        return with(job -> job.withObject("/TaskGroups/0").put("Count", count));
    }

    /** Shows only the job's id: its environment may hold secrets. */
    @Override
    public String toString() {
        return "JobSpec[" + id() + "]";
    }
}
