package io.nonet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FindingTest {
    @Test
    void saysWhatToDoOnlyAboutAProblem() {
        assertThat(Finding.problem("kernel", "It has no nf_tables.", "Use another.")
                        .text())
                .isEqualTo("It has no nf_tables.\n  What to do: Use another.");
        assertThat(Finding.note("disk", "not checked").text()).isEqualTo("not checked");
    }
}
