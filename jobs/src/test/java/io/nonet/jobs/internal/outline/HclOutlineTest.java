package io.nonet.jobs.internal.outline;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.outline.HclOutline.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HclOutlineTest {
    /** Each has what looks like the beginning or the end of a block. */
    private static final List<String> VALUES = List.of(
            "1",
            "\"a { b\"",
            "\"} \\\" ui {\"",
            "\"${join(\"}\", [\"{\"])} # no comment\"",
            "\"$${ ui\"",
            "\"%{ if a }}%{ endif }\"",
            "\"ends with \\\\\"",
            "{\n ui = { a = 1 }\n}",
            "[\n\"]\", # ]\n]",
            "f(\n1, /* ) */\n)",
            "<<EOT\nui {\n\"EOT\nEOT",
            "<<-END-1\n  }\n  END-1",
            "a << b");

    private static final List<String> COMMENTS = List.of("", "\n", "# ui {\n", "// \"\n", "/* }\nui { */ ");

    @Test
    void findsTheEntriesOfRandomFiles() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            StringBuilder text = new StringBuilder();
            List<Entry> expected = new ArrayList<>();
            body("", 3, random, text, expected);

            assertThat(HclOutline.of(text.toString())).as("%s", text).isEqualTo(expected);
            assertThat(HclOutline.of(text.toString().replace("\n", "\r\n")))
                    .as("with CRLF: %s", text)
                    .isEqualTo(expected);
        }
    }

    @Test
    void readsAnyPartOfAFile() {
        Random random = new Random(2);
        for (int i = 0; i < 500; i++) {
            StringBuilder text = new StringBuilder("\n");
            body("", 3, random, text, new ArrayList<>());
            int from = random.nextInt(text.length());
            String part = text.substring(from, random.nextInt(from, text.length()));

            assertThat(HclOutline.of(part)).allMatch(entry -> entry.line() <= part.split("\n", -1).length);
        }
    }

    @Test
    void readsBlocksOnOneLine() {
        assertThat(HclOutline.of("job \"a\" {\n  ui { description = \"}\" }\n  ui {}\n  type = 1\n}"))
                .extracting(Entry::name)
                .containsExactly(".job", "job.ui", "ui.description", "job.ui", "job.type");
    }

    @Test
    void readsOnAfterAQuotedNameAndACommentBeforeALabel() {
        assertThat(HclOutline.variables("env {\n\"a\" = 1\n}\nvariable /* old */ \"b\" {}"))
                .containsExactly("b");
    }

    private static void body(String parent, int depth, Random random, StringBuilder text, List<Entry> entries) {
        for (int left = random.nextInt(4); left > 0; left--) {
            text.append(COMMENTS.get(random.nextInt(COMMENTS.size())));
            String name = "name_" + random.nextInt(10);
            entries.add(new Entry(parent + "." + name, text.toString().split("\n", -1).length));
            int kind = depth == 0 ? 0 : random.nextInt(3);
            if (kind == 0) {
                text.append(name + " = " + VALUES.get(random.nextInt(VALUES.size())) + "\n");
            } else {
                text.append(kind == 1 ? name + " \"a{\" b {\n" : "dynamic \"" + name + "\" {\ncontent {\n");
                body(name, depth - 1, random, text, entries);
                text.append("}\n".repeat(kind));
            }
        }
    }
}
