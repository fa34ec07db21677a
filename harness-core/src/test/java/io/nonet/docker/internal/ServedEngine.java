package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;

/** A fake engine on a port of 127.0.0.1. A call without a prepared answer gets 404. */
final class ServedEngine implements AutoCloseable {
    private final MockWebServer server = new MockWebServer();
    private final Map<String, Function<String, MockResponse>> answers = new ConcurrentHashMap<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final List<String> logins = new CopyOnWriteArrayList<>();

    /** @param version what it says that it is */
    ServedEngine(String version) throws IOException {
        answers("GET /_ping", 200, "OK");
        answers("GET /version", 200, "{\"Version\": \"" + version + "\", \"Os\": \"linux\", \"Arch\": \"arm64\"}");
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                String call = request.getMethod() + " " + URLDecoder.decode(request.getTarget(), UTF_8);
                calls.add(call);
                Optional.ofNullable(request.getHeaders().get("X-Registry-Auth"))
                        .ifPresent(login ->
                                logins.add(new String(Base64.getUrlDecoder().decode(login), UTF_8)));
                return answers.entrySet().stream()
                        .filter(answer -> call.startsWith(answer.getKey()))
                        .max(Comparator.comparingInt(answer -> answer.getKey().length()))
                        .map(answer -> answer.getValue().apply(call))
                        .orElse(json(404, "{}"));
            }
        });
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    static MockResponse json(int status, String body) {
        return new MockResponse.Builder()
                .code(status)
                .addHeader("Content-Type", "application/json")
                .body(body)
                .build();
    }

    /** @param call the beginning of a call, such as {@code GET /networks}; the longest that fits is used */
    ServedEngine answers(String call, int status, String body) {
        return answers(call, _ -> json(status, body));
    }

    ServedEngine answers(String call, Function<String, MockResponse> answer) {
        answers.put(call, answer);
        return this;
    }

    String address() {
        return "tcp://127.0.0.1:" + server.getPort();
    }

    Engine connect() {
        EngineConnection connection = EngineConnection.parse(address(), null, "a test");
        return new Engine(connection, connection.connect());
    }

    /** The calls so far that changed something, with their queries. */
    List<String> changes() {
        return calls.stream().filter(call -> !call.startsWith("GET ")).toList();
    }

    /** The registry logins that it was sent, as JSON. */
    List<String> logins() {
        return List.copyOf(logins);
    }

    @Override
    public void close() {
        server.close();
    }
}
