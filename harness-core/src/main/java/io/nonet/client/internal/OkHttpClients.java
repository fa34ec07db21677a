package io.nonet.client.internal;

import java.net.Proxy;
import okhttp3.OkHttpClient;

/** Makes clients that behave alike with OkHttp 4 and 5, since the user's build chooses the version. */
public final class OkHttpClients {
    private OkHttpClients() {}

    /** For a client that connects in the calling thread, and neither repeats a call nor sends it elsewhere. */
    public static OkHttpClient.Builder oneAttempt() {
        OkHttpClient.Builder builder = new OkHttpClient.Builder()
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .proxy(Proxy.NO_PROXY);
        try {
            return builder.fastFallback(false);
        } catch (NoSuchMethodError e) {
            // OkHttp 4 always connects in the calling thread.
            return builder;
        }
    }
}
