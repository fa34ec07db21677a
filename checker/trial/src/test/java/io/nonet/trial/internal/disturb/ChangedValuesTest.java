package io.nonet.trial.internal.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangedValuesTest {
    @ParameterizedTest
    @CsvSource({
        "true, false",
        "30s, \\d+s",
        "8081, \\d{4}",
        "10.0.0.9, [\\d.]{8}",
        "c0ffea, \\p{XDigit}{6}",
        "'[1]', \\[1][ ]",
        "'', .+"
    })
    void anotherValueKeepsTheForm(String value, String form) {
        assertThat(ChangedValues.other(value)).isNotEqualTo(value).matches(form);
    }
}
