package io.nonet.docker.internal;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Ticker;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An answer of the engine whose reader does not wait for ever if the engine stalls in the middle of it, as in a pull or a build. */
final class WatchedResponse implements Response {
    private final Response response;
    private final Duration interval;
    private final Consumer<Duration> check;
    private final Ticker ticker;

    /** For how many ticks the current read has waited; negative while nobody reads. */
    private final AtomicInteger ticks = new AtomicInteger(-1);

    private volatile @Nullable EnvironmentUnusableException failure;

    /** @param check is told now and again for how long a read has waited, and ends that read by its exception */
    WatchedResponse(Response response, Duration interval, Consumer<Duration> check) {
        this.response = response;
        this.interval = interval;
        this.check = check;
        this.ticker = new Ticker(interval, this::look);
    }

    private void look() {
        int waited = ticks.getAndUpdate(count -> count < 0 ? count : count + 1);
        try {
            if (waited > 0) {
                check.accept(interval.multipliedBy(waited));
            }
        } catch (EnvironmentUnusableException e) {
            failure = e;
            close();
        }
    }

    @Override
    public int getStatusCode() {
        return response.getStatusCode();
    }

    @Override
    public Map<String, List<String>> getHeaders() {
        return response.getHeaders();
    }

    @Override
    public InputStream getBody() {
        return new FilterInputStream(response.getBody()) {
            @Override
            public int read() throws IOException {
                return watch(in::read);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return watch(() -> in.read(bytes, offset, length));
            }
        };
    }

    private interface Read {
        int run() throws IOException;
    }

    private int watch(Read read) throws IOException {
        ticks.set(0);
        try {
            int result = read.run();
            throwFailure();
            return result;
        } catch (IOException e) {
            throwFailure();
            throw e;
        } finally {
            ticks.set(-1);
        }
    }

    private void throwFailure() {
        EnvironmentUnusableException known = failure;
        if (known != null) {
            throw known;
        }
    }

    @Override
    public void close() {
        ticker.close();
        response.close();
    }
}
