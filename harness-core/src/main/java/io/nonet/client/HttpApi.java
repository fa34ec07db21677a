package io.nonet.client;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import nonet.internal.okhttp3.Headers;
import nonet.internal.okhttp3.HttpUrl;
import nonet.internal.okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API of one agent. {@link io.nonet.client.consul.ConsulClient} and {@link io.nonet.client.nomad.NomadClient} are built on
 * it, and their method {@code api} returns it for endpoints that they lack.
 *
 * <p>Immutable and safe to use from many threads. Copies made by the {@code with} methods share the connections.
 */
public final class HttpApi {

    private static final Duration DEFAULT_CALL_TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<List<URI>> bases;
    private final OkHttpClient http;
    private final Duration callTimeout;
    private final @Nullable String readFlag;
    private final Map<String, String> query;
    private final AnsweringAgent respondent;
    private final Headers headers;

    private HttpApi(
            Supplier<List<URI>> bases,
            OkHttpClient http,
            Duration callTimeout,
            @Nullable String readFlag,
            Map<String, String> query,
            AnsweringAgent respondent,
            Headers headers) {
        this.bases = bases;
        this.http = http;
        this.callTimeout = callTimeout;
        this.readFlag = readFlag;
        this.query = Map.copyOf(query);
        this.respondent = respondent;
        this.headers = headers;
    }

    /**
     * The API at {@code base}, such as {@code https://127.0.0.1:8501}. Calls time out after 10 s by default.
     *
     * @throws IllegalArgumentException when {@code base} is anything but https, a host and perhaps a port
     */
    public static HttpApi at(URI base, MutualTls tls) {
        root(base);
        return at(() -> base, tls);
    }

    /**
     * The API of an agent whose address may change.
     *
     * @param base returns the current address; called before each call
     */
    public static HttpApi at(Supplier<URI> base, MutualTls tls) {
        return atFirstOf(() -> List.of(base.get()), tls);
    }

    /**
     * The API of the first of several agents that can be reached. A call goes on to the next if its connection fails, unless it is a write
     * that may have arrived, or its time is up.
     *
     * @param bases returns at least one address; called before each call, and after one without an answer, so that it can throw the real cause
     */
    public static HttpApi atFirstOf(Supplier<List<URI>> bases, MutualTls tls) {
        return new HttpApi(
                bases, tls.forOneNode(), DEFAULT_CALL_TIMEOUT, null, Map.of(), AnsweringAgent.UNKNOWN, Headers.of());
    }

    private static HttpUrl root(URI base) {
        HttpUrl root = "https".equals(base.getScheme()) && base.getHost() != null ? HttpUrl.get(base) : null;
        if (root == null || !root.encodedPath().equals("/") || root.query() != null) {
            throw new IllegalArgumentException(
                    "Expected an agent's address like https://127.0.0.1:8501, found " + base);
        }
        return root;
    }

    /**
     * Returns a copy of this API with another timeout per call, from connecting to the last byte of the answer.
     *
     * @throws IllegalArgumentException when it is shorter than a millisecond
     */
    public HttpApi withCallTimeout(Duration timeout) {
        if (timeout.toMillis() < 1) {
            throw new IllegalArgumentException("Expected a call timeout of at least 1 ms, found " + timeout);
        }
        return new HttpApi(bases, http, timeout, readFlag, query, respondent, headers);
    }

    /** Returns a copy of this API with a query flag on all GET calls, such as {@code stale}; null for none. */
    public HttpApi withReadFlag(@Nullable String flag) {
        return new HttpApi(bases, http, callTimeout, flag, query, respondent, headers);
    }

    /** Returns a copy of this API with a query parameter on all calls; replaces an earlier one of the same name. */
    public HttpApi withQuery(String name, String value) {
        Map<String, String> more = new HashMap<>(query);
        more.put(name, value);
        return new HttpApi(bases, http, callTimeout, readFlag, more, respondent, headers);
    }

    /**
     * Returns a copy of this API with a header on all calls; replaces an earlier one of the same name. No message contains its value.
     *
     * @param value empty to send no such header
     * @throws IllegalArgumentException if the value is not one line of ASCII
     */
    public HttpApi withHeader(String name, String value) {
        if (!value.matches("[ -~]*")) {
            throw new IllegalArgumentException("Expected one line of ASCII as the value of " + name);
        }
        Headers.Builder more = headers.newBuilder().removeAll(name);
        return new HttpApi(
                bases,
                http,
                callTimeout,
                readFlag,
                query,
                respondent,
                (value.isEmpty() ? more : more.add(name, value)).build());
    }

    /**
     * Returns a copy of this API with more to say about answers that lack {@linkplain UnexpectedAnswerException#missingFields fields}.
     *
     * @param agent returns the agent's current name and version for the message, such as {@code Nomad 1.6.3}
     * @param listener gets each such exception before it is thrown
     */
    public HttpApi reportingMissingFields(Supplier<String> agent, Consumer<UnexpectedAnswerException> listener) {
        return new HttpApi(bases, http, callTimeout, readFlag, query, new AnsweringAgent(agent, listener), headers);
    }

    /** Scheme, host and port of the agent. */
    public URI base() {
        return withoutPath(bases.get().get(0));
    }

    private static URI withoutPath(URI base) {
        HttpUrl root = root(base);
        return URI.create(root.scheme() + "://" + root.url().getAuthority());
    }

    /**
     * A GET call, such as {@code get("/v1/job/{job}/versions?diffs=true", id)}.
     *
     * @param path may end with a query, as in a URL
     * @param arguments fill the placeholders before the query, percent-encoded
     * @throws IllegalArgumentException if the path does not begin with a slash, or has another number of placeholders
     */
    public ApiRequest get(String path, String... arguments) {
        ApiRequest request = request("GET", path, arguments);
        return readFlag == null ? request : request.flag(readFlag);
    }

    public ApiRequest put(String path, String... arguments) {
        return request("PUT", path, arguments);
    }

    public ApiRequest post(String path, String... arguments) {
        return request("POST", path, arguments);
    }

    public ApiRequest delete(String path, String... arguments) {
        return request("DELETE", path, arguments);
    }

    private ApiRequest request(String method, String path, String... arguments) {
        List<URI> now =
                bases.get().stream().distinct().map(HttpApi::withoutPath).toList();
        HttpUrl.Builder url = root(now.get(0)).newBuilder();
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException("Expected a path such as /v1/status/leader, found " + path);
        }
        String[] pathAndQuery = path.split("\\?", 2);
        append(url, pathAndQuery[0], arguments);
        if (pathAndQuery.length > 1) {
            url.encodedQuery(pathAndQuery[1]);
        }
        ApiRequest request = new ApiRequest(http, now, bases, callTimeout, method, url, respondent, headers);
        query.forEach(request::query);
        return request;
    }

    /**
     * Fills a path such as {@code /v1/job/{job}/plan} with arguments, percent-encoding each of them.
     *
     * <p>{@code {name}} takes one segment: a slash in it is encoded, and it must not be empty. {@code {+name}} keeps
     * slashes and may be empty. The segments {@code .} and {@code ..} are refused, because client and server
     * would resolve them to another path.
     */
    private static void append(HttpUrl.Builder url, String template, String... arguments) {
        int next = 0;
        for (String part : template.substring(1).split("/", -1)) {
            if (!part.startsWith("{")) {
                url.addPathSegment(part);
                continue;
            }
            if (next == arguments.length) {
                throw new IllegalArgumentException(template + " has no argument for " + part);
            }
            boolean severalSegments = part.startsWith("{+");
            String name = part.substring(severalSegments ? 2 : 1, part.length() - 1);
            String value = Objects.requireNonNull(arguments[next++], name);
            if (value.isEmpty() && !severalSegments) {
                throw new IllegalArgumentException("The " + name + " in " + template + " must not be empty");
            }
            List<String> segments = List.of(value.split("/", -1));
            for (String refused : List.of(".", "..")) {
                if (segments.contains(refused)) {
                    throw new IllegalArgumentException(
                            "The " + name + " must not contain the segment " + refused + ": " + value);
                }
            }
            // Not addPathSegments, which treats a backslash as a slash.
            (severalSegments ? segments : List.of(value)).forEach(url::addPathSegment);
        }
        if (next != arguments.length) {
            throw new IllegalArgumentException(template + " takes " + next + " arguments, not " + arguments.length);
        }
    }
}
