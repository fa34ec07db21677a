package io.nonet.client.internal;

import java.net.Proxy;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import nonet.internal.okhttp3.ConnectionPool;
import nonet.internal.okhttp3.OkHttpClient;

/** Makes clients of Nonet's own copy of OkHttp, which the build of this module moves to the package {@code nonet.internal}. */
public final class OkHttpClients {
    private static final Set<ConnectionPool> POOLS = Collections.newSetFromMap(new WeakHashMap<>());

    private OkHttpClients() {}

    /** Returns the pool, which {@link #closeIdleConnections} empties from now on. */
    public static synchronized ConnectionPool known(ConnectionPool pool) {
        POOLS.add(pool);
        return pool;
    }

    /** After a power cut, a call on an open connection to that machine would wait for its time limit. */
    public static synchronized void closeIdleConnections() {
        POOLS.forEach(ConnectionPool::evictAll);
    }

    /**
     * For a client that neither repeats a call nor sends it elsewhere. It connects in the calling thread, since a time-out would otherwise hide why
     * the connection has failed.
     */
    public static OkHttpClient.Builder oneAttempt() {
        return new OkHttpClient.Builder()
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .proxy(Proxy.NO_PROXY)
                .fastFallback(false);
    }
}
