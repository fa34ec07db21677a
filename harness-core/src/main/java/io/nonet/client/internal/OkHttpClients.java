package io.nonet.client.internal;

import java.net.Proxy;
import nonet.internal.okhttp3.OkHttpClient;

/** Makes clients of Nonet's own copy of OkHttp, which the build of this module moves to the package {@code nonet.internal}. */
public final class OkHttpClients {
    private OkHttpClients() {}

    /** For a client that connects in the calling thread, and neither repeats a call nor sends it elsewhere. */
    public static OkHttpClient.Builder oneAttempt() {
        return new OkHttpClient.Builder()
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .proxy(Proxy.NO_PROXY)
                .fastFallback(false);
    }
}
