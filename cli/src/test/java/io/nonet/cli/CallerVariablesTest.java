package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The root POM hides the caller's settings from tests, and so from all that they start. {@code .ci/run} sets two for this test. */
class CallerVariablesTest {
    @Test
    void unitTestsInheritNoSettings() {
        assertThat(System.getenv().keySet())
                .filteredOn(name -> name.matches("(NONET|NOMAD_VAR)_.*"))
                .isEmpty();
    }
}
