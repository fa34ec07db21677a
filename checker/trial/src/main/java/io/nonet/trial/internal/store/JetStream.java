package io.nonet.trial.internal.store;

import static io.nonet.client.internal.JsonNodes.valuesOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.consul.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;

/** The {@link Protocol} of NATS with JetStream. Test records are acknowledged messages in a file stream, with up to three replicas. */
final class JetStream implements Protocol {
    private static final String API = "$JS.API.STREAM.";
    private static final String MARK = "end";
    private static final int MAX_REPLICAS = 3;
    /** The requests that are under way at a time. A server drops its whole queue of them at 10,000. */
    private static final int BATCH = 500;
    /** A server may hear of a new stream before it hears who takes its messages. */
    private static final int ATTEMPTS = 10;

    // The values of err_code, from server/errors.json of nats-server.
    private static final int NO_PEERS = 10005;
    private static final int NO_MEMORY = 10028;
    private static final int NO_MESSAGE = 10037;
    private static final int OFF_FOR_ACCOUNT = 10039;
    private static final int NO_STORAGE = 10047;
    private static final int NO_STREAM = 10059;
    private static final int NO_CLUSTER = 10074;
    private static final int STREAM_OFFLINE = 10118;

    @Override
    public String name() {
        return "NATS JetStream";
    }

    @Override
    public boolean isServedBy(RunningTask task) {
        return task.runs("nats-server");
    }

    @Override
    public List<Login> logins(RunningTask task) {
        return NatsLogins.of(task);
    }

    @Override
    public Session logIn(SessionSocket wire, Login login, Records records) throws IOException {
        return new Messages(wire, NatsConnection.open(wire, login), records);
    }

    private static final class Messages implements Session {
        private final SessionSocket wire;
        private final NatsConnection nats;
        private final String stream;
        private final int replicas;
        private boolean hasSeenStream;

        Messages(SessionSocket wire, NatsConnection nats, Records records) {
            this.wire = wire;
            this.nats = nats;
            this.stream = records.name();
            this.replicas = Math.max(1, Math.min(records.instances(), MAX_REPLICAS));
        }

        @Override
        public void write(long number) throws IOException {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                // Asks first: a message without a stream gets no answer at all if a client of the job listens to every
                // subject.
                if (!hasSeenStream && isMissing()) {
                    create(stream, replicas);
                }
                hasSeenStream = publish(Long.toString(number)).isPresent();
                if (hasSeenStream) {
                    return;
                }
            }
            throw noLeader();
        }

        /**
         * Asks for each message by its place, which only the stream's leader answers. A consumer might be put on a replica that lags.
         */
        @Override
        public Set<Long> read() throws IOException {
            if (!hasStore()) {
                // A member may only lag. The next write finds out, and creates the stream anew if it is lost.
                if (nats.isInCluster()) {
                    throw noLeader();
                }
                return new HashSet<>();
            }
            Set<Long> numbers = new HashSet<>();
            List<Long> gaps = fetch(LongStream.range(1, mark()).boxed().toList(), numbers);
            if (!gaps.isEmpty()) {
                // A leader that was elected meanwhile may not have stored them yet.
                mark();
                fetch(gaps, numbers);
            }
            return numbers;
        }

        @Override
        public boolean hasStore() throws IOException {
            JsonNode info = nats.request(API + "INFO." + stream, "");
            if (error(info) == NO_STREAM) {
                return false;
            }
            require(info);
            return true;
        }

        /** A leader acknowledges a mark only if it has a majority, and has stored all that came before. */
        private long mark() throws IOException {
            return publish(MARK).orElseThrow(JetStream::noLeader);
        }

        /** Adds the records at these places, and returns the places that have no message. */
        private List<Long> fetch(List<Long> places, Set<Long> numbers) throws IOException {
            List<Long> gaps = new ArrayList<>();
            for (int from = 0; from < places.size(); from += BATCH) {
                wire.renew();
                List<Long> batch = places.subList(from, Math.min(from + BATCH, places.size()));
                List<JsonNode> answers = nats.request(
                        API + "MSG.GET." + stream,
                        batch.stream().map(place -> "{\"seq\":" + place + "}").toList());
                for (int i = 0; i < batch.size(); i++) {
                    if (error(answers.get(i)) == NO_MESSAGE) {
                        gaps.add(batch.get(i));
                        continue;
                    }
                    String data = require(answers.get(i)).at("/message/data").asText();
                    String text = new String(Base64.getDecoder().decode(data), UTF_8);
                    if (!text.equals(MARK)) {
                        numbers.add(Long.valueOf(text));
                    }
                }
            }
            return gaps;
        }

        /** The message's place in the stream; empty if no server took it. */
        private OptionalLong publish(String text) throws IOException {
            JsonNode answer = nats.request(subject(stream), text);
            if (answer.isMissingNode()) {
                return OptionalLong.empty();
            }
            long place = require(answer).path("seq").asLong();
            if (place < 1 || !answer.path("stream").asText().equals(stream)) {
                throw Failure.unavailable("the server did not take the message");
            }
            return OptionalLong.of(place);
        }

        /**
         * Whether the cluster has no such stream for certain. "Not found" also comes from a server that has not caught up after its
         * start. So this creates another stream for a moment: a list of names with that one has all older streams too. Only for writes.
         */
        private boolean isMissing() throws IOException {
            if (hasStore()) {
                return false;
            }
            String witness = stream + "_" + UUID.randomUUID().toString().substring(0, 8);
            create(witness, 1);
            JsonNode list = nats.request(API + "NAMES", "{\"subject\":\"" + subject("*") + "\"}");
            nats.request(API + "DELETE." + witness, "");
            wire.renew();
            List<String> names = valuesOf(require(list).path("streams"))
                    .map(JsonNode::asText)
                    .toList();
            if (!names.contains(witness)) {
                throw noLeader();
            }
            return !names.contains(stream);
        }

        /** Safe to repeat, since the settings are the same. */
        private void create(String name, int copies) throws IOException {
            ObjectNode settings = JsonNodeFactory.instance
                    .objectNode()
                    .put("name", name)
                    .put("storage", "file")
                    .put("num_replicas", copies);
            settings.putArray("subjects").add(subject(name));
            require(nats.request(API + "CREATE." + name, settings.toString()));
            wire.renew();
        }

        private String subject(String name) {
            return stream + "." + name;
        }

        @Override
        public boolean leads() throws IOException {
            JsonNode leader = nats.request(API + "INFO." + stream, "").at("/cluster/leader");
            return leader.isTextual() && leader.asText().equals(nats.serverName());
        }

        @Override
        public void logOut() {
            // Closing the socket is enough.
        }
    }

    private static int error(JsonNode answer) {
        return answer.at("/error/err_code").asInt();
    }

    private static JsonNode require(JsonNode answer) throws Failure {
        if (answer.isMissingNode()) {
            throw noLeader();
        }
        if (!answer.has("error")) {
            return answer;
        }
        throw switch (error(answer)) {
            case OFF_FOR_ACCOUNT -> Failure.rejected("the account of the job's user has no JetStream");
            case NO_CLUSTER -> Failure.rejected("the job's servers do not form a cluster");
            case NO_MEMORY, NO_STORAGE -> Failure.full();
            case NO_PEERS -> Failure.unavailable("too few servers for the stream's replicas");
            case NO_STREAM, STREAM_OFFLINE -> noLeader();
            default ->
                answer.at("/error/code").asInt() == 503
                        ? Failure.unavailable("JetStream is unavailable")
                        : Failure.rejected("the server answered with error " + error(answer));
        };
    }

    private static Failure noLeader() {
        return Failure.unavailable("the stream has no leader");
    }

    @Override
    public Optional<Failure> explain(Exception thrown) {
        return Optional.empty();
    }
}
