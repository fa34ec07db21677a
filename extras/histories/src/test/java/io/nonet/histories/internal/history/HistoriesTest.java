package io.nonet.histories.internal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.observe.Freshness;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Outcome;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.RunFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoriesTest {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2030-01-01T00:00:00Z"), ZoneOffset.UTC);

    @TempDir
    private Path folder;

    @Test
    void readsAFileOfEvents() throws IOException {
        Path file = Files.write(folder.resolve("h.jsonl"), HistoryFileTest.sample());
        assertThat(Histories.read(file, Optional.empty()).operations()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE"})
    void refusesUtf16(Charset charset) throws IOException {
        Path file = Files.write(folder.resolve("h.jsonl"), HistoryFileTest.sample(), charset);

        assertThatThrownBy(() -> Histories.read(file, Optional.empty()))
                .isInstanceOf(HistoryException.class)
                .hasMessage(file + ":1: it is in UTF-16; save it as UTF-8");
    }

    @Test
    void readsTheRequestsOfARun() {
        Timeline timeline = new Timeline(CLOCK, () -> 0);
        timeline.record(new RunStarted(
                "id",
                "name",
                CLOCK.instant(),
                Optional.empty(),
                List.of(),
                Map.of(),
                Map.of(),
                "./nonet",
                Optional.empty()));
        timeline.record(request("a", "write", "k", "1", Outcome.INFO, 10, 5));
        timeline.record(request("a", "read", "k", "1", Outcome.OK, 15, 5));
        timeline.record(request("b", "submit-job", "job", "{}", Outcome.OK, 12, 5));
        timeline.record(request("b", "write", "k", "2", Outcome.OK, 20, 0));
        try (RunFile file = RunFile.create(folder.resolve("run.json"))) {
            timeline.addListener(file);
        }

        History history = Histories.read(folder, Optional.empty());

        assertThat(history.operations()).extracting(Operation::line).containsExactly(2, 3, 5);
        Operation read = history.operations().get(1);
        assertThat(read.before(history.operations().get(2))).isTrue();
        assertThat(read.answered().asInt()).isEqualTo(1);
        assertThat(read.target()).contains("agent");
        assertThat(read.freshness()).map(Freshness::mode).contains("stale");
        assertThat(history.operations().get(0).completed()).isEqualTo(Operation.OPEN);
        assertThat(history.problems()).isEmpty();
    }

    @Test
    void splitsTheValueOfAWatchIntoRequestAndAnswer() {
        Timeline timeline = Timeline.start(Clock.systemUTC());
        timeline.record(request("w", "watch", "k", "[4,5,3]", Outcome.OK, 1, 2));
        timeline.record(request("w", "watch", "k", "[5,null,null]", Outcome.INFO, 4, 2));
        History history = Histories.of(timeline.snapshot(), Model.WATCH);
        assertThat(history.operations())
                .extracting(operation -> operation.asked() + " " + operation.answered())
                .containsExactly("4 [5,3]", "5 [null,null]");
    }

    @Test
    void refusesTooManyOperations() throws IOException {
        Path events = Files.write(
                folder.resolve("h.jsonl"),
                Stream.of("a", "b", "c")
                        .map("{\"process\":\"%s\",\"type\":\"invoke\",\"f\":\"write\",\"value\":1}"::formatted)
                        .toList());
        assertThat(Histories.read(events, Optional.empty(), 3).operations()).hasSize(3);
        assertThatThrownBy(() -> Histories.read(events, Optional.empty(), 2))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("h.jsonl:3: there are more than 2 operations", "split the file by key");

        Timeline timeline = new Timeline(CLOCK, () -> 0);
        timeline.record(new RunStarted(
                "id",
                "name",
                CLOCK.instant(),
                Optional.empty(),
                List.of(),
                Map.of(),
                Map.of(),
                "./nonet",
                Optional.empty()));
        timeline.record(request("a", "write", "k", "1", Outcome.OK, 10, 5));
        timeline.record(request("a", "write", "k", "2", Outcome.OK, 20, 5));
        Path run = folder.resolve("run.json");
        try (RunFile file = RunFile.create(run)) {
            timeline.addListener(file);
        }
        assertThat(Histories.read(run, Optional.empty(), 2).operations()).hasSize(2);
        assertThatThrownBy(() -> Histories.read(run, Optional.empty(), 1))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("run.json:3: there are more than 1 operations");
    }

    @Test
    void saysWhatToDoIfTheMemoryIsTooSmall() {
        assertThatThrownBy(() -> Histories.inMemory("h.jsonl", () -> {
                    throw new OutOfMemoryError("Java heap space");
                }))
                .isInstanceOf(HistoryException.class)
                .hasMessageContainingAll("h.jsonl: is too large for the", "split it by key", "-Xmx8g");
    }

    @Test
    void namesAMissingFile() {
        assertThatThrownBy(() -> Histories.read(folder.resolve("none"), Optional.empty()))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("none: there is no such file");
        assertThatThrownBy(() -> Histories.read(folder, Optional.empty()))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("run.json: there is no such file");
    }

    private static Request request(
            String client, String operation, String key, String value, Outcome outcome, long start, long latency) {
        return new Request(
                client,
                operation,
                "agent",
                Optional.of(key),
                Optional.of(value),
                outcome,
                start,
                Duration.ofNanos(latency),
                Optional.empty(),
                Optional.of(new Freshness("stale", Optional.of(3L), Optional.of(Duration.ZERO), Optional.of(true))));
    }
}
