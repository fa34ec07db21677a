package io.nonet.client.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import nonet.internal.okhttp3.Credentials;
import nonet.internal.okhttp3.HttpUrl;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Request;
import nonet.internal.okhttp3.Response;

/** Reads a file from a web server outside the cluster, such as a release site. Follows redirects, and uses the JVM's proxy settings. */
public final class Download {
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
    public static InputStream open(URI file) throws IOException {
        return open(file, HTTP);
    }

    /** Like {@link #open(URI)}, with one time limit for everything up to the file's last byte. */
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
