package io.nonet.jobs.internal.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariablePlaceholdersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            type = string                                    | cron = var.a           | "0 0 * * *"
            type = number                                    | memory = var.a         | 256
            type = number                                    | b = var.a + 1          | 1
            /* type = bool */ type = number                  | memory = var.a // MB   | 256
            type = bool                                      | b = var.a              | false
            description = "}"                                | datacenters = var.a    | ["dc1"]
            description = "}"                                | datacenters = [var.a]  | "dc1"
            type = string                                    | volumes = ["${var.a}/b:/c"] | "placeholder"
            type = list(string)                              | dns_servers = var.a    | ["192.0.2.1"]
            type = map(number)                               | b = var.a["x"]         | {"x" = 1}
            type = object({ port = number, b = set(bool) })  | c = var.a.port         | {"port" = 8080, "b" = [false]}
            """)
    void aValueFitsTheTypeAndTheUse(String declaration, String use, String value) {
        String filled = VariablePlaceholders.fill(
                "variable \"a\" { " + declaration + " }\njob \"j\" {\n  " + use + "\n}\n", List.of("a"));

        assertThat(filled).containsOnlyOnce("variable").contains("default = " + value + "\n");
    }

    @Test
    void aDeclarationInACommentIsLeftAlone() {
        String comment = "/*\nvariable \"a\" { type = bool }\n*/\n";

        assertThat(VariablePlaceholders.fill(comment + "variable \"a\" { type = number }", List.of("a")))
                .startsWith(comment)
                .endsWith("default = 1\n}\n");
    }

    @Test
    void whatFollowsAVariableStaysOnItsLineWhateverIsInIt() {
        Random random = new Random(3);
        List<String> lines = List.of(
                "type = list(object({\n a = string # }\n b = map(any)\n}))",
                "description = <<E\n}\nE",
                "# {",
                "/* }\n */",
                "validation {\n condition = var.a != \"${\"}\"}\"\n}",
                "",
                "description = \"\\\"}\"");
        for (int i = 0; i < 300; i++) {
            String hcl = random.ints(random.nextInt(5), 0, lines.size())
                    .mapToObj(lines::get)
                    .collect(Collectors.joining("\n", "variable a {\n", "\n}\njob \"j\" {}"));

            List<String> filled =
                    VariablePlaceholders.fill(hcl, List.of("a")).lines().toList();

            int job = (int) hcl.lines().count() - 1;
            assertThat(filled.subList(0, job)).as(hcl).allMatch(String::isEmpty);
            assertThat(filled.get(job)).isEqualTo("job \"j\" {}");
            assertThat(VariablePlaceholders.fill(hcl.substring(0, random.nextInt(hcl.length())), List.of("a")))
                    .isNotNull();
        }
    }
}
