package io.nonet.trial.internal.traffic;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.client.consul.Session;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.trial.internal.round.RecordRequests;
import io.nonet.trial.internal.round.ServiceProbe.Call;
import io.nonet.trial.internal.store.Failure;
import io.nonet.trial.internal.store.Store;
import io.nonet.trial.internal.traffic.ProbeClient.BadAnswer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import nonet.internal.okhttp3.HttpUrl;
import nonet.internal.okhttp3.Response;

/**
 * Uses any HTTP service as a store for numbered test records, with the write and read requests that the user has given. Its addresses are
 * those on the cluster's network.
 */
final class HttpRecords implements Store {
    private static final JsonMapper JSON = new JsonMapper();
    private static final long LONGEST_ANSWER = 16 << 20;
    private static final int LONGEST_NAME = 1000;
    private static final int NUMBERS = 1_000_000;

    private final RecordRequests requests;
    private final Call like;
    private final ProbeClient client;
    /** Ten digits that fit into 32 bits. No answer has them by chance, nor does the data of an earlier trial. */
    private final long base = (1000L + ThreadLocalRandom.current().nextInt(1000)) * NUMBERS;
    /** The request that reads each record. */
    private final Map<Long, ServiceRequest> reads = new ConcurrentHashMap<>();
    /** The record that got each name last. A service that has lost its records may give their names to new ones. */
    private final Map<ServiceRequest, Long> named = new ConcurrentHashMap<>();
    /** Whether an answer must have the record's number. Else its status tells. */
    private volatile boolean needsNumber;
    /** How often an answer has the number of a record that is not there, since it repeats the question. */
    private volatile long echoes;

    /** @param like has the headers of the service's check, and whether it uses TLS */
    HttpRecords(RecordRequests requests, Call like, ProbeClient client) {
        this.requests = requests;
        this.like = like;
        this.client = client;
        this.needsNumber = requests.readsAll();
    }

    /** Writes the first record, unless that is done, and makes sure that a read tells it from one that nobody wrote. */
    void open(InetSocketAddress address) throws IOException {
        try (HttpSession session = logIn(address)) {
            if (!reads.containsKey(FIRST)) {
                session.write(FIRST);
            }
            String answer = session.answer(requireNonNull(reads.get(FIRST)))
                    .filter(body -> !requests.readsAll() || has(body, FIRST))
                    .orElseThrow(() -> new BadAnswer("the read does not find the record that was just written"));
            needsNumber = has(answer, FIRST);
            long unwritten = NUMBERS - 1;
            ServiceRequest ofNothing = filled(requests.read(), unwritten, any -> text(unwritten));
            Optional<String> nothing = session.goodAnswer(ofNothing);
            if (!needsNumber && nothing.isPresent()) {
                throw new BadAnswer("the read also succeeds for a record that nobody wrote, and its answer lacks {n}");
            }
            long repeated = nothing.map(body -> times(body, unwritten)).orElse(0L);
            if (needsNumber && times(answer, FIRST) <= repeated) {
                throw new BadAnswer(
                        "the read also answers with {n} for a record that nobody wrote, so put {n} into the record's value");
            }
            echoes = repeated;
            if (!needsNumber) {
                session.write(unwritten - 1);
                if (!Objects.equals(named.get(requireNonNull(reads.get(FIRST))), FIRST)) {
                    throw new BadAnswer("two records get the same name, so put {n} into the body of the write");
                }
            }
        }
    }

    @Override
    public String protocol() {
        return "HTTP";
    }

    @Override
    public HttpSession logIn(InetSocketAddress address) {
        return new HttpSession(client.open(new Target("", address.getHostString(), address.getPort())));
    }

    private String text(long number) {
        return Long.toString(base + number);
    }

    private boolean has(String answer, long number) {
        return times(answer, number) > echoes;
    }

    private long times(String answer, long number) {
        String wanted = text(number);
        return IntStream.iterate(answer.indexOf(wanted), at -> at >= 0, at -> answer.indexOf(wanted, at + 1))
                .count();
    }

    private ServiceRequest filled(ServiceRequest request, long number, Function<MatchResult, String> fromAnswer) {
        UnaryOperator<String> fill = text -> RecordRequests.FROM_ANSWER
                .matcher(text.replace(RecordRequests.NUMBER, text(number)))
                .replaceAll(found -> Matcher.quoteReplacement(fromAnswer.apply(found)));
        String path = fill.apply(request.path()).replaceFirst("^/+", "/").replaceAll("\\s", "%20");
        return new ServiceRequest(request.service(), request.method(), path, fill.apply(request.body()));
    }

    /** What a placeholder stands for; empty if the answer lacks it. Of a location only path and query count, so no read leaves the instance. */
    private static String part(MatchResult placeholder, Response response, String body) {
        String field = placeholder.group(1);
        if (field == null) {
            HttpUrl url = Optional.ofNullable(response.header("Location"))
                    .map(response.request().url()::resolve)
                    .orElse(null);
            return url == null ? "" : url.encodedPath() + (url.encodedQuery() == null ? "" : "?" + url.encodedQuery());
        }
        if (field.isEmpty()) {
            return body.strip();
        }
        try {
            return JSON.readTree(body).at(field.replace('.', '/')).asText();
        } catch (JsonProcessingException e) {
            return "";
        }
    }

    final class HttpSession implements Session {
        private final ProbeClient.HttpConnection connection;

        HttpSession(ProbeClient.HttpConnection connection) {
            this.connection = connection;
        }

        @Override
        public void write(long number) throws IOException {
            try (Response response = connection.send(like.replacedBy(filled(requests.write(), number, any -> "")))) {
                String body = response.peekBody(LONGEST_ANSWER).string();
                if (response.code() >= 400) {
                    throw new BadAnswer(Integer.toString(response.code()));
                }
                // Only 302 and 303 lead to the result of a write. The others ask to send it again elsewhere.
                if (!response.isSuccessful() && response.code() != 302 && response.code() != 303) {
                    throw Failure.redirected(response.code());
                }
                ServiceRequest read = requests.read();
                for (MatchResult placeholder : RecordRequests.FROM_ANSWER
                        .matcher(read.path() + read.body())
                        .results()
                        .toList()) {
                    String name = part(placeholder, response, body);
                    if (name.isEmpty() || name.length() > LONGEST_NAME) {
                        throw new BadAnswer("the answer has no " + placeholder.group() + " that names the record");
                    }
                }
                ServiceRequest own = filled(read, number, placeholder -> part(placeholder, response, body));
                reads.put(number, own);
                named.put(own, number);
            } catch (IOException e) {
                throw Store.isReadOnly(e) ? e : new BadAnswer(client.reason(e));
            }
        }

        @Override
        public Set<Long> read(Set<Long> wanted) throws IOException {
            Set<Long> found = new HashSet<>();
            Optional<String> all = requests.readsAll() ? answer(requests.read()) : Optional.empty();
            for (long number : wanted) {
                ServiceRequest read = requireNonNull(reads.get(number));
                Optional<String> answer = requests.readsAll() ? all : answer(read);
                if (answer.isPresent()
                        && (needsNumber ? has(answer.get(), number) : Objects.equals(named.get(read), number))) {
                    found.add(number);
                }
            }
            return found;
        }

        /** A name that is made up may well get another error than 404. */
        private Optional<String> goodAnswer(ServiceRequest read) throws IOException {
            try (Response response = send(read)) {
                return response.isSuccessful()
                        ? Optional.of(response.peekBody(LONGEST_ANSWER).string())
                        : Optional.empty();
            }
        }

        /** Empty if the service says that it has no such record. */
        private Optional<String> answer(ServiceRequest read) throws IOException {
            try (Response response = send(read)) {
                if (response.code() == 404 || response.code() == 410) {
                    return Optional.empty();
                }
                if (!response.isSuccessful()) {
                    throw new BadAnswer("the read got " + response.code());
                }
                String body = response.peekBody(LONGEST_ANSWER).string();
                if (response.body().source().request(LONGEST_ANSWER + 1)) {
                    throw new BadAnswer("the answer to the read has more than 16 MiB");
                }
                return Optional.of(body);
            } catch (IOException e) {
                throw new BadAnswer(client.reason(e));
            }
        }

        private Response send(ServiceRequest read) throws IOException {
            try {
                return connection.send(like.replacedBy(read));
            } catch (IOException e) {
                // Some servers close a connection after each answer, without saying so.
                connection.close();
                return connection.send(like.replacedBy(read));
            }
        }

        @Override
        public void close() {
            connection.close();
        }
    }
}
