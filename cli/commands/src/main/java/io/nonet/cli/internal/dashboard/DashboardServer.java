package io.nonet.cli.internal.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.nonet.cli.internal.dashboard.DashboardPoller.DashboardState;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.support.internal.VisibleText;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * The web server of a dashboard, on the loopback address. It serves the page, sends the cluster's data as server-sent events, and takes
 * actions.
 *
 * <p>Answers 403 to requests with an unexpected {@code Host} or {@code Origin}, and to those without the token. Only the page itself
 * needs no token: it contains nothing but the cluster's name. Its script reads the token from the fragment of the address, which browsers
 * do not send. So the page can be reloaded.
 */
final class DashboardServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** The most bytes of a request that are read. */
    private static final int MOST_BYTES = 4096;

    private static final int TOKEN_BYTES = 24;
    /** How often to send a line to a page without news. If that fails, the page is closed. */
    private static final long KEEP_ALIVE_SECONDS = 10;

    private static final String ENTRANCE = """
            <!DOCTYPE html>
            <meta http-equiv="refresh" content="0; url=%1$s">
            <a href="%1$s">Open the dashboard</a>
            """;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    /** The accepted values of the header {@code Host}. */
    private final List<String> hosts;

    private final String token;

    private volatile Optional<Path> entrance = Optional.empty();

    /**
     * Starts the server.
     *
     * @param port 0 for any free port
     * @param actions runs the action in a request; returns what is wrong with the request, empty if it is accepted
     * @throws EnvironmentUnusableException if the port is taken
     */
    DashboardServer(int port, String page, DashboardState state, Function<JsonNode, Optional<String>> actions) {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "The dashboard cannot listen on port " + port + ": " + e.getMessage() + ".",
                    "Choose another with --port, or leave out --port.");
        }
        int own = server.getAddress().getPort();
        hosts = List.of("127.0.0.1:" + own, "localhost:" + own);
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        token = HexFormat.of().formatHex(random);
        serve("/", "GET", exchange -> send(exchange, 200, "text/html", page));
        serve("/events", "GET", exchange -> sendEvents(exchange, state));
        serve("/faults", "POST", exchange -> act(exchange, actions));
        server.setExecutor(threads);
        server.start();
    }

    /** The address of the page, with the token. */
    String address() {
        return "http://" + hosts.get(0) + "/#token=" + token;
    }

    /**
     * Writes a page that leads to the address, and that only this user can read. A browser gets that, since all users see its command line.
     * It lies in the cluster's folder, because a browser from Snap has its own {@code /tmp}.
     */
    URI entrance(ClusterDirectory directory) {
        Path file = directory.path().resolve("dashboard-" + server.getAddress().getPort() + ".html");
        entrance = Optional.of(file);
        // After Ctrl-C nothing closes this server.
        file.toFile().deleteOnExit();
        directory.write(file, ENTRANCE.formatted(address()).getBytes(UTF_8));
        return file.toUri();
    }

    @Override
    public void close() {
        entrance.ifPresent(file -> file.toFile().delete());
        server.stop(0);
        threads.shutdownNow();
    }

    private void serve(String path, String method, HttpHandler answer) {
        server.createContext(path, exchange -> {
            try (exchange) {
                Optional<String> refusal = refusal(exchange, path);
                if (refusal.isPresent()) {
                    send(exchange, 403, "text/plain", refusal.get() + "\n");
                } else if (!exchange.getRequestURI().getPath().equals(path)) {
                    send(exchange, 404, "text/plain", "Not found.\n");
                } else if (!exchange.getRequestMethod().equals(method)) {
                    send(exchange, 405, "text/plain", "Expected " + method + ".\n");
                } else {
                    answer.handle(exchange);
                }
            }
        });
    }

    /**
     * Why a request is refused; empty if it is accepted.
     *
     * <p>The server listens on the loopback address, but any web page in a browser on this computer can send requests to it. Such requests
     * have another {@code Origin} or, after DNS rebinding, another {@code Host}, and they lack the token.
     */
    private Optional<String> refusal(HttpExchange exchange, String path) {
        if (header(exchange, "Host").filter(hosts::contains).isEmpty()) {
            return Optional.of("Refused: unexpected Host header.");
        }
        // Browsers send this header with the requests of scripts.
        Optional<String> origin = header(exchange, "Origin");
        if (origin.isPresent() && hosts.stream().noneMatch(own -> origin.get().equals("http://" + own))) {
            return Optional.of("Refused: the request comes from another page.");
        }
        boolean events = path.equals("/events");
        // Actions send the token in a header, which a form on another page cannot set.
        // A page cannot add a header to its request for server-sent events, so the token is in the query there.
        Optional<String> given =
                events ? Optional.ofNullable(exchange.getRequestURI().getQuery()) : header(exchange, "X-Nonet-Token");
        // Compares in constant time, so that the time does not reveal how much of a token is right.
        boolean known = MessageDigest.isEqual(
                given.orElse("").getBytes(UTF_8), (events ? "token=" + token : token).getBytes(UTF_8));
        return known || path.equals("/")
                ? Optional.empty()
                : Optional.of("The token is missing or wrong. Open the address that nonet dashboard printed.");
    }

    /** Sends the data after each change, until the page or this server is closed. */
    private static void sendEvents(HttpExchange exchange, DashboardState state) throws IOException {
        headers(exchange, "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            out.flush();
            long known = 0;
            while (!Thread.currentThread().isInterrupted()) {
                DashboardState.Snapshot latest = state.awaitNewer(known, KEEP_ALIVE_SECONDS);
                // The JSON is one line, as an event's data must be.
                out.write((latest.version() > known ? "data: " + latest.json() + "\n\n" : ": still here\n\n")
                        .getBytes(UTF_8));
                out.flush();
                known = latest.version();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void act(HttpExchange exchange, Function<JsonNode, Optional<String>> actions) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MOST_BYTES);
        Optional<String> problem;
        try {
            problem = actions.apply(JSON.readTree(body));
        } catch (JsonProcessingException e) {
            problem = Optional.of("expected an action in JSON");
        }
        String text = problem.map(VisibleText::ofLines).orElse("");
        send(exchange, problem.isPresent() ? 400 : 202, "text/plain", text);
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        headers(exchange, type);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    private static void headers(HttpExchange exchange, String type) {
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.getResponseHeaders().set("X-Frame-Options", "DENY");
        exchange.getResponseHeaders().set("Cross-Origin-Resource-Policy", "same-origin");
    }

    private static Optional<String> header(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name));
    }
}
