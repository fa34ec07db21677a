package io.nonet.client.nomad;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiRequest;
import io.nonet.client.HttpApi;
import io.nonet.client.internal.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Nomad's allocations. Ids are full UUIDs. */
public final class Allocations {

    private final HttpApi api;

    Allocations(HttpApi api) {
        this.api = api;
    }

    /** All allocations, including ended ones until garbage collection. */
    public List<Allocation> list() {
        return Allocation.stubs(api.get("/v1/allocations"));
    }

    public Optional<Allocation> read(String id) {
        return Allocation.inFull(api.get("/v1/allocation/{allocation}", id)).find(Allocation.class);
    }

    /** The ports that an allocation has on its node, by their labels; empty if there is no such allocation. */
    public Map<String, Integer> ports(String id) {
        Map<String, Integer> ports = new HashMap<>();
        api.get("/v1/allocation/{allocation}", id).find(AllocatedPorts.class).stream()
                .flatMap(AllocatedPorts::all)
                .forEach(port -> ports.put(port.label(), port.value()));
        return Map.copyOf(ports);
    }

    /** Returns an allocation's ports on its node, by the ports that they lead to in its bridge network or its containers. */
    public Map<Integer, Integer> publishedPorts(String id) {
        Map<Integer, Integer> ports = new HashMap<>();
        api.get("/v1/allocation/{allocation}", id).find(AllocatedPorts.class).stream()
                .flatMap(AllocatedPorts::all)
                .forEach(port -> ports.put(port.to() > 0 ? port.to() : port.value(), port.value()));
        return Map.copyOf(ports);
    }

    /** Stops an allocation, which Nomad then reschedules; returns the id of the evaluation. */
    public String stop(String id) {
        return api.post("/v1/allocation/{allocation}/stop", id)
                .send()
                .field("EvalID")
                .asText();
    }

    /** Restarts a task in place; returns when the restart has begun. */
    public void restart(String id, String task) {
        ObjectNode request = Json.object().put("TaskName", task);
        api.post("/v1/client/allocation/{allocation}/restart", id).json(request).send();
    }

    /** Restarts all running tasks in place; returns when the restart has begun. */
    public void restart(String id) {
        restart(id, "");
    }

    /** Sends a signal to a task, such as {@code SIGKILL}. If the task ends, its restart policy applies. */
    public void signal(String id, String task, String signal) {
        ObjectNode request = Json.object().put("Task", task).put("Signal", signal);
        api.post("/v1/client/allocation/{allocation}/signal", id).json(request).send();
    }

    /**
     * The last results of the health checks of an allocation's services with provider {@code nomad}; empty until the client has run
     * one.
     */
    public List<AllocationCheck> checks(String id) {
        return List.copyOf(api.get("/v1/client/allocation/{allocation}/checks", id)
                .send()
                .mapOf(AllocationCheck.class)
                .values());
    }

    /** The log of a task so far, as far as Nomad still keeps it. */
    public String logs(String id, String task, Output output) {
        return textOf(log(id, task, output).query("origin", "start"));
    }

    /** At most this many bytes from the end of that log. */
    public String logTail(String id, String task, Output output, int bytes) {
        return textOf(log(id, task, output).query("origin", "end").query("offset", Integer.toString(bytes)));
    }

    /**
     * An empty log is read twice. Nomad also answers with status 200 and no content if its stream from the client closes early
     * ({@code fsStreamImpl} in {@code command/agent/fs_endpoint.go}).
     */
    private static String textOf(ApiRequest log) {
        String text = log.send().text();
        return text.isEmpty() ? log.send().text() : text;
    }

    private ApiRequest log(String id, String task, Output output) {
        return api.get("/v1/client/fs/logs/{allocation}", id)
                .query("task", task)
                .query("type", output.name().toLowerCase(Locale.ROOT))
                .query("plain", "true");
    }

    /**
     * The content of a file.
     *
     * @param path within the allocation's folder, such as {@code alloc/data/x} or {@code TASK/local/x}
     * @throws io.nonet.client.ApiException if there is no such file, or it is in a task's {@code secrets}
     */
    public byte[] file(String id, String path) {
        // Not fs/cat, which answers with status 200 and its error in place of the content.
        byte[] frames = api.get("/v1/client/fs/stream/{allocation}", id)
                .query("path", path)
                .query("follow", "false")
                .send()
                .bytes();
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try (JsonParser parser = new JsonFactory().createParser(frames)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING && "Data".equals(parser.currentName())) {
                    content.writeBytes(parser.getBinaryValue());
                }
            }
        } catch (IOException quotesTheContent) {
            throw new IllegalStateException("Nomad's answer with " + path + " of allocation " + id + " is broken off");
        }
        return content.toByteArray();
    }

    /** The names in a folder of an allocation, in order; those of folders end with a slash. */
    public List<String> files(String id, String folder) {
        return api.get("/v1/client/fs/ls/{allocation}", id).query("path", folder).send().listOf(Entry.class).stream()
                .map(entry -> entry.name() + (entry.isFolder() ? "/" : ""))
                .sorted()
                .toList();
    }

    private record Entry(String name, @JsonProperty("IsDir") boolean isFolder) {}

    public enum Output {
        STDOUT,
        STDERR
    }
}
