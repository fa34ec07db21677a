package io.nonet.histories.internal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.observe.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EdnHistoryTest {
    private static final String ASKED = "{:process 0, :type :invoke, :f :write, :value 3}\n";
    private static final String ANSWERED = "{:process 0, :type :ok, :f :write, :value 3}\n";

    @TempDir
    private Path folder;

    @Test
    void readsAHistoryOfJepsen() throws IOException {
        History history = read("""
                {:type :invoke, :f :write, :value 3, :time 24161403, :process 4, :index 0}
                {:type :info, :f :start-partition, :value nil, :time 25161403, :process :nemesis, :index 1}
                {:type :info, :f :write, :value 3, :time 5024161403, :process 4, :index 2, :error :timeout}
                #jepsen.history.Op{:type :invoke, :f :cas, :value [3 4], :time 5024161404, :process 9, :index 3}
                """);
        assertThat(history.model()).isEqualTo(Model.REGISTER);
        assertThat(history.problems()).isEmpty();
        assertThat(history.operations())
                .extracting(Operation::process, Operation::function, Operation::outcome, Operation::line)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("4", "write", Outcome.INFO, 1),
                        org.assertj.core.groups.Tuple.tuple("9", "cas", Outcome.INFO, 4));
    }

    @Test
    void theOldValueOfACasIsNoKey() throws IOException {
        History history = read(
                "{:process 0, :type :invoke, :f :cas, :value [1 nil]} {:process 0, :type :fail, :f :cas, :value [1 nil]}");

        assertThat(history.operations()).extracting(Operation::key).containsExactly(Optional.empty());
    }

    @Test
    void readsKeysFromTheValuesOfIndependentTests() throws IOException {
        History history = read("""
                [{:process 0, :type :invoke, :f :write, :value [7 3]} {:process 0, :type :ok, :f :write, :value [7 3]}
                 {:process 1, :type :invoke, :f :read, :value [8 nil]}, {:process 1, :type :ok, :f :read, :value [8 nil]}]
                """);
        assertThat(history.operations()).extracting(Operation::key).containsExactly(Optional.of("7"), Optional.of("8"));
        assertThat(history.operations().get(0).asked().intValue()).isEqualTo(3);
        assertThat(history.operations().get(1).asked().isNull()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "{:process 0 :type,                 h.edn:3: expected a map of EDN",
                "{:process 0 :type :ok :f :read} {:process,  h.edn:3: expected a map of EDN",
                "3,                                 `h.edn:3: expected a map of EDN, found 3`",
                "{:process 0 :type :what :f :read}, `h.edn:3: type: expected invoke, ok, fail or info, found what`"
            })
    void refusesInvalidEvents(String line, String words) {
        assertThatThrownBy(() -> read(ASKED + ANSWERED + line + "\n"))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "{:process 0, :ty", "{:process 0, :type :invoke, :f :write, :value [3 "})
    void readsEverythingBeforeTheLineThatIsCutOff(String last) throws IOException {
        assertThat(read(ASKED + ANSWERED + last).problems())
                .singleElement()
                .hasToString("line 3: is cut off; only the lines before it are judged");
        assertThat(read("[" + ASKED + ANSWERED + last).operations()).hasSize(1);
    }

    /** The layout of the EDN must not matter. */
    @Test
    void readsTheSameHistoryFromEdnAndJson() throws IOException {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<RandomEvent> events = RandomEvent.some(random);
            History json = read(
                    "h.jsonl",
                    String.join("\n", events.stream().map(RandomEvent::json).toList()) + "\n");
            History edn = read(RandomEvent.edn(events, random));
            assertThat(facts(edn)).as("seed %s", seed).isEqualTo(facts(json)).isNotEmpty();
            assertThat(edn.model()).isEqualTo(json.model());
            assertThat(edn.unjudged()).isEqualTo(json.unjudged());
        }
    }

    /** A damaged file is either read or refused with a message. */
    @Test
    void readsOrRefusesAnyText() throws IOException {
        int refused = 0;
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            StringBuilder text = new StringBuilder(RandomEvent.edn(RandomEvent.some(random), random));
            for (int i = 0; i < 3; i++) {
                text.setCharAt(random.nextInt(text.length()), "{}[]#:\"\\;0 e/M".charAt(random.nextInt(14)));
            }
            try {
                read(text.toString());
            } catch (HistoryException e) {
                refused++;
                assertThat(e).hasMessageContaining("h.edn");
            }
        }
        assertThat(refused).isBetween(100, 999);
    }

    @Test
    void refusesDeeplyNestedEdn() {
        assertThatThrownBy(() -> read(ASKED + "{:process 0, :value " + "[".repeat(1_000_000)))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("too deep");
    }

    private History read(String text) throws IOException {
        return read("h.edn", text);
    }

    private History read(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        return Histories.read(file, Optional.empty());
    }

    private static List<String> facts(History history) {
        List<String> facts = new ArrayList<>();
        for (Operation one : history.operations()) {
            facts.add(String.join(
                    " ",
                    one.process(),
                    one.function(),
                    one.key().toString(),
                    one.asked().toString(),
                    one.answered().toString(),
                    one.outcome().toString(),
                    one.invokedAt().toString()));
        }
        return facts;
    }
}
