package io.nonet.trial.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.consul.Session;
import io.nonet.client.internal.OkHttpClients;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import nonet.internal.okhttp3.MediaType;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Request;
import nonet.internal.okhttp3.RequestBody;
import nonet.internal.okhttp3.Response;
import org.postgresql.ssl.NonValidatingFactory;

/** The {@link Protocol} of etcd from 3.4 on. Test records are keys under a prefix, written through the JSON gateway of its client port. */
final class Etcd implements Protocol {
    private static final JsonMapper JSON = new JsonMapper();
    private static final MediaType JSON_TYPE = MediaType.get("application/json");
    private static final int PAGE = 2000;
    private static final long MAX_ANSWER_BYTES = 8 << 20;

    // The status codes of gRPC.
    private static final int CANCELLED = 1;
    private static final int UNKNOWN = 2;
    private static final int INVALID_ARGUMENT = 3;
    private static final int DEADLINE_EXCEEDED = 4;
    private static final int PERMISSION_DENIED = 7;
    private static final int RESOURCE_EXHAUSTED = 8;
    private static final int UNAVAILABLE = 14;
    private static final int UNAUTHENTICATED = 16;

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public boolean isOverHttp() {
        return true;
    }

    /** The same program can be a proxy, which may lead to anybody's cluster. */
    @Override
    public boolean isServedBy(RunningTask task) {
        return task.programs().stream()
                .anyMatch(program -> program.isAnyOf("etcd")
                        && program.arguments().stream().noneMatch(Set.of("gateway", "grpc-proxy")::contains));
    }

    @Override
    public List<Login> logins(RunningTask task) {
        List<Login> logins = new ArrayList<>();
        task.setting("ETCD_ROOT_PASSWORD").ifPresent(password -> logins.add(new Login("root", password, "")));
        task.setting("ETCDCTL_USER").ifPresent(user -> {
            String[] parts = user.split(":", 2);
            String password = task.setting("ETCDCTL_PASSWORD").orElse(parts.length == 2 ? parts[1] : "");
            logins.add(new Login(parts[0], password, ""));
        });
        if (logins.isEmpty()) {
            logins.add(new Login("", "", ""));
        }
        return hasTls(task)
                ? logins.stream().map(login -> login.with(Login.Tls.ALWAYS)).toList()
                : logins;
    }

    /** A port with TLS closes a plain connection without a word, so only the settings can tell. */
    private static boolean hasTls(RunningTask task) {
        Stream<String> inFile = setting(task, "config-file", "ETCD_CONFIG_FILE").stream()
                .flatMap(path -> task.files(path).stream())
                .flatMap(text -> Words.inYaml(text, "listen-client-urls").stream());
        String urls = inFile.findFirst()
                .or(() -> setting(task, "listen-client-urls", "ETCD_LISTEN_CLIENT_URLS"))
                .orElse("");
        // A plain port on the loopback address is for the task's own scripts.
        return urls.contains("https://")
                && !urls.replaceAll("http://(127\\.|localhost|\\[::1])", "").contains("http://");
    }

    private static Optional<String> setting(RunningTask task, String option, String variable) {
        // The last is that of the process, in which a shell has filled in the variables.
        return Words.option(task.arguments(), option).stream()
                .reduce((earlier, later) -> later)
                .or(() -> task.variable(variable));
    }

    @Override
    public Session logIn(SessionSocket wire, Login login, Records records)
            throws IOException, GeneralSecurityException {
        OkHttpClient.Builder http = OkHttpClients.oneAttempt()
                .socketFactory(new SessionSocket.Sockets())
                .protocols(List.of(nonet.internal.okhttp3.Protocol.HTTP_1_1))
                .connectTimeout(Duration.ZERO)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO);
        boolean hasTls = login.tls() == Login.Tls.ALWAYS;
        if (hasTls) {
            // PostgreSQL's driver has the classes for TLS without verification, which the JDK lacks.
            http.sslSocketFactory(new NonValidatingFactory(""), new NonValidatingFactory.NonValidatingTM())
                    .hostnameVerifier((host, session) -> true);
        }
        String url = (hasTls ? "https://" : "http://") + wire.host() + ":" + wire.port();
        Keys keys = new Keys(wire, http.build(), url, login, "/" + records.name() + "/");
        keys.greet();
        return keys;
    }

    /** @param body missing unless it is JSON */
    private record Answer(int status, JsonNode body) {
        boolean isSuccess() {
            return status == 200 && body.has("header");
        }

        boolean isMissing() {
            return status == 404;
        }

        int code() {
            return body.path("code").asInt();
        }

        /** One code stands for several errors, so etcd's own clients go by these words too. */
        boolean says(String words) {
            return body.path("message").asText().contains(words);
        }

        /** A token also runs out, and gets old when users or roles change. */
        boolean asksForLogin() {
            return code() == UNAUTHENTICATED || says("user name is empty") || says("revision of auth store is old");
        }

        JsonNode require() throws Failure {
            if (!isSuccess()) {
                throw failure();
            }
            return body;
        }

        private Failure failure() {
            if (asksForLogin() || (code() == INVALID_ARGUMENT && says("authentication failed"))) {
                return Failure.loginRefused();
            }
            if (says("not supported for learner")) {
                return Failure.readOnly();
            }
            return switch (code()) {
                case 0 -> Failure.closed();
                case CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, UNAVAILABLE ->
                    Failure.unavailable("the server has no leader, or cannot reach it");
                case PERMISSION_DENIED -> Failure.notAllowed();
                case RESOURCE_EXHAUSTED ->
                    says("space exceeded") ? Failure.full() : Failure.unavailable("the server is busy");
                default -> Failure.rejected("the server answered with code " + code());
            };
        }
    }

    private static final class Keys implements Session {
        private final SessionSocket wire;
        private final OkHttpClient http;
        private final String url;
        private final Login login;
        private final String prefix;
        private String token = "";

        Keys(SessionSocket wire, OkHttpClient http, String url, Login login, String prefix) {
            this.wire = wire;
            this.http = http;
            this.url = url;
            this.login = login;
            this.prefix = prefix;
        }

        /** Reads what the member itself has, which needs no leader. */
        void greet() throws IOException {
            Answer answer = call("/v3/kv/range", key(prefix).put("serializable", true));
            // The port for peers has only the first of these paths, and that for metrics only the second.
            if (answer.isMissing()
                    && get("/version").body().has("etcdserver")
                    && get("/health?serializable=true").body().has("health")) {
                throw Failure.rejected("the server's JSON gateway is off (enable-grpc-gateway)");
            }
            answer.require();
        }

        @Override
        public void write(long number) throws IOException {
            call("/v3/kv/put", key(prefix + number)).require();
        }

        /** Each page is linearizable. They need no common revision, which a compaction could remove, since keys only get added. */
        @Override
        public Set<Long> read() throws IOException {
            Set<Long> numbers = new HashSet<>();
            String end = encoded(prefix + Character.MAX_VALUE);
            String from = prefix;
            JsonNode page;
            do {
                ObjectNode range = key(from).put("range_end", end).put("limit", PAGE);
                page = call("/v3/kv/range", range.put("keys_only", true)).require();
                for (JsonNode entry : page.path("kvs")) {
                    String key = new String(
                            Base64.getDecoder().decode(entry.path("key").asText()), UTF_8);
                    if (numbers.add(Long.valueOf(key.substring(prefix.length())))) {
                        wire.renew();
                    }
                    from = key + '\0';
                }
            } while (page.path("more").asBoolean());
            return numbers;
        }

        @Override
        public boolean leads() throws IOException {
            JsonNode status =
                    call("/v3/maintenance/status", JSON.createObjectNode()).require();
            return status.has("leader") && status.path("leader").equals(status.at("/header/member_id"));
        }

        @Override
        public void logOut() {
            http.connectionPool().evictAll();
        }

        /** Logs in only when the server asks for it. */
        private Answer call(String path, ObjectNode body) throws IOException {
            Answer answer = post(path, body);
            if (!answer.asksForLogin() || login.password().isEmpty()) {
                return answer;
            }
            token = "";
            ObjectNode user = JSON.createObjectNode().put("name", login.user()).put("password", login.password());
            token = post("/v3/auth/authenticate", user).require().path("token").asText();
            return post(path, body);
        }

        private Answer post(String path, ObjectNode body) throws IOException {
            Request.Builder request =
                    new Request.Builder().url(url + path).post(RequestBody.create(body.toString(), JSON_TYPE));
            return send(token.isEmpty() ? request : request.header("Authorization", token));
        }

        private Answer get(String path) throws IOException {
            return send(new Request.Builder().url(url + path));
        }

        private Answer send(Request.Builder request) throws IOException {
            try (Response response = http.newCall(request.build()).execute()) {
                String text = response.peekBody(MAX_ANSWER_BYTES).string();
                try {
                    return new Answer(response.code(), JSON.readTree(text));
                } catch (JsonProcessingException e) {
                    return new Answer(response.code(), JSON.missingNode());
                }
            }
        }
    }

    private static ObjectNode key(String key) {
        return JSON.createObjectNode().put("key", encoded(key));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public Optional<Failure> explain(Exception thrown) {
        // The JDK has the server's alert only in its message.
        boolean lacksCertificate = thrown instanceof SSLException
                && String.valueOf(thrown.getMessage()).matches(".*(certificate_required|bad_certificate).*");
        return lacksCertificate
                ? Optional.of(Failure.rejected("the server requires a client certificate"))
                : Optional.empty();
    }
}
