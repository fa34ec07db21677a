package io.nonet.support.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MessageTextTest {
    @Test
    void neverSplitsACharacter() {
        assertThat(MessageText.shortened("ab😀😀", 3)).isEqualTo("ab😀…");
        assertThat(MessageText.shortened("ab😀", 3)).isEqualTo("ab😀");
        assertThat(MessageText.withoutMiddle("😀abc😀", 1, 1)).isEqualTo("😀 … 😀");
    }

    @Test
    void namesTheLastOfAListRatherThanCountIt() {
        assertThat(MessageText.some(List.of("a", "b", "c"), 2)).isEqualTo("a, b, c");
        assertThat(MessageText.some(List.of("a", "b", "c", "d"), 2)).isEqualTo("a, b and 2 more");
    }

    @Test
    void oneLineHasNoControlCharacters() {
        assertThat(MessageText.oneLine(" a\r\n\tb\u001bc ")).isEqualTo("a b c");
    }
}
