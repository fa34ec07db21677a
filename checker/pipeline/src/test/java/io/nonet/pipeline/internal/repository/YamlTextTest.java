package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class YamlTextTest {
    @Test
    void anyTextThatNonetWritesIsReadAsThatText() {
        Random random = new Random(63);
        List<String> parts = List.of(
                "a", "1", " ", "'", "\"", "\\", "#", ": ", "- ", "\n", "\t", "\u0000", "\u0085", "\u202e", "é", "😀",
                "{", "]", "*", "&", "null", "~", ",");
        for (int i = 0; i < 2000; i++) {
            String text = random.ints(1 + random.nextInt(6), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            String file = YamlText.comment(text) + "\ndefaults:\n  render: " + YamlText.of(text);

            assertThat(new JobsReader("", file, Path.of(""), List.of()).defaults.render)
                    .contains(text);
        }
    }
}
