package io.nonet.topology.settings.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HclTextTest {
    private static final List<String> VALUES = List.of(
            "1", "\"a, # } // /*\"", "\"${f(\"}\")}\"", "{ a = [1,\n2] }", "a ? b : c / 2", "f(<<E\n)\" # a\nE\n)");
    private static final List<String> GAPS = List.of("", " ", "/* = \" */", " /* )\n, */ ");

    @Test
    void findsTheAttributesThatWereWritten() {
        List<String> ends = List.of("\n", ", ", " # a = \"\n", " // a, {\r\n", " /* , */\n", "\r\n/* b = 1 */\n");
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            Map<String, String> written = new HashMap<>();
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(6); i > 0; i--) {
                String value = any(VALUES, random);
                written.put("k" + i, value);
                String name = random.nextBoolean() ? "k" + i : "\"k" + i + "\"";
                text.append(String.join(any(GAPS, random), name, any(List.of("=", ":"), random), value))
                        .append(any(ends, random));
            }
            assertThat(HclText.entries(text.toString())).as("%s", text).isEqualTo(written);
        }
    }

    @Test
    void findsTheArgumentsThatWereWritten() {
        List<String> commas = List.of(",", " # ,\n,", ", // )\r\n", "/* , */,/* \" */");
        Random random = new Random(3);
        for (int round = 0; round < 500; round++) {
            List<String> written = random.ints(random.nextInt(4), 0, VALUES.size())
                    .mapToObj(VALUES::get)
                    .toList();
            String text = "a = f(" + String.join(any(commas, random), written) + any(GAPS, random) + ")";

            assertThat(HclText.arguments(HclText.entries(text).getOrDefault("a", ""), "f(".length()))
                    .as("%s", text)
                    .isEqualTo(written);
        }
    }

    @Test
    void keepsWhatComesBeforeAnyDamage() {
        String characters = "a=:{}()\"$\\#/*<,\n ";
        Random random = new Random(2);
        for (int round = 0; round < 5000; round++) {
            String value = any(VALUES, random);
            String damage = random.ints(20, 0, characters.length())
                    .mapToObj(i -> characters.substring(i, i + 1))
                    .collect(Collectors.joining());

            assertThat(HclText.arguments(value + "," + damage, 0)).startsWith(value);
            assertThat(HclText.entries("k = " + value + "\n" + damage)).containsEntry("k", value);
            assertThat(HclText.code("var.k " + damage)).startsWith("var.k ");
        }
    }

    @Test
    void aNameInATextOrACommentIsNoCode() {
        String expression = "f(\"${var.a}/data.json $${b.c}\", <<E\nd.e \\${var.f}\nE\n) # local.g";

        assertThat(HclText.code(expression)).isEqualToIgnoringWhitespace("f(\"${var.a}\", <<E ${var.f} E)");
    }

    private static String any(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
