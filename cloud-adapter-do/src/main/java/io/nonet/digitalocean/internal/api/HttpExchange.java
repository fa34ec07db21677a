package io.nonet.digitalocean.internal.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.digitalocean.internal.api.Exchange.Call;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import java.io.IOException;
import java.time.Duration;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Sends API calls over HTTP. */
public final class HttpExchange implements Exchange {
    /** Twice the time that the slowest calls take, which create resources. */
    public static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

    private static final MediaType JSON = MediaType.get("application/json");

    /** Shared for its threads and connections, and because it takes a while to load the trusted certificate authorities. */
    private static final OkHttpClient SHARED = new OkHttpClient();

    private final ApiAccess access;
    private final OkHttpClient http;

    /**
     * Connects to nothing yet.
     *
     * @param limit the time limit of a call, from its start to the end of the answer
     */
    public HttpExchange(ApiAccess access, Duration limit) {
        this.access = access;
        this.http = SHARED.newBuilder()
                .callTimeout(limit)
                .connectTimeout(limit)
                .readTimeout(limit)
                .writeTimeout(limit)
                // Both would send a call a second time; a redirect could also take it to another server.
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .addNetworkInterceptor(HttpExchange::preventRetry)
                .build();
    }

    /** OkHttp itself repeats a call if the answer is an error such as 503 with {@code Retry-After: 0}, so this removes the header. */
    private static Response preventRetry(Interceptor.Chain chain) throws IOException {
        Response response = chain.proceed(chain.request());
        return "0".equals(response.header("Retry-After"))
                ? response.newBuilder().removeHeader("Retry-After").build()
                : response;
    }

    @Override
    public Reply send(Call call) throws IOException {
        Request request = new Request.Builder()
                .url(access.base() + call.path())
                .header("Authorization", access.authorization())
                .header("Accept", "application/json")
                .header("User-Agent", "nonet")
                .method(
                        call.method(),
                        call.body()
                                .map(json -> RequestBody.create(json.toString().getBytes(UTF_8), JSON))
                                .orElse(null))
                .build();
        try (Response response = http.newCall(request).execute()) {
            String text = response.body().string();
            return new Reply(response.code(), response.headers(), access.withoutToken(text));
        } catch (IOException e) {
            // The other pooled connections are probably broken, too, and no call is repeated here.
            http.connectionPool().evictAll();
            throw e;
        }
    }
}
