package io.nonet.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.support.internal.MessageText;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class HumanTextTest {
    @ParameterizedTest
    @CsvSource({"PT71H59M, 2 d 23 h", "PT5H12M3S, 5 h 12 min", "PT12M3S, 12 min", "PT40.9S, 40 s", "PT-2H, 2 h 0 min"})
    void formatsDurations(Duration duration, String words) {
        assertThat(MessageText.duration(duration)).isEqualTo(words);
    }

    @Test
    void formatsSingularAndPlural() {
        assertThat(MessageText.count(1, "machine")).isEqualTo("1 machine");
        assertThat(MessageText.count(0, "machine")).isEqualTo("0 machines");
    }

    @ParameterizedTest
    @CsvSource({"90s, PT90S", "2m, PT2M", "72h, PT72H", "3d, PT72H", "1h30m, PT90M", "250ms, PT0.25S"})
    void parsesDurations(String text, Duration duration) {
        assertThat(HumanText.parseDuration(text)).isEqualTo(duration);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "s", "5 s", "-5s", "1.5h", "5S", "99999999999s"})
    void refusesInvalidDurations(String text) {
        assertThatThrownBy(() -> HumanText.parseDuration(text))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("'" + text + "'");
    }
}
