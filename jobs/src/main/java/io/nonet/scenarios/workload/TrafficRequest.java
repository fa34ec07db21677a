package io.nonet.scenarios.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.client.consul.ServiceInstance;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import nonet.internal.okhttp3.Headers;
import nonet.internal.okhttp3.Request;
import nonet.internal.okhttp3.RequestBody;
import org.jspecify.annotations.Nullable;

/**
 * What {@link RunningJob#traffic(TrafficRequest)} sends, and which answers are good. Immutable.
 *
 * <pre>{@code
 * TrafficRequest.of("POST", "/orders", "{}").withHeader("Content-Type", "application/json").expecting(body -> body.contains("paid"))
 * }</pre>
 */
public final class TrafficRequest {
    public static final TrafficRequest GET = of("GET", "/");

    private final String method;
    private final String path;
    private final @Nullable RequestBody body;
    private final Headers headers;
    private final Predicate<String> check;
    private final Optional<String> service;
    private final List<String> tags;

    private TrafficRequest(
            String method,
            String path,
            @Nullable RequestBody body,
            Headers headers,
            Predicate<String> check,
            Optional<String> service,
            List<String> tags) {
        this.service = service;
        this.tags = tags;
        this.method = method;
        this.path = path;
        this.body = body;
        this.headers = headers;
        this.check = check;
        // Throws here, and not in the threads of the clients.
        to("http://localhost/");
    }

    /** A request without a body, such as {@code of("GET", "/health")}. */
    public static TrafficRequest of(String method, String path) {
        return method.matches("POST|PUT|PATCH")
                ? of(method, path, "")
                : new TrafficRequest(method, path, null, Headers.of(), any -> true, Optional.empty(), List.of());
    }

    /**
     * A request with a body, in UTF-8.
     *
     * @throws IllegalArgumentException if the method allows none
     */
    public static TrafficRequest of(String method, String path, String body) {
        return new TrafficRequest(
                method,
                path,
                RequestBody.create(body.getBytes(UTF_8)),
                Headers.of(),
                any -> true,
                Optional.empty(),
                List.of());
    }

    /** A copy with one more header. */
    public TrafficRequest withHeader(String name, String value) {
        return new TrafficRequest(
                method, path, body, headers.newBuilder().add(name, value).build(), check, service, tags);
    }

    /** A copy for which an answer also fails unless its body passes this check. Several threads call the check. */
    public TrafficRequest expecting(Predicate<String> bodyCheck) {
        return new TrafficRequest(method, path, body, headers, check.and(bodyCheck), service, tags);
    }

    /** A copy for this service of the job. A job with several services needs that. */
    public TrafficRequest withService(String name) {
        return new TrafficRequest(method, path, body, headers, check, Optional.of(name), tags);
    }

    /** A copy for only those instances that have this tag in Consul, and all tags of earlier calls. */
    public TrafficRequest withTag(String tag) {
        return new TrafficRequest(
                method,
                path,
                body,
                headers,
                check,
                service,
                Stream.concat(tags.stream(), Stream.of(tag)).toList());
    }

    public List<String> tags() {
        return tags;
    }

    public boolean mayGoTo(ServiceInstance instance) {
        return instance.service().tags().containsAll(tags);
    }

    public String method() {
        return method;
    }

    public String path() {
        return path;
    }

    /** The credentials in its headers, which a server may repeat in an error. */
    public List<String> secrets() {
        return headers.names().stream()
                .filter(name -> name.matches("(?i).*(auth|token|key|secret|cookie).*"))
                .flatMap(name -> headers.values(name).stream())
                .map(value -> value.replaceFirst("(?i)^(basic|bearer) +", ""))
                .toList();
    }

    public Request.Builder to(String url) {
        return new Request.Builder().url(url).headers(headers).method(method, body);
    }

    /** A check that throws, as a parser does for a page of errors, has not passed. */
    public boolean accepts(String answer) {
        try {
            return check.test(answer);
        } catch (RuntimeException | AssertionError e) {
            return false;
        }
    }

    /** The service that {@link #withService} has chosen. */
    public Optional<String> service() {
        return service;
    }
}
