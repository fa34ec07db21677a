package io.nonet.support.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Utf8Test {
    private static final String TEXT = "name: x\r\n# Köln\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"", TEXT, "\uFEFF" + TEXT, "\uFFFD"})
    void keepsEachCharacter(String text) throws IOException {
        assertThat(Utf8.decode(text.getBytes(UTF_8))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-16, it is in UTF-16; save it as UTF-8",
        "x-UTF-16LE-BOM, it is in UTF-16; save it as UTF-8",
        "UTF-16LE, it is in UTF-16; save it as UTF-8",
        "UTF-16BE, it is in UTF-16; save it as UTF-8",
        "ISO-8859-1, line 2 is not in UTF-8; save the file as UTF-8"
    })
    void namesAnotherEncodingWhichASearchStillFinds(Charset charset, String problem) {
        byte[] bytes = TEXT.getBytes(charset);

        assertThatThrownBy(() -> Utf8.decode(bytes)).hasMessage(problem);
        assertThat(Utf8.forSearch(bytes)).startsWith("name: x\r\n");
    }

    @Test
    void refusesABinaryFile() {
        assertThatThrownBy(() -> Utf8.decode(new byte[] {0x7f, 'E', 'L', 'F', 0, 0}))
                .hasMessage("it is a binary file, not text in UTF-8");
    }
}
