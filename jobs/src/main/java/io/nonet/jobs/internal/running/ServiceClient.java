package io.nonet.jobs.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.client.internal.OkHttpClients;
import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.relay.DialerSockets;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.TrafficRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import nonet.internal.okhttp3.HttpUrl;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Request;

/**
 * One client of a service, which sends one request after the other and never repeats one. It shares its connections with no
 * other client: a shared connection may stay idle until the server closes it, and the next request on it would fail through no fault of the
 * service.
 */
public final class ServiceClient {
    /** Longer than any answer takes that is not slow on purpose. */
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

    private final OkHttpClient http;
    private final boolean isRelayed;
    private final Supplier<Optional<Target>> nextTarget;

    /**
     * @param nextTarget where to send the next request; empty if there is no instance
     * @param relay to the cluster's network, where each request gets a new connection; empty for an address of this computer
     * @param timeout for each answer
     */
    public ServiceClient(Supplier<Optional<Target>> nextTarget, Optional<Relay> relay, Duration timeout) {
        this.isRelayed = relay.isPresent();
        this.nextTarget = nextTarget;
        this.http = OkHttpClients.oneAttempt()
                .followRedirects(true)
                .socketFactory(relay.<SocketFactory>map(DialerSockets::new).orElseGet(SocketFactory::getDefault))
                .callTimeout(timeout)
                .readTimeout(timeout)
                .build();
    }

    public Answered request(long start, LongSupplier nanos) {
        return request(TrafficRequest.GET, start, nanos);
    }

    /** The result has the whole body, also of a bad answer. */
    Answered request(TrafficRequest what, long start, LongSupplier nanos) {
        Optional<Target> target = nextTarget.get();
        if (target.isEmpty()) {
            return Answered.withoutInstance(start);
        }
        String body = "";
        Optional<String> error = Optional.empty();
        Request request = what.to(target.get().url())
                .header("Connection", isRelayed ? "close" : "Keep-Alive")
                .build();
        try (var response = http.newCall(request).execute()) {
            body = response.body().string();
            if (!response.isSuccessful()) {
                error = Optional.of(Integer.toString(response.code()));
            } else if (!what.accepts(body)) {
                error = Optional.of("unexpected body");
            }
        } catch (IOException e) {
            error = Optional.of(Relay.reason(e));
        }
        return new Answered(target.get().name(), start, Duration.ofNanos(nanos.getAsLong() - start), body, error);
    }

    /**
     * An address to send requests to.
     *
     * @param name the name in reports
     */
    public record Target(String name, String url) {
        /**
         * A request for a path.
         *
         * @param path such as {@code /health}; the first slash may be missing
         */
        public static Target of(Instance instance, String path) {
            String address = instance.address() + ":" + instance.port();
            HttpUrl url = requireNonNull(HttpUrl.get("http://" + address + "/").resolve(path), path);
            return new Target(instance.node() + " " + address, url.toString());
        }
    }
}
