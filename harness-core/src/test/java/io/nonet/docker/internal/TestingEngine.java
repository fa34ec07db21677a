package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.transport.DockerHttpClient;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.core.DefaultDockerClientConfig;
import nonet.internal.com.github.dockerjava.core.DockerClientImpl;

/** A fake engine that returns prepared answers and records all calls in order. */
final class TestingEngine implements DockerHttpClient {
    private final Map<String, Reply> replies = new LinkedHashMap<>();
    private final List<String> calls = new ArrayList<>();

    private final List<String> bodies = new ArrayList<>();

    private record Reply(int status, String body) {}

    /**
     * Prepares an answer; the first one that matches a call is used.
     *
     * @param call the beginning of the call, such as {@code GET /networks}
     */
    TestingEngine answers(String call, int status, String body) {
        replies.put(call, new Reply(status, body));
        return this;
    }

    DockerClient client() {
        return DockerClientImpl.getInstance(
                DefaultDockerClientConfig.createDefaultConfigBuilder().build(), this);
    }

    /** The calls so far, without their queries. */
    synchronized List<String> calls() {
        return List.copyOf(calls);
    }

    /** The calls so far that changed something, without their queries. */
    synchronized List<String> changes() {
        return calls.stream().filter(call -> !call.startsWith("GET ")).toList();
    }

    /** What the calls so far have sent, as JSON. */
    synchronized List<String> bodies() {
        return List.copyOf(bodies);
    }

    @Override
    public Response execute(Request request) {
        String call = request.method() + " " + request.path().split("\\?", 2)[0];
        synchronized (this) {
            calls.add(call);
            Optional.ofNullable(request.bodyBytes()).ifPresent(body -> bodies.add(new String(body, UTF_8)));
        }
        Reply reply = replies.entrySet().stream()
                .filter(known -> call.startsWith(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow(() -> new AssertionError("No answer to " + call));
        return new Answer(reply);
    }

    @Override
    public void close() {}

    private record Answer(Reply reply) implements Response {
        @Override
        public int getStatusCode() {
            return reply.status();
        }

        @Override
        public Map<String, List<String>> getHeaders() {
            return Map.of("Content-Type", List.of("application/json"));
        }

        @Override
        public InputStream getBody() {
            return new ByteArrayInputStream(reply.body().getBytes(UTF_8));
        }

        @Override
        public void close() {}
    }
}
