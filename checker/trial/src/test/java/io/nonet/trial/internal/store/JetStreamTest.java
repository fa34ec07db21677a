package io.nonet.trial.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JetStreamTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String STREAM = "nonet_1";
    private static final String IN_CLUSTER = "INFO {\"client_ip\":\"::1\",\"jetstream\":true,\"cluster\":\"c\"}";

    private final Server server = new Server();
    private final JetStream protocol = new JetStream();
    private Login login = new Login("app", "hunter2", "");
    private int instances = 3;

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "5, 3"})
    void createsAMissingStreamOnFileWithUpToThreeReplicas(int servers, int replicas) throws Exception {
        instances = servers;

        write(7);

        assertThat(server.streams).containsOnlyKeys(STREAM);
        assertThat(server.settings().path("num_replicas").asInt()).isEqualTo(replicas);
        assertThat(server.settings().path("storage").asText()).isEqualTo("file");
        assertThat(server.messages).containsExactly("7");
    }

    @Test
    void readsAllMessagesAndLeavesThem() throws Exception {
        write(1);
        LongStream.rangeClosed(2, 1200).mapToObj(Long::toString).forEach(server.messages::add);

        assertThat(read()).hasSize(1200).contains(1L, 1200L).isEqualTo(read());
    }

    @Test
    void aMessageThatANewLeaderLacksAtFirstIsNotLost() throws Exception {
        write(7);
        server.deniesOnce.add(1);

        assertThat(read()).containsExactly(7L);
    }

    @Test
    void aSingleServerWithoutTheStreamHasNoRecordsAndIsOnlyAsked() throws Exception {
        assertThat(read()).isEmpty();
        assertThat(server.published()).singleElement().asString().contains(".INFO.");
    }

    @Test
    void aClusterWithoutTheStreamIsOnlyAskedUntilAWriteCreatesIt() throws Exception {
        server.greeting = IN_CLUSTER;

        assertThat(failure(this::read)).isEqualTo(Failure.Kind.UNAVAILABLE);
        assertThat(server.published()).singleElement().asString().contains(".INFO.");

        write(8);
        assertThat(read()).containsExactly(8L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lookingForTheStoreOnlyAsks(boolean isThere) throws Exception {
        if (isThere) {
            write(Store.FIRST);
            server.lines.clear();
        }

        boolean isFound = inSession(session -> session::hasStore);

        assertThat(isFound).isEqualTo(isThere);
        assertThat(server.published()).singleElement().asString().contains(".INFO.");
    }

    @Test
    void aWriteThatCannotListTheStreamsLeavesNone() {
        server.listFails = true;

        assertThat(failure(() -> write(1))).isEqualTo(Failure.Kind.UNAVAILABLE);
        assertThat(server.streams).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStreamThatIsNotKnownYetIsNeitherEmptyNorCreatedAnew(boolean listLags) throws Exception {
        write(7);
        JsonNode settings = server.settings();
        server.greeting = IN_CLUSTER;
        server.isCatchingUp = true;
        server.listLags = listLags;

        assertThat(failure(this::read)).isEqualTo(Failure.Kind.UNAVAILABLE);
        assertThat(failure(() -> write(8))).isEqualTo(Failure.Kind.UNAVAILABLE);
        assertThat(server.settings()).isSameAs(settings);
    }

    @ParameterizedTest
    @CsvSource({"10008, 503, UNAVAILABLE", "10118, 500, UNAVAILABLE", "10039, 503, REJECTED", "10047, 500, REJECTED"})
    void anErrorIsNoEmptyStream(int error, int status, Failure.Kind kind) {
        server.onlyAnswer = error(error, status);

        assertThat(failure(this::read)).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            INFO {"jetstream":true,"auth_required":true,"cluster":"c"}    | UNAVAILABLE
            INFO {"jetstream":true,"client_id":4,"leafnode_urls":["a:1"]} | UNAVAILABLE
            HTTP/1.1 400 Bad Request                                      | UNAVAILABLE
            INFO {"client_ip":"::1"}                                      | KEEPS_NOTHING
            INFO {"client_ip":"::1","jetstream":true,"tls_required":true} | REJECTED""")
    void onlyAClientPortWithJetStreamGetsThePassword(String greeting, Failure.Kind kind) throws Exception {
        server.greeting = greeting;

        assertThat(failure(() -> write(1))).isEqualTo(kind);
        assertThat(server.everything()).doesNotContain("hunter2", "PUB");
    }

    @Test
    void aPortThatWaitsForHttpFailsBeforeTheTimeLimit() throws Exception {
        server.waitsForALine = true;
        server.greeting = "HTTP/1.1 400 Bad Request";

        assertThat(catchThrowableOfType(Failure.class, this::read))
                .hasMessage(Failure.closed().words());
        assertThat(server.everything()).doesNotContain("hunter2");
    }

    @Test
    void aClientPortThatGreetsLateStillWorks() throws Exception {
        server.waitsForALine = true;

        write(1);

        assertThat(server.everything()).containsOnlyOnce("CONNECT");
    }

    @Test
    void aWrongPasswordIsARefusedLogin() {
        login = new Login("app", "wrong", "");

        assertThat(failure(this::read)).isEqualTo(Failure.Kind.LOGIN_REFUSED);
    }

    @Test
    void aLoginWithoutAUserIsAToken() throws Exception {
        login = new Login("", "hunter2", "");

        write(1);

        assertThat(server.everything()).contains("\"auth_token\":\"hunter2\"");
    }

    @Test
    void aConnectionThatEndsAtAnyByteNeverHidesARecord() throws Exception {
        write(7);
        Random random = new Random(11);
        for (int i = 0; i < 100; i++) {
            server.cutAfter = random.nextInt(900);
            try {
                assertThat(read()).containsExactly(7L);
            } catch (Failure e) {
                assertThat(e.kind()).isEqualTo(Failure.Kind.UNAVAILABLE);
            }
        }
    }

    private static Failure.Kind failure(Callable<?> call) {
        return catchThrowableOfType(Failure.class, call::call).kind();
    }

    private long write(long number) throws Exception {
        return inSession(session -> () -> {
            session.write(number);
            return number;
        });
    }

    private Set<Long> read() throws Exception {
        return inSession(session -> session::read);
    }

    private <T> T inSession(Function<Protocol.Session, Callable<T>> work) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread thread = SessionSocket.daemon(() -> server.serve(listener));
            thread.start();
            SessionSocket wire = new SessionSocket(
                    protocol::explain, (InetSocketAddress) listener.getLocalSocketAddress(), Duration.ofSeconds(30));
            Protocol.Records records = new Protocol.Records(STREAM, instances);
            try {
                return wire.call(work.apply(wire.call(() -> protocol.logIn(wire, login, records))));
            } finally {
                wire.close();
                thread.join();
            }
        }
    }

    private static String error(int error, int status) {
        return "{\"error\":{\"code\":" + status + ",\"err_code\":" + error + "}}";
    }

    /** Serves one connection at a time, in a thread that ends with it. */
    private static final class Server {
        final Map<String, JsonNode> streams = new ConcurrentHashMap<>();
        final List<String> messages = new CopyOnWriteArrayList<>();
        final Set<Integer> deniesOnce = ConcurrentHashMap.newKeySet();
        final List<String> lines = new ArrayList<>();
        String greeting = "INFO {\"client_ip\":\"::1\",\"jetstream\":true}";
        String onlyAnswer = "";
        int cutAfter = Integer.MAX_VALUE;
        boolean waitsForALine;
        boolean isCatchingUp;
        boolean listLags;
        boolean listFails;
        private int sent;

        JsonNode settings() {
            return streams.getOrDefault(STREAM, JSON.missingNode());
        }

        List<String> published() {
            return lines.stream().filter(line -> line.startsWith("PUB ")).toList();
        }

        String everything() {
            return String.join("\n", lines);
        }

        void serve(ServerSocket listener) {
            sent = 0;
            try (Socket socket = listener.accept()) {
                socket.setTcpNoDelay(true);
                BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
                if (waitsForALine) {
                    lines.add(in.readLine());
                }
                send(socket, greeting);
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    lines.add(line);
                    if (line.equals("PING")) {
                        boolean isKnown = lines.get(lines.size() - 2).contains("hunter2");
                        send(socket, isKnown ? "PONG" : "-ERR 'Authorization Violation'");
                    } else if (line.startsWith("PUB ")) {
                        List<String> words = List.of(line.split(" ", -1));
                        send(socket, "PING\r\nINFO {}\r\n" + frame(words.get(2), answer(words.get(1), in.readLine())));
                    }
                }
            } catch (IOException ignored) {
                // The client has gone, or the answer was cut.
            }
        }

        private void send(Socket socket, String line) throws IOException {
            byte[] bytes = (line + "\r\n").getBytes(UTF_8);
            socket.getOutputStream().write(bytes, 0, Math.min(bytes.length, cutAfter - sent));
            sent += bytes.length;
            if (sent >= cutAfter) {
                socket.close();
            }
        }

        private static String frame(String inbox, String answer) {
            return answer.isEmpty()
                    ? "HMSG " + inbox + " 1 16 16\r\nNATS/1.0 503\r\n\r\n"
                    : "MSG " + inbox + " 1 " + answer.length() + "\r\n" + answer;
        }

        /** Empty if nobody listens. */
        private String answer(String subject, String body) throws IOException {
            if (!onlyAnswer.isEmpty()) {
                return onlyAnswer;
            }
            boolean isUp = streams.containsKey(STREAM) && !isCatchingUp;
            String name = subject.substring(subject.lastIndexOf('.') + 1);
            if (subject.contains(".INFO.")) {
                return isUp ? "{}" : error(10059, 404);
            } else if (subject.contains(".CREATE.")) {
                streams.put(name, JSON.readTree(body));
                return "{}";
            } else if (subject.contains(".DELETE.")) {
                streams.remove(name);
                return "{}";
            } else if (subject.endsWith(".NAMES")) {
                return listFails
                        ? error(10008, 503)
                        : JSON.writeValueAsString(Map.of("streams", listLags ? Set.of() : streams.keySet()));
            } else if (subject.contains(".MSG.GET.")) {
                int place = JSON.readTree(body).path("seq").asInt();
                String data = Base64.getEncoder()
                        .encodeToString(messages.get(place - 1).getBytes(UTF_8));
                return deniesOnce.remove(place) ? error(10037, 404) : "{\"message\":{\"data\":\"" + data + "\"}}";
            } else if (!isUp) {
                return "";
            }
            messages.add(body);
            return "{\"stream\":\"" + STREAM + "\",\"seq\":" + messages.size() + "}";
        }
    }
}
