package io.nonet.trial.internal.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.nonet.client.internal.OkHttpClients;
import io.nonet.jobs.internal.relay.Dialer;
import io.nonet.jobs.internal.relay.DialerSockets;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.jobs.internal.running.Sender;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.ServiceProbe.Call;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import nonet.internal.okhttp3.ConnectionPool;
import nonet.internal.okhttp3.Headers;
import nonet.internal.okhttp3.HttpUrl;
import nonet.internal.okhttp3.MediaType;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Protocol;
import nonet.internal.okhttp3.Request;
import nonet.internal.okhttp3.RequestBody;
import nonet.internal.okhttp3.Response;

/**
 * Sends a test request to one instance of a service after the other, each on a new connection, and never repeats one. It accepts any
 * certificate: those of a job are for the names of its real cluster. Safe for use by several threads.
 */
final class ProbeClient implements Sender.Client, KeptClients.Connector {

    private static final int LONGEST_BODY = 200;
    private static final int MOST_REDIRECTS = 5;
    /** A {@code HealthCheckResponse} with the status {@code SERVING} in gRPC's framing. */
    private static final byte[] SERVING = {0, 0, 0, 0, 2, 0x08, 1};

    private final Call call;
    private final Dialer dialer;
    private final Supplier<Optional<Target>> nextTarget;
    private final LongSupplier nanos;
    private final OkHttpClient http;
    private volatile boolean keepsBodies = true;
    private volatile Optional<Balancer> balancer = Optional.empty();

    ProbeClient(Call call, Dialer dialer, Supplier<Optional<Target>> nextTarget, Duration timeout, LongSupplier nanos) {
        this.call = call;
        this.dialer = dialer;
        this.nextTarget = nextTarget;
        this.nanos = nanos;
        OkHttpClient.Builder builder = OkHttpClients.oneAttempt()
                .socketFactory(new DialerSockets(dialer))
                .callTimeout(timeout)
                .readTimeout(timeout);
        if (call.tls()) {
            AnyCertificate trust = new AnyCertificate();
            builder.sslSocketFactory(trust.sockets(), trust).hostnameVerifier((host, session) -> true);
        } else if (call.protocol() == ServiceProbe.Protocol.GRPC) {
            builder.protocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE));
        }
        this.http = builder.build();
    }

    /** From now on its answers have no bodies. Returns this client. */
    ProbeClient withoutBodies() {
        keepsBodies = false;
        return this;
    }

    /** From now on the errors that this balancer answers itself are named so, such as {@code 502 of traefik}. */
    void behind(Balancer inFront) {
        balancer = Optional.of(inFront);
    }

    @Override
    public String operation() {
        return switch (call.protocol()) {
            case HTTP -> call.method().toLowerCase(Locale.ROOT);
            case GRPC -> "grpc-health";
            case TCP, WRITES, LOGINS -> "connect";
        };
    }

    @Override
    public Answered request(long start) {
        return request(nextTarget.get(), start);
    }

    /** A client that asks only this instance; without one, its requests fail. */
    Sender.Client aimedAt(Optional<Target> target) {
        return new Sender.Client() {
            @Override
            public Answered request(long start) {
                return ProbeClient.this.request(target, start);
            }

            @Override
            public String operation() {
                return ProbeClient.this.operation();
            }
        };
    }

    /** @param target empty if no instance is listed */
    Answered request(Optional<Target> target, long start) {
        if (target.isEmpty()) {
            return Requests.withoutInstance(start);
        }
        String body = "";
        Optional<String> error = Optional.empty();
        try {
            body = send(target.get());
        } catch (IOException e) {
            error = Optional.of(reason(e));
        }
        return new Answered(
                target.get().toString(),
                start,
                Duration.ofNanos(nanos.getAsLong() - start),
                keepsBodies ? body : "",
                error);
    }

    /** Returns the beginning of a good answer. */
    private String send(Target target) throws IOException {
        if (call.protocol() == ServiceProbe.Protocol.TCP) {
            try (Socket socket = dialer.socket(Duration.ZERO)) {
                socket.connect(target.socketAddress());
                dialer.requireReached(socket);
                return "";
            }
        }
        try (HttpConnection connection = new HttpConnection(target)) {
            return connection.send("close");
        }
    }

    @Override
    public KeptClients.Connection connect(Target target) {
        return new HttpConnection(target);
    }

    @Override
    public String reason(IOException e) {
        return e instanceof BadAnswer ? requireNonNullElse(e.getMessage(), "") : Relay.reason(e);
    }

    /** A connection for any calls. */
    HttpConnection open(Target target) {
        return new HttpConnection(target);
    }

    final class HttpConnection implements KeptClients.Connection {
        private final OkHttpClient client;
        private final HttpUrl root;

        HttpConnection(Target target) {
            // A pool of its own: another client would share an HTTP/2 connection, and lose it when this one is done.
            this.client = http.newBuilder()
                    .connectionPool(new ConnectionPool())
                    .dns(name -> List.of(target.socketAddress().getAddress()))
                    .build();
            this.root = new HttpUrl.Builder()
                    .scheme(call.tls() ? "https" : "http")
                    .host(call.serverName().isEmpty() ? target.address() : call.serverName())
                    .port(target.port())
                    .build();
        }

        /** @param afterwards the value of the header {@code Connection} */
        String send(String afterwards) throws IOException {
            return call.protocol() == ServiceProbe.Protocol.GRPC
                    ? askHealth(client, root)
                    : ProbeClient.this.ask(client, httpRequest(call, root, afterwards), MOST_REDIRECTS);
        }

        /** Sends another call than the client's own, and follows no redirect. */
        Response send(Call other) throws IOException {
            return client.newCall(httpRequest(other, root, "keep-alive")).execute();
        }

        @Override
        public boolean ask() throws IOException {
            send("keep-alive");
            return client.connectionPool().connectionCount() > 0;
        }

        @Override
        public void close() {
            client.connectionPool().evictAll();
        }
    }

    private static Request httpRequest(Call call, HttpUrl root, String afterwards) {
        Headers.Builder headers = new Headers.Builder();
        call.headers().get().forEach((name, values) -> values.forEach(value -> headers.addUnsafeNonAscii(name, value)));
        if (!call.body().get().isEmpty() && headers.get("Content-Type") == null) {
            boolean isJson =
                    call.body().get().startsWith("{") || call.body().get().startsWith("[");
            headers.set("Content-Type", isJson ? "application/json" : "application/x-www-form-urlencoded");
        }
        boolean hasBody = !call.method().matches("GET|HEAD")
                && (!call.body().get().isEmpty() || call.method().matches("POST|PUT|PATCH"));
        return new Request.Builder()
                .url(root.toString().replaceFirst("/$", "") + call.path())
                .headers(headers.set("Connection", afterwards).build())
                .method(
                        call.method(),
                        hasBody ? RequestBody.create(call.body().get().getBytes(UTF_8)) : null)
                .build();
    }

    /** Follows redirects within the instance. One that leads elsewhere is a good answer. */
    private String ask(OkHttpClient client, Request request, int redirects) throws IOException {
        HttpUrl next;
        Request.Builder again = request.newBuilder();
        try (Response response = client.newCall(request).execute()) {
            String body = response.peekBody(LONGEST_BODY).string();
            // An answer that breaks off is a failure.
            response.body().byteStream().transferTo(OutputStream.nullOutputStream());
            if (!call.accepts(response.code()) || (response.isRedirect() && redirects == 0)) {
                throw new BadAnswer(response.code()
                        + balancer.filter(one -> isOwnError(one, response.code(), body))
                                .map(one -> " of " + one.label())
                                .orElse(""));
            }
            HttpUrl url = request.url();
            next = response.isRedirect() ? url.resolve(requireNonNullElse(response.header("Location"), "")) : null;
            if (next == null || !Objects.equals(next.resolve("/"), url.resolve("/"))) {
                return body;
            }
            if (response.code() != 307 && response.code() != 308) {
                again.get();
            }
        }
        return ask(client, again.url(next).build(), redirects - 1);
    }

    /** Whether an error is one that a balancer answers itself, for lack of a route or of an instance that answers. */
    private static boolean isOwnError(Balancer balancer, int status, String body) {
        return switch (balancer) {
            case TRAEFIK, TRAEFIK_FAST ->
                Set.of(
                                "404 404 page not found\n",
                                "502 Bad Gateway",
                                "503 no available server\n",
                                "504 Gateway Timeout")
                        .contains(status + " " + body);
            case FABIO -> body.isEmpty() && Set.of(404, 502, 504).contains(status);
        };
    }

    /** Calls {@code grpc.health.v1.Health/Check}, whose request has one field: the service's name. */
    private String askHealth(OkHttpClient client, HttpUrl root) throws IOException {
        byte[] name = call.path().getBytes(UTF_8);
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        if (name.length > 0) {
            message.write(0x0a);
            for (int rest = name.length; rest > 0; rest >>= 7) {
                message.write((rest & 0x7f) | (rest > 0x7f ? 0x80 : 0));
            }
            message.writeBytes(name);
        }
        byte[] frame = ByteBuffer.allocate(5 + message.size())
                .put((byte) 0)
                .putInt(message.size())
                .put(message.toByteArray())
                .array();
        Request request = new Request.Builder()
                .url(root + "grpc.health.v1.Health/Check")
                .header("TE", "trailers")
                .post(RequestBody.create(frame, MediaType.get("application/grpc")))
                .build();
        try (Response response = client.newCall(request).execute()) {
            if (!Arrays.equals(response.peekBody(LONGEST_BODY).bytes(), SERVING)) {
                throw new BadAnswer("not serving");
            }
            return "SERVING";
        }
    }

    /** The service answered, but not well; the message says how. */
    static final class BadAnswer extends IOException {
        private static final long serialVersionUID = 1L;

        BadAnswer(String how) {
            super(how);
        }
    }
}
