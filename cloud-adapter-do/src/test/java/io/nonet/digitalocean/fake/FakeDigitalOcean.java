package io.nonet.digitalocean.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLContext;
import okhttp3.Headers;

/**
 * A fake DigitalOcean API on this computer, with one account.
 *
 * <p>It uses a given clock, so tests do not really wait for droplets. {@link FakeBehavior} sets its speed, and tests can let single calls
 * fail, by their number or at random. Like the real API, it answers 429 to too many calls. Safe for use by several threads.
 */
public final class FakeDigitalOcean implements AutoCloseable {
    /** The only valid token. */
    public static final String TOKEN = "dop_v1_0123456789abcdef0123456789abcdef";

    private static final JsonMapper JSON = new JsonMapper();
    private static final int CALLS_PER_MINUTE = 250;
    private static final int KEY_LISTS_PER_MINUTE = 10;
    private static final int CALLS_PER_HOUR = 5000;
    /** The delay of {@link Trouble#LATE}. */
    private static final Duration DELAY = Duration.ofSeconds(6);

    static {
        // Otherwise the server sends each body only after the client has acknowledged the header.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    /** A call that was answered. */
    public record Served(Instant at, String method, String target, int status, String body) {}

    private record DelayedCall(Instant due, FakeRoutes.Request request) {}

    private final HttpServer server;
    private final Clock clock;
    private final FakeState state;
    private final FakeRoutes routes;
    private final List<Served> served = new ArrayList<>();
    private final Deque<DelayedCall> delayed = new ArrayDeque<>();
    /** The failures of single calls, by the call's number. */
    private final Map<Integer, Trouble> troubles = new HashMap<>();

    private Random random = new Random(0);
    private double randomTroubleRate;
    private List<Trouble> randomTroubles = List.of();
    private int callsLeft = CALLS_PER_HOUR;

    private FakeDigitalOcean(HttpServer server, Clock clock, FakeBehavior behavior, Hardware hardware) {
        this.server = server;
        this.clock = clock;
        this.state = new FakeState(clock, behavior, hardware);
        this.routes = new FakeRoutes(state, behavior);
    }

    /** Starts on a free port of the loopback address, with droplets that have no machines. */
    public static FakeDigitalOcean start(Clock clock, FakeBehavior behavior) {
        return start(clock, behavior, Hardware.NONE, 0);
    }

    /**
     * Starts on the loopback address.
     *
     * @param hardware provides the machines of droplets, except those of others; the caller closes it, after this server
     * @param port 0 for a free one
     */
    public static FakeDigitalOcean start(Clock clock, FakeBehavior behavior, Hardware hardware, int port) {
        return start(clock, behavior, hardware, port, Optional.empty());
    }

    /** Does the same, with TLS if there is a context for it. */
    static FakeDigitalOcean start(
            Clock clock, FakeBehavior behavior, Hardware hardware, int port, Optional<SSLContext> tls) {
        try {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            HttpServer server;
            if (tls.isPresent()) {
                HttpsServer secure = HttpsServer.create(address, 0);
                secure.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
                server = secure;
            } else {
                server = HttpServer.create(address, 0);
            }
            FakeDigitalOcean fake = new FakeDigitalOcean(server, clock, behavior, hardware);
            server.createContext("/", fake::serve);
            server.start();
            return fake;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The address for {@code DIGITALOCEAN_API_URL}. */
    public URI uri() {
        String scheme = server instanceof HttpsServer ? "https" : "http";
        return URI.create(scheme + "://127.0.0.1:" + server.getAddress().getPort());
    }

    /**
     * Adds resources of others: VPCs, an SSH key, a firewall, tags, and a production cluster whose droplets have the same names as Nonet's.
     */
    public synchronized void addForeignResources() {
        state.inThePast(this::createForeignResources);
    }

    private void createForeignResources() {
        createForeignVpcs();
        create("/v2/account/keys", "name", "nonet-laptop", "public_key", "ssh-ed25519 AAAAforeign somebody");
        for (String tag : List.of("consul-server", "nonet-docs", "nonet:run-unknown", "production")) {
            create("/v2/tags", "name", tag);
        }
        ObjectNode firewall = FakeState.object().put("name", "nonet-production");
        ObjectNode rule = firewall.putArray("inbound_rules")
                .addObject()
                .put("protocol", "tcp")
                .put("ports", "443");
        rule.putObject("sources").putArray("addresses").add("0.0.0.0/0");
        create("/v2/firewalls", firewall);
        ObjectNode order = FakeState.object().put("region", "sgp1").put("size", "s-1vcpu-1gb");
        for (String name : List.of("consul-0", "consul-1", "nomad-server-0")) {
            state.addForeign(name, order, List.of("production", "consul-server"));
        }
    }

    /** Adds a tag without resources. */
    public synchronized void addTag(String name) {
        create("/v2/tags", "name", name);
    }

    /** Adds the default VPC of each region, and one more. */
    public synchronized void addForeignVpcs() {
        state.inThePast(this::createForeignVpcs);
    }

    private void createForeignVpcs() {
        int number = 10;
        for (String region : FakeCatalogue.REGIONS) {
            createVpc("default-" + region, region, "10." + number + ".0.0/20");
            number++;
        }
        createVpc("nonet-run-of-somebody-else", "sgp1", "10.140.0.0/20");
    }

    /** Adds a VPC with this range. */
    public synchronized void addForeignVpc(String range) {
        state.inThePast(() -> createVpc("of-" + range.replace('/', '-'), "sgp1", range));
    }

    /** Removes the VPC with this range. */
    public synchronized void removeForeignVpc(String range) {
        state.vpcs
                .values()
                .removeIf(item -> item.json().path("ip_range").asText().equals(range));
    }

    private void createVpc(String name, String region, String range) {
        create("/v2/vpcs", "name", name, "region", region, "ip_range", range);
    }

    private void create(String path, String... fields) {
        ObjectNode body = FakeState.object();
        for (int i = 0; i < fields.length; i += 2) {
            body.put(fields[i], fields[i + 1]);
        }
        create(path, body);
    }

    private void create(String path, ObjectNode body) {
        Answer answer = routes.answer(new FakeRoutes.Request("POST", path, Map.of(), body));
        if (answer.status() > 299) {
            throw new IllegalStateException("The fake refuses " + path + ": " + answer.body());
        }
    }

    /** Deletes a tag, and so removes it from all resources. */
    public synchronized void removeTag(String name) {
        state.removeTag(name);
    }

    /** Lets the next actions on droplets fail without any effect. */
    public synchronized void failActions(int count) {
        state.failingActions = count;
    }

    /** Lets one call fail; the first call has number 1. */
    public synchronized void failCall(int number, Trouble trouble) {
        troubles.put(number, trouble);
    }

    /**
     * Lets calls fail at random.
     *
     * @param seed the same seed always lets the same calls fail
     * @param rate the share of calls that fail, from 0 to 1
     */
    public synchronized void failRandomCalls(long seed, double rate, Trouble... kinds) {
        random = new Random(seed);
        randomTroubleRate = rate;
        randomTroubles = List.of(kinds);
    }

    /** Gives new droplets with this name a pending event for some time, during which they cannot be deleted. */
    public synchronized void addPendingEvent(String name, Duration length) {
        state.pendingEvents.put(name, length);
    }

    /** Prevents firewalls from ever protecting droplets with this name. */
    public synchronized void keepUnprotected(String name) {
        state.unprotected.add(name);
    }

    /** Ignores all requests to delete droplets from now on, although it confirms them. */
    public synchronized void ignoreDropletDeletions() {
        state.ignoresDeletions = true;
    }

    /** Adds a droplet of somebody else to the VPC with this name. */
    public synchronized void addForeignDroplet(String name, String vpc) {
        state.inThePast(() -> state.vpcs.forEach((id, item) -> {
            if (item.json().path("name").asText().equals(vpc)) {
                ObjectNode order = FakeState.object().put("vpc_uuid", id).put("size", "s-1vcpu-1gb");
                state.addForeign(name, order, List.of("production"));
            }
        }));
    }

    /** Adds a droplet of somebody else with these tags. */
    public synchronized void addForeignDroplet(String name, List<String> tags) {
        ObjectNode order = FakeState.object().put("region", "sgp1").put("size", "s-1vcpu-1gb");
        state.inThePast(() -> state.addForeign(name, order, tags));
    }

    /** Adds a droplet with a GPU and these tags to the VPC with this name. */
    public synchronized void addGpuDroplet(String name, String vpc, List<String> tags) {
        state.inThePast(() -> state.vpcs.forEach((id, item) -> {
            if (item.text("name").equals(vpc)) {
                state.addForeign(name, FakeState.object().put("vpc_uuid", id).put("size", "gpu-h100x1-80gb"), tags);
            }
        }));
    }

    /** The addresses that any firewall lets connect by SSH. */
    public synchronized List<String> admittedBySsh() {
        return state.firewalls.values().stream()
                .flatMap(item -> FakeState.items(item.json().path("inbound_rules")).stream())
                .filter(rule -> rule.path("ports").asText().equals("22"))
                .flatMap(rule -> FakeState.items(rule.at("/sources/addresses")).stream())
                .map(JsonNode::asText)
                .toList();
    }

    /** Sets the maximum number of droplets on the account, including those of others. */
    public synchronized void limitDroplets(int limit) {
        state.dropletLimit = limit;
    }

    /** Locks the account. */
    public synchronized void lock() {
        state.accountStatus = "locked";
    }

    /** Sets the number of calls that are left this hour. */
    public synchronized void limitCalls(int left) {
        callsLeft = left;
    }

    /** Removes all VPCs, so that the next becomes its region's default. */
    public synchronized void removeVpcs() {
        state.vpcs.clear();
    }

    /** All resources on the account, one line for each, after all delayed calls. */
    public synchronized Set<String> everything() {
        runDelayedCalls(clock.instant().plus(DELAY));
        return new TreeSet<>(state.everything());
    }

    /** The number of droplets that calls have created, including deleted ones. */
    public synchronized int dropletsCreated() {
        return state.dropletsCreated;
    }

    /** All calls, in order. */
    public synchronized List<Served> served() {
        return List.copyOf(served);
    }

    /** The highest number of calls within one second. */
    public synchronized int mostPerSecond() {
        int most = 0;
        int from = 0;
        for (int to = 0; to < served.size(); to++) {
            while (!served.get(from).at().plusSeconds(1).isAfter(served.get(to).at())) {
                from++;
            }
            most = Math.max(most, to - from + 1);
        }
        return most;
    }

    /** Passes calls on without a connection, so that they take no time; needs no token. */
    public Exchange directly() {
        return call -> {
            Answer answer = handle(
                    call.method(),
                    call.path(),
                    call.body().map(JsonNode::toString).orElse(""));
            if (answer.status() == 0) {
                throw new EOFException("the connection ended");
            }
            Map<String, String> headers = new HashMap<>(rateLimitHeaders());
            headers.putAll(answer.headers());
            return new Reply(answer.status(), Headers.of(headers), answer.body());
        };
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        String method = exchange.getRequestMethod();
        String target = exchange.getRequestURI().toString();
        String text = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        boolean authorized =
                ("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"));
        Answer answer = authorized ? handle(method, target, text) : unauthorized(method, target);
        if (answer.status() == 0) {
            exchange.close();
            return;
        }
        exchange.getResponseHeaders().set("Content-Type", answer.type());
        rateLimitHeaders().forEach(exchange.getResponseHeaders()::set);
        answer.headers().forEach(exchange.getResponseHeaders()::set);
        byte[] body = answer.body().getBytes(UTF_8);
        exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    /** The headers with the number of calls left, and the time when the oldest call of the last hour does not count any more. */
    private synchronized Map<String, String> rateLimitHeaders() {
        Instant hourAgo = clock.instant().minusSeconds(3600);
        Instant oldest = served.stream()
                .map(Served::at)
                .filter(at -> at.isAfter(hourAgo))
                .findFirst()
                .orElseGet(clock::instant);
        return Map.of(
                "ratelimit-limit",
                Integer.toString(CALLS_PER_HOUR),
                "ratelimit-remaining",
                Integer.toString(Math.max(0, callsLeft)),
                "ratelimit-reset",
                Long.toString(oldest.plusSeconds(3600).getEpochSecond()));
    }

    private synchronized Answer unauthorized(String method, String target) {
        served.add(new Served(clock.instant(), method, target, 401, ""));
        return Answer.error(401, "unauthorized", "Unable to authenticate you.");
    }

    private synchronized Answer handle(String method, String target, String text) {
        runDelayedCalls(clock.instant());
        callsLeft--;
        FakeRoutes.Request request = FakeRoutes.Request.of(method, target, json(text));
        Answer answer = answerWithTrouble(request);
        served.add(new Served(clock.instant(), method, target, answer.status(), text));
        return answer;
    }

    private Answer answerWithTrouble(FakeRoutes.Request request) {
        Trouble trouble = troubles.get(served.size() + 1);
        if (trouble == null && random.nextDouble() < randomTroubleRate) {
            trouble = randomTroubles.get(random.nextInt(randomTroubles.size()));
        }
        if (trouble == null) {
            return answerWithinLimits(request);
        }
        return switch (trouble) {
            case BURST -> Answer.tooMany(7);
            case TRY_AGAIN -> Answer.unprocessable("Something went wrong, please try again");
            case PENDING_EVENT -> Answer.unprocessable("Droplet already has a pending event.");
            case PAGE_INSTEAD -> Answer.page(502);
            case PAGE_AS_SUCCESS -> Answer.page(200);
            case CUT -> Answer.empty(0);
            case PAGE_AFTER -> {
                answerWithinLimits(request);
                yield Answer.page(504);
            }
            case LOST -> {
                answerWithinLimits(request);
                yield Answer.empty(0);
            }
            case LATE -> {
                delayed.add(new DelayedCall(clock.instant().plus(DELAY), request));
                yield Answer.empty(0);
            }
        };
    }

    /** Answers a call, unless there were too many. */
    private Answer answerWithinLimits(FakeRoutes.Request request) {
        Instant minuteAgo = clock.instant().minusSeconds(60);
        int first = served.size();
        while (first > 0 && served.get(first - 1).at().isAfter(minuteAgo)) {
            first--;
        }
        List<Served> lately = served.subList(first, served.size());
        boolean keys = request.method().equals("GET") && request.path().equals("/v2/account/keys");
        if (callsLeft < 0) {
            return Answer.error(429, "too_many_requests", "API Rate limit exceeded.");
        }
        if (lately.size() >= CALLS_PER_MINUTE || (keys && keyLists(lately) >= KEY_LISTS_PER_MINUTE)) {
            return Answer.tooMany(10);
        }
        return routes.answer(request);
    }

    private static long keyLists(List<Served> calls) {
        return calls.stream()
                .filter(call -> call.method().equals("GET") && call.target().startsWith("/v2/account/keys"))
                .count();
    }

    private void runDelayedCalls(Instant now) {
        while (!delayed.isEmpty() && !delayed.peek().due().isAfter(now)) {
            routes.answer(delayed.remove().request());
        }
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            // Refused later if the call needs a body.
            return MissingNode.getInstance();
        }
    }
}
