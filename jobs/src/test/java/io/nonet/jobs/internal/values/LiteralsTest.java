package io.nonet.jobs.internal.values;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LiteralsTest {
    private static final List<String> PIECES = List.of(
            "a", "Z9", " ", "\"", "\\", "#", "//", "/*", "*/", "${", "%{", "}", "{", "[", "=", ":", ",", "<<EOT", "ä",
            "😀", "\t", "'", "?");

    private final Random random = new Random(1);

    @Test
    void findsEachValueOfAnyFileInHcl() {
        for (int i = 0; i < 500; i++) {
            List<String> values = new ArrayList<>();
            String end = random.nextBoolean() ? "\n" : "\r\n";
            String file = IntStream.range(0, 3)
                    .mapToObj(n -> comment(end) + "name" + n + " = " + hcl(3, end, values) + end)
                    .collect(Collectors.joining());

            Literals literals = new Literals(file);

            assertThat(literals.values.stream().map(String::strip)).as(file).containsAll(values);
            assertThat(literals.keys).as(file).contains("name0", "name1", "name2");
        }
    }

    @Test
    void findsEachValueOfAnyFileInJson() throws JsonProcessingException {
        for (int i = 0; i < 500; i++) {
            List<String> values = List.of(text() + "\n\b", text(), text());
            String file = new ObjectMapper()
                    .writer()
                    .withFeatures(
                            i % 2 == 0 ? JsonWriteFeature.ESCAPE_NON_ASCII : JsonWriteFeature.ESCAPE_FORWARD_SLASHES)
                    .writeValueAsString(
                            Map.of("a", values.get(0), "b", List.of(Map.of(text(), values.get(1)), values.get(2))));

            assertThat(new Literals(file).values).as(file).containsAll(values);
        }
    }

    @Test
    void readsAnyText() {
        List<String> pieces = Stream.concat(
                        PIECES.stream(), Stream.of("\n", "\nEOT\n", "<<-EOT\n", "\\u", "\\UFFFFFFFF", "1e99", "$", "-"))
                .toList();
        for (int i = 0; i < 3000; i++) {
            String file = join(pieces, 30) + "\n";
            assertThat(new Literals(file).values).as(file).doesNotContainNull();
        }
        assertThat(new Literals("\"${".repeat(2000)).values).isNotEmpty();
    }

    @Test
    void findsWhatNomadComputes() {
        assertThat(new Literals("a = \"one-${\"two\"}-three\"\nb = true ? \"yes\" : \"no\"\nc = 1.2345678e8").values)
                .contains("one-two-three", "yes", "no", "123456780", "1.2345678e8");
    }

    @Test
    void findsTheValuesOfAWrongFile() {
        assertThat(new Literals("a = \"not closed\nb = not-quoted\nc = <<EOT\nno end").values)
                .contains("not closed", "not-quoted", "no end");
    }

    private String hcl(int depth, String end, List<String> values) {
        String text = "v" + text() + "v";
        String escaped = text.replace("${", "$${").replace("%{", "%%{");
        return switch (random.nextInt(depth == 0 ? 4 : 6)) {
            case 0 -> {
                values.add(text + "\n" + text);
                String quoted = escaped.replace("\\", "\\\\").replace("\"", "\\\"");
                yield '"' + quoted + "\\n" + quoted.replace("ä", "\\u00E4").replace("😀", "\\U0001F600") + '"';
            }
            case 1 -> {
                values.add(text + end + text);
                yield "<<EOT" + end + escaped + end + escaped + end + "EOT" + end;
            }
            case 2 -> {
                values.add(text + "\n  " + text);
                yield "<<-END" + end + "  " + escaped + end + "    " + escaped + end + "  END" + end;
            }
            case 3 -> {
                String number = Long.toString(random.nextLong()) + random.nextInt(1000);
                values.add(number);
                yield number;
            }
            case 4 -> "[" + hcl(depth - 1, end, values) + "," + comment(end) + hcl(depth - 1, end, values) + "]";
            default ->
                "{" + comment(end) + "a = " + hcl(depth - 1, end, values) + end + "\"b\" : " + comment(end)
                        + hcl(depth - 1, end, values) + "}";
        };
    }

    private String comment(String end) {
        return List.of("", "# it's \"" + end, "// <<EOT" + end, "/* \" " + end + " */")
                .get(random.nextInt(4));
    }

    private String text() {
        return join(PIECES, 8);
    }

    private String join(List<String> pieces, int most) {
        return random.ints(1 + random.nextInt(most), 0, pieces.size())
                .mapToObj(pieces::get)
                .collect(Collectors.joining());
    }
}
