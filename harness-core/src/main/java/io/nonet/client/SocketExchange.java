package io.nonet.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import nonet.internal.okhttp3.Dispatcher;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Request;
import nonet.internal.okhttp3.Response;
import nonet.internal.okhttp3.WebSocket;
import nonet.internal.okhttp3.WebSocketListener;
import org.jspecify.annotations.Nullable;

/** One use of a WebSocket: a message to the agent, and all of the agent's until it closes the socket. */
final class SocketExchange extends WebSocketListener {
    private static final int NORMAL_CLOSURE = 1000;
    private static final int MOST_CHARACTERS = 32 << 20;

    private final ApiCallName name;
    private final String message;
    private final List<String> received = new ArrayList<>();
    private final CompletableFuture<List<String>> result = new CompletableFuture<>();
    private long characters;

    SocketExchange(ApiCallName name, String message) {
        this.name = name;
        this.message = message;
    }

    List<String> run(OkHttpClient http, Request request, Duration limit) throws IOException {
        // The idle threads of a shared dispatcher would keep the JVM alive for a minute.
        Dispatcher threads = new Dispatcher();
        WebSocket socket = http.newBuilder().dispatcher(threads).build().newWebSocket(request, this);
        try {
            return result.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiException refusal) {
                throw new ApiException(name, refusal.status(), refusal.body());
            }
            throw e.getCause() instanceof IOException known ? known : new IOException(e);
        } catch (TimeoutException e) {
            throw new InterruptedIOException("timeout");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            socket.cancel();
            threads.executorService().shutdown();
        }
    }

    @Override
    public void onOpen(WebSocket socket, Response response) {
        socket.send(message);
    }

    @Override
    public void onMessage(WebSocket socket, String text) {
        characters += text.length();
        if (characters > MOST_CHARACTERS) {
            result.completeExceptionally(new IOException("its messages exceed 32 MiB"));
        } else {
            received.add(text);
        }
    }

    @Override
    public void onClosing(WebSocket socket, int code, String reason) {
        // Only this frees the connection.
        socket.close(NORMAL_CLOSURE, null);
        if (code == NORMAL_CLOSURE) {
            result.complete(List.copyOf(received));
        } else {
            result.completeExceptionally(new ApiException(name, code, reason));
        }
    }

    @Override
    public void onFailure(WebSocket socket, Throwable failure, @Nullable Response response) {
        try {
            result.completeExceptionally(
                    response == null || response.code() < 300
                            ? failure
                            : new ApiException(
                                    name, response.code(), response.body().string()));
        } catch (IOException e) {
            result.completeExceptionally(e);
        }
    }
}
