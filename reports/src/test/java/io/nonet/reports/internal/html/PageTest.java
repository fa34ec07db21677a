package io.nonet.reports.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.reports.TestingRun;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageTest {
    @Test
    void makesControlCharactersVisibleInTheNameOfACluster() {
        String page = Page.ofCluster("<b>" + TestingRun.CONTROL_CHARACTERS);
        assertThat(TestingRun.controlCharacters(page)).isEmpty();
        assertThat(page).contains("<h1>Cluster &lt;b&gt;\\u001b[31m");
    }

    @Test
    void saysHowManyRowsAreMissing() {
        assertThat(Page.rows(Collections.nCopies(112, "x"))).hasSize(100);
        assertThat(Page.missingRows(Collections.nCopies(112, "x"))).startsWith("and 12 more in run.json");
        assertThat(Page.missingRows(Collections.nCopies(100, "x"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "incomplete", "unsupported", "vacuous", "inconclusive"})
    void onlyAPassedRunLooksPassed(String verdict) {
        assertThat(Page.icon(verdict)).isNotEqualTo(Page.icon("passed"));
    }
}
