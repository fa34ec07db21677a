package io.nonet.trial.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * Requests and their answers in the text protocol of NATS.
 *
 * <p>The library jnats does not fit a {@link SessionSocket}. It connects and reads in threads of its own, and it sends the password to whatever
 * greets like NATS, which the ports for routes and leaf nodes do too.
 */
final class NatsConnection {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int MAX_BYTES = 1 << 20;
    private static final int GREETING_MILLIS = 250;

    private final Socket socket;
    private final InputStream in;
    private final String inbox = "_INBOX." + UUID.randomUUID() + ".";
    private long requests;
    private String serverName = "";
    private boolean isInCluster;

    private NatsConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    /** Logs in, if this is the client port of a server with JetStream. A login without a user has a token as its password. */
    static NatsConnection open(SessionSocket wire, Login login) throws IOException {
        NatsConnection connection = new NatsConnection(wire.connect());
        connection.logIn(login);
        return connection;
    }

    private void logIn(Login login) throws IOException {
        boolean isSilent = isSilent();
        if (isSilent) {
            // The port for monitoring waits for a line of HTTP, and refuses this one. A client port that is merely slow
            // takes it as
            // the start of the command, and the line break as white space before the JSON.
            send("CONNECT \n");
        }
        String greeting = line();
        JsonNode server = greeting.startsWith("INFO ") ? JSON.readTree(greeting.substring(5)) : JSON.missingNode();
        // Routes, gateways and leaf nodes get a greeting too, but not their own address.
        if (!server.has("client_ip")) {
            throw Failure.closed();
        }
        if (!server.path("jetstream").asBoolean()) {
            throw Failure.keepsNothing();
        }
        serverName = server.path("server_name").asText();
        isInCluster = server.has("cluster");
        if (server.path("tls_required").asBoolean()) {
            throw Failure.rejected("the server requires TLS");
        }
        ObjectNode options = JSON.createObjectNode()
                .put("name", "nonet")
                .put("verbose", false)
                .put("headers", true)
                .put("no_responders", true);
        if (!login.user().isEmpty()) {
            options.put("user", login.user()).put("pass", login.password());
        } else if (!login.password().isEmpty()) {
            options.put("auth_token", login.password());
        }
        send((isSilent ? "" : "CONNECT ") + options + "\r\nPING\r\n");
        if (!command().equals("PONG")) {
            throw Failure.closed();
        }
        send("SUB " + inbox + "* 1\r\n");
    }

    String serverName() {
        return serverName;
    }

    boolean isInCluster() {
        return isInCluster;
    }

    private boolean isSilent() throws IOException {
        socket.setSoTimeout(GREETING_MILLIS);
        try {
            in.mark(1);
            if (in.read() < 0) {
                throw Failure.closed();
            }
            in.reset();
            return false;
        } catch (SocketTimeoutException e) {
            return true;
        } finally {
            socket.setSoTimeout(0);
        }
    }

    /** The answer, which is a missing node if nobody listens to the subject. */
    JsonNode request(String subject, String body) throws IOException {
        return request(subject, List.of(body)).get(0);
    }

    /** Sends all requests at once, and returns their answers in the same order. */
    List<JsonNode> request(String subject, List<String> bodies) throws IOException {
        Map<String, Integer> open = new HashMap<>();
        List<JsonNode> answers = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (String body : bodies) {
            String replyTo = inbox + ++requests;
            open.put(replyTo, answers.size());
            answers.add(JSON.missingNode());
            text.append("PUB " + subject + " " + replyTo + " " + body.getBytes(UTF_8).length + "\r\n" + body + "\r\n");
        }
        send(text.toString());
        while (!open.isEmpty()) {
            // MSG subject id [reply] size, or HMSG subject id [reply] size-of-headers size
            List<String> words = List.of(command().split(" +", -1));
            boolean hasHeaders = words.get(0).equals("HMSG");
            if (words.size() < 4 || !(hasHeaders || words.get(0).equals("MSG"))) {
                throw Failure.closed();
            }
            int headers = hasHeaders ? size(words.get(words.size() - 2)) : 0;
            int size = size(words.getLast());
            byte[] message = in.readNBytes(size);
            if (headers > size || !line().isEmpty()) {
                throw Failure.closed();
            }
            // Two servers may answer one request during an election.
            Integer index = open.remove(words.get(1));
            if (index != null) {
                answers.set(index, JSON.readTree(message, headers, size - headers));
            }
        }
        return answers;
    }

    private static int size(String word) throws Failure {
        if (!word.matches("\\d{1,7}") || Integer.parseInt(word) > MAX_BYTES) {
            throw Failure.closed();
        }
        return Integer.parseInt(word);
    }

    /** The next line that is more than upkeep. The addresses in a later INFO are of no use to a wire. */
    private String command() throws IOException {
        while (true) {
            String line = line();
            if (line.startsWith("-ERR")) {
                throw failure(line.toLowerCase(Locale.ROOT));
            } else if (line.equals("PING")) {
                send("PONG\r\n");
            } else if (!line.startsWith("INFO ") && !line.equals("+OK")) {
                return line;
            }
        }
    }

    /** The protocol's errors have no codes. */
    private static Failure failure(String error) {
        if (error.contains("permissions violation")) {
            return Failure.notAllowed();
        }
        if (error.contains("authorization violation")) {
            return Failure.loginRefused();
        }
        return error.contains("connections exceeded") ? Failure.unavailable("too many connections") : Failure.closed();
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.size() > MAX_BYTES) {
                throw Failure.closed();
            }
            line.write(next);
        }
        return line.toString(UTF_8).strip();
    }

    private void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }
}
