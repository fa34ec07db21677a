package io.nonet.jobs.internal.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VariableFileTextTest {
    private static final List<String> VALUES = List.of(
            "1",
            "\"tag = 2\" # tag = 3",
            "[\n  \"a\",\n]",
            "{\n  tag = \"inner\"\n}",
            "<<-EOT\n  tag = 4\n  EOT",
            "\"${\"tag\"}\"");

    @Test
    void blanksAVariableWhateverItsValueAndItsNeighboursAre() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            String before = "tags = " + any(random) + "\n";
            String own = "tag = " + any(random) + "\n";
            String after = "my-tag = " + any(random) + (random.nextBoolean() ? "\n" : "");

            assertThat(VariableFileText.without(Set.of("tag"), before + own + after))
                    .isEqualTo(before + own.replaceAll("[^\n]", " ") + after);
        }
    }

    @Test
    void removesAVariableFromJson() {
        assertThat(VariableFileText.without(Set.of("tag"), "{\"tag\": 1, \"meta\": {\"tag\": 2}}"))
                .isEqualTo("{\"meta\":{\"tag\":2}}");
    }

    @Test
    void leavesBrokenJsonToNomad() {
        assertThat(VariableFileText.without(Set.of("tag"), "{\"tag\": ")).isEqualTo("{\"tag\": ");
    }

    private static String any(Random random) {
        return VALUES.get(random.nextInt(VALUES.size()));
    }
}
