package io.nonet.client;

import io.nonet.client.internal.InterruptWatch;
import io.nonet.client.internal.Json;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import nonet.internal.okhttp3.Call;
import nonet.internal.okhttp3.Headers;
import nonet.internal.okhttp3.HttpUrl;
import nonet.internal.okhttp3.MediaType;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Request;
import nonet.internal.okhttp3.RequestBody;
import nonet.internal.okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Builds one HTTP call; {@link #send} sends it. Not thread-safe. */
public final class ApiRequest {

    private static final MediaType JSON = MediaType.get("application/json");
    private static final MediaType BYTES = MediaType.get("application/octet-stream");

    private final OkHttpClient http;
    private final List<URI> bases;

    /** Is asked again after a call without an answer, and may throw the real cause. */
    private final Supplier<List<URI>> source;

    private final String method;
    private final HttpUrl.Builder url;
    private final AnsweringAgent respondent;
    private final Headers headers;
    private RequiredFields requiredFields = RequiredFields.OF_RECORDS;
    private List<String> requiredHeaders = List.of();
    private Duration limit;
    private Set<Integer> acceptedStatuses = Set.of();
    private int acceptedJsonStatus;
    private @Nullable RequestBody body;

    ApiRequest(
            OkHttpClient http,
            List<URI> bases,
            Supplier<List<URI>> source,
            Duration limit,
            String method,
            HttpUrl.Builder url,
            AnsweringAgent respondent,
            Headers headers) {
        this.headers = headers;
        this.http = http;
        this.bases = bases;
        this.source = source;
        this.limit = limit;
        this.method = method;
        this.url = url;
        this.respondent = respondent;
        this.body = method.equals("PUT") || method.equals("POST") ? RequestBody.create(new byte[0], null) : null;
    }

    /** Adds {@code name=value} to the query. */
    public ApiRequest query(String name, String value) {
        url.addQueryParameter(name, value);
        return this;
    }

    /** Adds {@code name} to the query, without a value. */
    public ApiRequest flag(String name) {
        url.addQueryParameter(name, null);
        return this;
    }

    /** Sends this value as JSON. A string that holds a JSON object or array is sent as it is. */
    public ApiRequest json(Object value) {
        byte[] text = value instanceof String given && given.matches("(?s)\\s*[\\[{].*")
                ? given.getBytes(StandardCharsets.UTF_8)
                : Json.write(value);
        body = RequestBody.create(text, JSON);
        return this;
    }

    /** Sends these bytes as they are. */
    public ApiRequest bytes(byte[] value) {
        body = RequestBody.create(value, BYTES);
        return this;
    }

    /** Extends the timeout of this call, for queries that the agent holds open. */
    public ApiRequest extraTimeout(Duration more) {
        limit = limit.plus(more);
        return this;
    }

    /**
     * Requires fields that the type of the answer does not, in its object or in each of its elements. They may be null.
     *
     * @param fields their paths, such as {@code Config.Version}
     */
    public ApiRequest needing(String... fields) {
        requiredFields = requiredFields.and(null, fields);
        return this;
    }

    /** Like {@link #needing}, but only if the field {@code condition} is true. */
    public ApiRequest needingIf(String condition, String... fields) {
        requiredFields = requiredFields.and(condition, fields);
        return this;
    }

    /** Requires these headers; they are checked together with the fields, when the body is parsed. */
    public ApiRequest needingHeaders(String... names) {
        requiredHeaders = List.of(names);
        return this;
    }

    /** Accepts these statuses in addition to 200 to 299. */
    public ApiRequest accepting(Integer... statuses) {
        acceptedStatuses = Set.of(statuses);
        return this;
    }

    /**
     * Accepts this status if the body is a JSON object. Agents use the same statuses with plain text for other errors, such as
     * too many connections.
     */
    public ApiRequest acceptingJson(int status) {
        acceptedJsonStatus = status;
        return this;
    }

    /**
     * Sends the call and waits for the complete answer.
     *
     * @throws ApiException when the agent answers with another status
     * @throws ApiUnreachableException when no complete answer comes within the call timeout
     */
    public ApiAnswer send() {
        return atFirstReachable(this::send);
    }

    private ApiAnswer send(OkHttpClient.Builder client, Request request) {
        ApiAnswer answer;
        Call call = client.callTimeout(limit).build().newCall(request);
        InterruptWatch watch = new InterruptWatch(call::cancel);
        try (watch;
                Response response = call.execute()) {
            answer = new ApiAnswer(
                    name(request),
                    response.code(),
                    response.headers(),
                    response.body().bytes(),
                    respondent,
                    requiredFields,
                    requiredHeaders);
        } catch (IOException failure) {
            throw unreachable(request, failure);
        }
        int status = answer.status();
        if (status / 100 == 2
                || acceptedStatuses.contains(status)
                || (status == acceptedJsonStatus && answer.text().startsWith("{"))) {
            return answer;
        }
        throw new ApiException(name(request), status, answer.text());
    }

    /** Like {@link #send}, for one value that may not exist; empty if the agent answers with status 404. */
    public <T> Optional<T> find(Class<T> type) {
        ApiAnswer answer = accepting(404).send();
        return answer.status() == 404 ? Optional.empty() : Optional.of(answer.as(type));
    }

    /**
     * Sends the call and returns as soon as the answer begins; its lines are read as they arrive.
     *
     * <p>The call timeout applies only until the answer begins. After that, reading fails if no byte arrives for {@code silence}.
     *
     * @throws ApiException when the agent answers with a status other than 200 to 299
     * @throws ApiUnreachableException when no answer begins within the call timeout
     */
    public LineStream stream(Duration silence) {
        return atFirstReachable((client, request) -> stream(client, request, silence));
    }

    private LineStream stream(OkHttpClient.Builder client, Request request, Duration silence) {
        Call call = client.connectTimeout(limit).readTimeout(silence).build().newCall(request);
        // Not OkHttp's call timeout, which would include the endless body. True once answered or timed out.
        AtomicBoolean decided = new AtomicBoolean();
        CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    if (decided.compareAndSet(false, true)) {
                        call.cancel();
                    }
                });
        InterruptWatch watch = new InterruptWatch(call::cancel);
        try (watch) {
            Response response = call.execute();
            if (!decided.compareAndSet(false, true)) {
                response.close();
                throw new InterruptedIOException("timeout");
            }
            if (!response.isSuccessful()) {
                throw new ApiException(
                        name(request), response.code(), response.body().string());
            }
            return new LineStream(name(request), silence, call, response, respondent);
        } catch (IOException failure) {
            throw unreachable(request, call.isCanceled() ? new InterruptedIOException("timeout") : failure);
        }
    }

    /**
     * Opens a WebSocket, sends one message, and returns the agent's messages once it has closed the socket. Asks only the first agent,
     * since nobody knows what a broken call has done.
     *
     * @throws ApiException when the agent refuses the socket, or closes it with an error
     * @throws ApiUnreachableException when it is not closed within the call timeout, or the messages exceed 32 MiB
     */
    public List<String> webSocket(String message) {
        Request request = request(bases.get(0));
        // The query may be a command with a password.
        Request shown = request.newBuilder()
                .url(request.url().newBuilder().query(null).build())
                .build();
        try {
            return new SocketExchange(name(shown), message).run(http, request, limit);
        } catch (IOException failure) {
            throw unreachable(shown, failure);
        }
    }

    private <T> T atFirstReachable(BiFunction<OkHttpClient.Builder, Request, T> call) {
        for (URI base : bases.subList(0, bases.size() - 1)) {
            AtomicBoolean isConnected = new AtomicBoolean();
            try {
                return call.apply(
                        http.newBuilder().addNetworkInterceptor(chain -> {
                            isConnected.set(true);
                            return chain.proceed(chain.request());
                        }),
                        request(base));
            } catch (ApiUnreachableException e) {
                if (e.getCause() instanceof InterruptedIOException || (isConnected.get() && !method.equals("GET"))) {
                    throw e;
                }
            }
        }
        return call.apply(http.newBuilder(), request(bases.getLast()));
    }

    private Request request(URI base) {
        HttpUrl agent = HttpUrl.get(base.toString());
        return new Request.Builder()
                .url(url.host(agent.host()).port(agent.port()).build())
                .headers(headers)
                // No compression: the bytes cross a loopback or a private network, and a stream must not be buffered.
                .header("Accept-Encoding", "identity")
                .header("User-Agent", "nonet")
                .method(method, body)
                .build();
    }

    private ApiCallName name(Request request) {
        String query = request.url().encodedQuery();
        URI base = URI.create("https://" + request.url().url().getAuthority());
        return new ApiCallName(method, base, request.url().encodedPath() + (query == null ? "" : "?" + query));
    }

    /** Makes the exception for a failed call, and closes the idle connections to this agent: they are probably broken, too. */
    private ApiUnreachableException unreachable(Request request, IOException failure) {
        http.connectionPool().evictAll();
        if (!Thread.currentThread().isInterrupted()) {
            var _ = source.get();
        }
        IOException cause =
                Thread.currentThread().isInterrupted() ? new InterruptedIOException("interrupted") : failure;
        return new ApiUnreachableException(name(request), "got no answer", limit, cause);
    }
}
