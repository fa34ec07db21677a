package io.nonet.reports.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFileEnd;
import io.nonet.reports.model.Lane.Bar;
import io.nonet.reports.model.Lane.Tone;
import io.nonet.reports.model.RunReport.Ending;
import io.nonet.reports.model.internal.Words;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PartsTest {
    @Test
    void aRecordThatIsCutOffIsIncompleteEvenWithAVerdict() {
        Ending ending =
                Ending.of(Optional.of(new RunFinished(Verdict.PASSED, "all held")), new RunFileEnd(7, true), false);
        assertThat(ending.complete()).isFalse();
        assertThat(ending.word()).isEqualTo("incomplete");
        assertThat(ending.reason()).contains("cut off in line 7");
    }

    @Test
    void mergedBarsHaveTheWorseToneAndCoverBoth() {
        Bar failed = new Bar(1, 9, Tone.UP, "a", "b").merged(new Bar(3, 4, Tone.FAILED, "c", "d"));
        assertThat(failed).isEqualTo(new Bar(1, 9, Tone.FAILED, "2 changes", "the worst: failed", 2));
        assertThat(failed.merged(failed).count()).isEqualTo(4);
        assertThat(failed.merged(new Bar(3, 4, Tone.UP, "c", "d")).tone()).isEqualTo(Tone.FAILED);
    }

    @Test
    void aBarEndsAfterItBegins() {
        assertThatThrownBy(() -> new Bar(2, 1, Tone.UP, "", "")).hasMessageContaining("expected an end after 2 ns");
    }

    @Test
    void aBarShortensLongTexts() {
        Bar bar = new Bar(0, 1, Tone.UP, "x".repeat(1000), "y".repeat(1000));
        assertThat(bar.label()).hasSize(80).endsWith("x…");
        assertThat(bar.detail()).hasSize(240).endsWith("y…");
    }

    @Test
    void neverCutsACharacterInHalf() {
        assertThat(Words.shortened("12345", 5)).isEqualTo("12345");
        assertThat(Words.shortened("123456", 5)).isEqualTo("1234…");
        assertThat(Words.shortened("123😀56", 5)).isEqualTo("123…");
    }
}
