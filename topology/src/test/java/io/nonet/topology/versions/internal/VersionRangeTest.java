package io.nonet.topology.versions.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VersionRangeTest {
    @ParameterizedTest
    @CsvSource({
        "'', 0.1.0, true",
        ">= 1.4, 1.4.0, true",
        ">= 1.4, 1.3.16, false",
        ">= 1.4, 1.10.5, true",
        "< 1.10, 1.9.7, true",
        "< 1.10, 1.10.0, false",
        "< 1.10, 1.10.0-rc1, false",
        "'>= 1.4.3, < 1.10', 1.4.2, false",
        "'>= 1.4.3, < 1.10', 1.6.1-own.0123456789ab, true",
        "'>= 1.4.3, < 1.10', 2.0.0, false"
    })
    void comparesNumbers(String range, String version, boolean contained) {
        assertThat(new VersionRange(range).contains(version)).isEqualTo(contained);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.4", "> 1.4", ">= 1", ">= 1.4,", "~> 1.4", ">= 1.4 < 1.10", ">= 1..4"})
    void rejectsOtherTexts(String text) {
        assertThatThrownBy(() -> new VersionRange(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("expected a ");
    }
}
