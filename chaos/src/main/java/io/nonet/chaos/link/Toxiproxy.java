package io.nonet.chaos.link;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.cluster.Machine;
import io.nonet.cluster.internal.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import nonet.internal.okhttp3.ConnectionPool;
import nonet.internal.okhttp3.MediaType;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Request;
import nonet.internal.okhttp3.RequestBody;
import nonet.internal.okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Client for the control API of one node's Toxiproxy. Changes its proxies to a desired state.
 *
 * <p>Toxiproxy's own Java client has no time limit for calls, but the server can hang when a toxic is removed (Toxiproxy's issues 500 and
 * 558).
 */
record Toxiproxy(Machine machine) {
    /**
     * Toxiproxy answers in milliseconds, or hangs. The limit applies to connecting and to reading, not to the whole call: the first call of
     * a process takes longer, because it sets up the client.
     */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private static final OkHttpClient HTTP = new OkHttpClient.Builder()
            // Keeps a connection to each node, up to 60, because opening one takes longer than a call.
            .connectionPool(new ConnectionPool(60, 1, TimeUnit.MINUTES))
            .build();
    private static final MediaType JSON = requireNonNull(MediaType.parse("application/json"));
    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final TypeReference<Map<String, Proxy>> PROXIES = new TypeReference<>() {};
    private static final int NOT_FOUND = 404;

    /** The current proxies, by name. */
    Map<String, Proxy> proxies() {
        String answer = Patience.call(limit(), limit -> call("GET", "/proxies", null, limit), () -> !machine.isUp());
        try {
            return MAPPER.readValue(answer, PROXIES);
        } catch (JsonProcessingException e) {
            throw failed("the answer to GET /proxies is not a list of proxies in JSON", e);
        }
    }

    /**
     * Changes the proxies that differ from the desired ones.
     *
     * @throws LinkException if a call fails
     */
    void converge(List<Proxy> desired) {
        Map<String, Proxy> found = proxies();
        // A reset would also heal the proxies of tasks.
        boolean canReset = found.keySet().stream().noneMatch(name -> name.startsWith(TaskTraffic.PROXIES))
                && desired.stream()
                        .allMatch(proxy -> proxy.enabled()
                                && proxy.toxics().isEmpty()
                                && proxy.hasRouteOf(found.get(proxy.name())));
        if (canReset) {
            // Enables all proxies, and removes all toxics.
            call("POST", "/reset", Map.of());
        } else {
            desired.forEach(proxy -> converge(proxy, Optional.ofNullable(found.get(proxy.name()))));
        }
    }

    /**
     * Whether all proxies are as desired.
     *
     * @throws LinkException if Toxiproxy does not answer
     */
    boolean isConverged(List<Proxy> desired) {
        return proxies().values().containsAll(desired);
    }

    private void converge(Proxy desired, Optional<Proxy> found) {
        Proxy base = found.filter(desired::hasRouteOf)
                .filter(known -> removeToxics(known, desired))
                .orElseGet(() -> {
                    found.ifPresent(known -> call("DELETE", path(known), null));
                    Proxy bare = new Proxy(
                            desired.name(), desired.listen(), desired.upstream(), desired.enabled(), Set.of());
                    call("POST", "/proxies", bare);
                    return bare;
                });
        for (Toxic toxic : desired.toxics()) {
            if (!base.toxics().contains(toxic)) {
                call("POST", path(desired) + "/toxics", toxic);
            }
        }
        if (base.enabled() != desired.enabled()) {
            // Disabling a proxy also closes its connections.
            call("POST", path(desired), Map.of("enabled", desired.enabled()));
        }
    }

    /** Removes toxics that are not desired. Returns false if this failed: then the whole proxy must be replaced. */
    private boolean removeToxics(Proxy found, Proxy desired) {
        try {
            found.toxics().stream()
                    .filter(toxic -> !desired.toxics().contains(toxic))
                    .forEach(toxic -> call("DELETE", path(found) + "/toxics/" + toxic.name(), null));
            return true;
        } catch (LinkException e) {
            return false;
        }
    }

    static String json(Object body) {
        return MAPPER.valueToTree(body).toString();
    }

    static String path(Proxy proxy) {
        // "consul-0>consul-1:8300"
        return "/proxies/" + proxy.name().replace(">", "%3E");
    }

    private String call(String method, String path, @Nullable Object body) {
        return call(method, path, body, limit());
    }

    private Duration limit() {
        return machine.hostSpeed().stretch(ANSWER);
    }

    private String call(String method, String path, @Nullable Object body, Duration limit) {
        try {
            RequestBody content = body == null ? null : RequestBody.create(MAPPER.writeValueAsBytes(body), JSON);
            Request request = new Request.Builder()
                    .url(machine.toxiproxy().resolve(path).toString())
                    .method(method, content)
                    .build();
            OkHttpClient http =
                    HTTP.newBuilder().connectTimeout(limit).readTimeout(limit).build();
            try (Response response = http.newCall(request).execute()) {
                String answer = response.body().string();
                boolean gone = method.equals("DELETE") && response.code() == NOT_FOUND;
                if (!response.isSuccessful() && !gone) {
                    throw failed(method + " " + path + ": " + response.code() + " " + answer.strip(), null);
                }
                return answer;
            }
        } catch (IOException e) {
            throw failed(method + " " + path + ": " + e, e);
        }
    }

    private LinkException failed(String what, @Nullable Throwable cause) {
        return new LinkException(machine.node().name(), "its Toxiproxy: " + what, cause);
    }

    /** A proxy as the API describes it: one listener, and the address to which it forwards connections. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Proxy(String name, String listen, String upstream, boolean enabled, Set<Toxic> toxics) {
        boolean hasRouteOf(@Nullable Proxy other) {
            return other != null && listen.equals(other.listen) && upstream.equals(other.upstream);
        }
    }

    /**
     * A change to the data in one direction of a proxy's connections.
     *
     * @param stream "upstream" for data that the connecting node sends, "downstream" for data that it receives
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Toxic(String name, String type, String stream, Map<String, Long> attributes) {
        /** The toxic of a fault, as {@link Effect#toxic} returns it: never empty. */
        static Optional<Toxic> of(String fault, String type, String stream, Map<String, Long> attributes) {
            return Optional.of(new Toxic(fault + "-" + type + "-" + stream, type, stream, attributes));
        }
    }
}
