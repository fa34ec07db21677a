package io.nonet.client.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import nonet.internal.okhttp3.Credentials;
import nonet.internal.okhttp3.HttpUrl;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Request;
import nonet.internal.okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Reads a file from a web server outside the cluster, such as a release site. Follows redirects. */
public final class Download {
    private static final String PROXY_LOGIN = "Proxy-Authorization";
    private static final OkHttpClient HTTP = new OkHttpClient.Builder()
            .connectTimeout(Duration.ofSeconds(5))
            .readTimeout(Duration.ofSeconds(30))
            // A redirect from HTTPS to HTTP would let others change a program together with its checksum.
            .followSslRedirects(false)
            .build();

    private Download() {}

    /**
     * Opens a file; the caller closes it.
     *
     * @throws IOException if the server cannot be reached within 5 s, is silent for 30 s, or answers with an error
     */
    public static InputStream open(URI file, Proxies proxies) throws IOException {
        return open(
                file,
                HTTP.newBuilder()
                        .proxySelector(proxies)
                        .proxyAuthenticator((_, refusal) -> withLogin(refusal.request(), proxies))
                        .build());
    }

    /** The request again, with the proxy's login. Null if there is none, or if the proxy has refused it. */
    private static @Nullable Request withLogin(Request request, Proxies proxies) {
        return proxies.of(request.url().uri())
                .map(URI::getUserInfo)
                .filter(_ -> request.header(PROXY_LOGIN) == null)
                .map(login -> "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))
                .map(login -> request.newBuilder().header(PROXY_LOGIN, login).build())
                .orElse(null);
    }

    /** Opens a file by the JVM's proxy settings alone, with one time limit for everything up to its last byte. */
    public static InputStream open(URI file, Duration limit) throws IOException {
        return open(
                file, HTTP.newBuilder().connectTimeout(limit).callTimeout(limit).build());
    }

    /** An address for messages: without its user and password. */
    public static String shown(URI address) {
        return address.toString().replaceFirst("//[^/]*@", "//");
    }

    private static InputStream open(URI file, OkHttpClient http) throws IOException {
        HttpUrl url = HttpUrl.parse(file.toString());
        if (url == null) {
            throw new IOException(shown(file) + " is not a valid address");
        }
        Request.Builder request = new Request.Builder().url(url);
        if (!url.username().isEmpty()) {
            request.header("Authorization", Credentials.basic(url.username(), url.password(), UTF_8));
        }
        Response response = http.newCall(request.build()).execute();
        if (response.code() != 200) {
            response.close();
            throw new IOException(shown(file) + " answered " + response.code());
        }
        return response.body().byteStream();
    }
}
