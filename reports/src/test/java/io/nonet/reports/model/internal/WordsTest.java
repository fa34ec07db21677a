package io.nonet.reports.model.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Bound;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordsTest {
    @ParameterizedTest
    @CsvSource({
        "drain-called-complete-early, drain called complete early",
        "latency-p99, latency p99",
        "consul-0, consul-0",
        "consul-0 itself has every acknowledged write, consul-0 itself has every acknowledged write",
        "a one-way cut stays, a one-way cut stays"
    })
    void makesWordsOfNamesButKeepsSentences(String recorded, String name) {
        assertThat(Words.name(recorded)).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({
        "3.11471, s, 3.115 seconds",
        "1, s, 1 second",
        "0.5, ms, 0.5 milliseconds",
        "373, writes, 373 writes",
        "1, writes, 1 write",
        "20, requests/s, 20 requests per second"
    })
    void writesUnitsInWords(double value, String unit, String amount) {
        assertThat(Words.amount(value, unit)).isEqualTo(amount);
    }

    @Test
    void describesALimit() {
        assertThat(Words.limit(new Bound(14, "s", "formula"))).isEqualTo("at most 14 seconds");
    }
}
