package io.nonet.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.nonet.observe.internal.ObservationJson;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstantReaderTest {
    private static final String IN_THE_SAME_SECOND = "2026-03-01T12:00:00.5Z";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-01T12:00:00Z",
                "2026-03-01T12:00:00.1Z",
                "2026-03-01T12:00:00.000000001Z",
                "2026-03-01T12:00:00.123456789Z",
                "2026-03-01T12:00:01.020Z",
                "2026-03-02T12:00:00.5Z",
                "1969-12-31T23:59:59.25Z"
            })
    void readsTimesLikeTheFormatter(String text) throws JsonProcessingException {
        assertThat(time(text)).isEqualTo(Instant.parse(text));
        time(IN_THE_SAME_SECOND);
        assertThat(time(text)).isEqualTo(Instant.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-01T12:00:00.12a4Z",
                "2026-03-01T12:00:00.1234567891Z",
                "2026-03-01T12:00:00,5Z",
                "2026-03-01T12:00:00.5",
                "2026-03-01"
            })
    void refusesAnInvalidTimeEvenInAKnownSecond(String text) throws JsonProcessingException {
        time(IN_THE_SAME_SECOND);
        assertThatThrownBy(() -> time(text)).isInstanceOf(JsonProcessingException.class);
    }

    @Test
    void readsATimeInAnotherZone() throws JsonProcessingException {
        time(IN_THE_SAME_SECOND);
        assertThat(time("2026-03-01T12:00:00+01:00")).isEqualTo(Instant.parse("2026-03-01T11:00:00Z"));
    }

    private static Instant time(String text) throws JsonProcessingException {
        return ObservationJson.fromLine("{\"time\":\"" + text + "\",\"nanos\":1,\"type\":\"log-line\",\"node\":\"n\","
                        + "\"service\":\"s\",\"text\":\"t\"}")
                .time();
    }
}
