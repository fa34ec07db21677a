package io.nonet.trial.internal.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.round.RecordRequests;
import io.nonet.trial.internal.round.ServiceProbe.Call;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.store.Ledger;
import io.nonet.trial.internal.store.Store;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Against a server on this computer, which keeps what it gets under the paths of its requests. */
class HttpRecordsTest {
    private final Map<String, String> kept = new ConcurrentHashMap<>();
    private final MockWebServer follower = new MockWebServer();
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                answer(exchange);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        follower.close();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        String name = "r" + kept.size();
        Optional<String> answer = switch (exchange.getRequestMethod() + " " + path.replaceFirst("(?<=.)/.*", "")) {
            case "PUT /files" -> Optional.of(kept.computeIfAbsent(path, any -> body));
            case "POST /files", "POST /json" -> {
                kept.put("/files/" + name, body);
                exchange.getResponseHeaders().add("Location", "http://elsewhere.invalid/files/" + name);
                yield Optional.of(path.equals("/json") ? "{\"file\":{\"id\":\"" + name + "\"}}" : name + "\n");
            }
            case "GET /all" -> Optional.of(String.join(",", kept.values()));
            case "GET /echo" -> Optional.of(path + " = " + kept.get(path.replace("echo", "files")));
            case "GET /page" -> Optional.of("Welcome");
            case "GET /search" -> Optional.of(kept.getOrDefault(path.replace("search", "files"), "nothing"));
            default -> Optional.ofNullable(kept.get(path));
        };
        byte[] bytes = answer.orElse("none").getBytes(UTF_8);
        exchange.sendResponseHeaders(answer.isPresent() ? 200 : 404, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT /files/{n} hello -> GET /files/{n}",
                "PUT /files/{n} a -> b {n} -> GET /search/{n}",
                "PUT /files/{n} {n} -> GET /echo/{n}",
                "POST /files hello -> GET /files/{answer}",
                "POST /files hello -> GET {location}",
                "web POST /json {\"n\": {n}} -> GET /files/{answer.file.id}",
                "POST /files note={n} -> GET /all"
            })
    void countsTheRecordsThatAreGone(String requests) throws IOException {
        Ledger ledger = new Ledger(open(requests));
        Set<String> first = Set.copyOf(kept.keySet());
        try (Store.Session session = ledger.store().logIn(server.getAddress())) {
            for (int i = 0; i < 3; i++) {
                ledger.write(session);
            }
        }

        assertThat(ledger.reading().read(List.of(server.getAddress()))).isEqualTo(new Ledger.Count(3, 0, 0));
        kept.remove(kept.keySet().stream()
                .filter(path -> !first.contains(path))
                .findAny()
                .orElseThrow());
        assertThat(ledger.reading().read(List.of(server.getAddress()))).isEqualTo(new Ledger.Count(3, 1, 0));
    }

    @Test
    void aRecordWhoseNameWasGivenToAnotherIsLost() throws IOException {
        Ledger ledger = new Ledger(open("POST /files hello -> GET /files/{answer}"));
        try (Store.Session session = ledger.store().logIn(server.getAddress())) {
            ledger.write(session);
            kept.clear();
            for (int i = 0; i < 5; i++) {
                ledger.write(session);
            }
        }

        assertThat(ledger.reading().read(List.of(server.getAddress()))).isEqualTo(new Ledger.Count(6, 1, 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT /files/{n} hello -> GET /page/{n}",
                "PUT /files/{n} hello -> GET /echo/{n}",
                "PUT /files/{n} hello -> GET /other/{n}",
                "PUT /other/{n} hello -> GET /files/{n}",
                "PUT /files/{n} hello -> GET /all",
                "POST /files hello -> GET /files/{answer.id}"
            })
    void requestsThatWouldShowNoLossAreRefused(String requests) {
        assertThatThrownBy(() -> open(requests)).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT /files/{n} hunter2",
                "GET /files/{n} -> GET /files/{n}",
                "PUT /files hunter2 -> GET /files",
                "PUT /files hunter2 -> GET /files/{n}",
                "PUT /files/{answer} {n}hunter2 -> GET /files/{n}",
                "PUT files/{n} -> GET /files/{n}"
            })
    void aWrongFormIsRefusedWithoutItsBody(String requests) {
        assertThatThrownBy(() -> RecordRequests.parse(requests, ServiceRequest::parse))
                .isInstanceOf(JobFileException.class)
                .hasMessageStartingWith("--records")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void anyTextIsReadOrRefused() {
        List<String> words =
                List.of("PUT", "GET", "web", "/a/{n}", "/a", "{n}", "->", "{answer}", "{location}", " ", "\n", "$1");
        Random random = new Random(7);
        int read = 0;
        for (int i = 0; i < 20_000; i++) {
            String middle = random.ints(random.nextInt(5), 0, words.size())
                    .mapToObj(words::get)
                    .collect(Collectors.joining(" "));
            try {
                RecordRequests requests =
                        RecordRequests.parse("PUT /a/{n} " + middle + " GET /a/{n}", ServiceRequest::parse);
                assertThat(requests.write().path()).isEqualTo("/a/{n}");
                read++;
            } catch (JobFileException e) {
                assertThat(e).hasMessageStartingWith("--records");
            }
        }
        assertThat(read).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"301, 0", "302, 1", "303, 1", "304, 0", "307, 0", "308, 0"})
    void onlyARedirectToTheResultAcknowledgesAWrite(int status, int acknowledged) throws IOException {
        Ledger ledger = new Ledger(open("PUT /files/{n} hello -> GET /files/{n}"));

        writer(ledger, redirecting(status)).request(0);

        assertThat(ledger.reading().read(List.of(server.getAddress())).acknowledged())
                .isEqualTo(acknowledged);
    }

    @Test
    void aWriteThatAFollowerRedirectsGoesToAnotherInstance() throws IOException {
        Ledger ledger = new Ledger(open("PUT /files/{n} hello -> GET /files/{n}"));

        assertThat(writer(ledger, redirecting(307), server.getAddress())
                        .request(0)
                        .error())
                .isEmpty();

        assertThat(ledger.reading().read(List.of(server.getAddress()))).isEqualTo(new Ledger.Count(1, 0, 0));
    }

    private InetSocketAddress redirecting(int status) throws IOException {
        MockResponse redirect = new MockResponse.Builder()
                .code(status)
                .addHeader("Location", "/leader")
                .build();
        // The search for a writer may ask it again.
        follower.enqueue(redirect);
        follower.enqueue(redirect);
        follower.start(InetAddress.getLoopbackAddress(), 0);
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), follower.getPort());
    }

    private static WriteClient writer(Ledger ledger, InetSocketAddress... instances) {
        List<Target> targets = Stream.of(instances)
                .map(one -> new Target("node", one.getHostString(), one.getPort()))
                .toList();
        return new WriteClient(ledger, Target::socketAddress, () -> targets, () -> 0);
    }

    private HttpRecords open(String text) throws IOException {
        RecordRequests requests = RecordRequests.parse(text, ServiceRequest::parse);
        Call call = TestingGroups.probe("{'Type':'http'}").call();
        HttpRecords records = new HttpRecords(
                requests,
                call,
                new ProbeClient(call, linger -> new Socket(), Optional::empty, Duration.ofSeconds(30), () -> 0));
        records.open(server.getAddress());
        return records;
    }
}
