package io.nonet.docker.internal;

import static java.util.Objects.requireNonNull;

import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.SSLConfig;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Throws {@link EnvironmentUnusableException} if the engine is lost or has stalled; docker-java has no exception type for this. Once that
 * is known, further calls fail within a second, so that a clean-up does not wait as long for each of its steps.
 *
 * <p>If the calling thread was interrupted, it passes on the original exception: the engine may be fine.
 */
record EngineHttpClient(
        DockerHttpClient http, URI host, @Nullable SSLConfig tls) implements DockerHttpClient {
    /** A busy engine may take long for a call, but answers a ping at once. */
    private static final Duration BEFORE_PING = Duration.ofSeconds(5);

    static final Duration TO_ANSWER = Duration.ofSeconds(20);
    private static final Duration TO_ANSWER_AGAIN = Duration.ofSeconds(1);
    private static final Set<URI> STALLED = ConcurrentHashMap.newKeySet();

    @Override
    public Response execute(Request request) {
        if (STALLED.contains(host)) {
            requireAnswer(host, tls);
        }
        // Otherwise the engine compresses the files of a container, which takes ten times as long as sending them.
        Request plain = Request.builder()
                .from(request)
                .putHeader("Accept-Encoding", "identity")
                .build();
        FutureTask<Response> call = new FutureTask<>(() -> http.execute(plain));
        try {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            Thread.ofPlatform().daemon().name("nonet: call the engine").start(call);
            return await(call);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            RuntimeException failure = (RuntimeException) requireNonNull(e.getCause());
            throw failure.getCause() instanceof IOException noAnswer
                    ? notAnswered(host, request.method() + " " + request.path(), noAnswer)
                    : failure;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted"));
        } finally {
            call.cancel(true);
        }
    }

    private Response await(Future<Response> call) throws ExecutionException, InterruptedException {
        while (true) {
            try {
                return call.get(BEFORE_PING.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                requireAnswer(host, tls);
            }
        }
    }

    /** Returns once the engine answers, or the thread is interrupted. */
    static void requireAnswer(URI host, @Nullable SSLConfig tls) {
        try {
            EngineSocket.ping(host, tls, STALLED.contains(host) ? TO_ANSWER_AGAIN : TO_ANSWER);
            STALLED.remove(host);
        } catch (SocketTimeoutException e) {
            STALLED.add(host);
            throw new EnvironmentUnusableException(
                    "The engine at " + host + " has stalled: it has not answered for over " + TO_ANSWER.toSeconds()
                            + " s.",
                    "Check its host, and the network on the way to it. Once it answers, nonet sweep removes the leftovers of a launch.",
                    e);
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                throw notAnswered(host, "any more", e);
            }
        }
    }

    private static EnvironmentUnusableException notAnswered(URI host, String call, IOException noAnswer) {
        return noAnswer instanceof SocketTimeoutException
                ? new EnvironmentUnusableException(
                        "The engine at " + host + " did not answer " + call + " in time (" + noAnswer.getMessage()
                                + ").",
                        "Check why it is busy. Once it answers, nonet sweep removes the leftovers of a launch.",
                        noAnswer)
                : new EnvironmentUnusableException(
                        "The engine at " + host + " does not answer " + call + " (" + noAnswer + ").",
                        "Start it again (systemctl start docker, or dockerd); its log says why it stopped. Then nonet sweep"
                                + " removes the leftovers of a launch.",
                        noAnswer);
    }

    @Override
    public void close() throws IOException {
        http.close();
    }
}
