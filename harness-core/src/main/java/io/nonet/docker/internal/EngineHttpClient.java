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
 *
 * @param silence how long an engine that answers pings may send nothing for a call. docker-java has such a limit only for TCP
 */
record EngineHttpClient(
        DockerHttpClient http, URI host, @Nullable SSLConfig tls, Duration silence) implements DockerHttpClient {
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
            return new WatchedResponse(await(call, request), BEFORE_PING, silent -> requireProgress(request, silent));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            RuntimeException failure = (RuntimeException) requireNonNull(e.getCause());
            throw failure.getCause() instanceof IOException noAnswer
                    ? notAnswered(host, named(request), noAnswer)
                    : failure;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted"));
        } finally {
            call.cancel(true);
        }
    }

    private Response await(Future<Response> call, Request request) throws ExecutionException, InterruptedException {
        // The time that an archive takes on its way to the engine is no silence.
        boolean isUpload = request.body() != null && request.bodyBytes() == null;
        for (int waits = 1; ; waits++) {
            try {
                return call.get(BEFORE_PING.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                requireProgress(request, isUpload ? Duration.ZERO : BEFORE_PING.multipliedBy(waits));
            }
        }
    }

    private void requireProgress(Request request, Duration silent) {
        requireAnswer(host, tls);
        if (silent.compareTo(silence) >= 0) {
            throw notAnswered(
                    host, named(request), new SocketTimeoutException("nothing for " + silent.toSeconds() + " s"));
        }
    }

    /** Without its query, which may have the login of a proxy. */
    private static String named(Request request) {
        return request.method() + " " + request.path().replaceFirst("\\?.*", "");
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
                    "Check its host, and the network on the way to it. Once it answers, the next launch removes what a test has left.",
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
                        "Check why it is busy. Once it answers, the next launch removes what a test has left.",
                        noAnswer)
                : new EnvironmentUnusableException(
                        "The engine at " + host + " does not answer " + call + " (" + noAnswer + ").",
                        "Start it again (systemctl start docker, or dockerd); its log says why it stopped. The next launch then"
                                + " removes what a test has left.",
                        noAnswer);
    }

    @Override
    public void close() throws IOException {
        http.close();
    }
}
