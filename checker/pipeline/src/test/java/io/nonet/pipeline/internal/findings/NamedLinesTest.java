package io.nonet.pipeline.internal.findings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NamedLinesTest {
    @Test
    void noMessageIsAboutAComment() {
        String job = "job \"web\" {\n  driver = \"dokcer\"\n}\n";
        String text = "/*\n" + job + "*/\n" + job;

        assertThat(NamedLines.ofJob(text)).isEqualTo(6);
        assertThat(NamedLines.in(text, "missing driver dokcer")).containsExactly(7);
    }
}
