package io.nonet.pipeline.internal.terraform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HclTextTest {
    @Test
    void findsTheAttributesThatWereWritten() {
        List<String> values =
                List.of("1", "\"a, # }\"", "\"${f(\"}\")}\"", "{ a = [1,\n2] }", "a ? b : c", "f(<<E\n)\"\nE\n)");
        List<String> ends = List.of("\n", ", ", " # a = \"\n", "\r\n/* b = 1 */\n");
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            Map<String, String> written = new HashMap<>();
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(6); i > 0; i--) {
                String value = values.get(random.nextInt(values.size()));
                written.put("k" + i, value);
                text.append((random.nextBoolean() ? "k" + i + " = " : "\"k" + i + "\": ")
                        + value
                        + ends.get(random.nextInt(ends.size())));
            }
            assertThat(HclText.entries(text.toString())).as("%s", text).isEqualTo(written);
        }
    }

    @Test
    void readsAnyText() {
        String characters = "a=:{}()\"$\\#/*<,\n ";
        Random random = new Random(2);
        for (int round = 0; round < 5000; round++) {
            String text = random.ints(20, 0, characters.length())
                    .mapToObj(i -> characters.substring(i, i + 1))
                    .collect(Collectors.joining());

            assertThat(HclText.arguments(text, 0)).allMatch(text::contains);
            assertThat(HclText.entries(text)).hasSizeLessThan(text.length());
            assertThat(HclText.code(text)).hasSizeLessThanOrEqualTo(text.length());
        }
    }

    @Test
    void aNameInAStringIsNoCode() {
        assertThat(HclText.code("file(\"${var.a}/data.json\") # local.b"))
                .contains("var.a")
                .doesNotContain("data.json", "local.b");
    }
}
