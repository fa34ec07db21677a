package io.nonet.trial.internal.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Random advice in random files. The test writes and reads them with code of its own, which knows only the forms that it makes. */
class RandomEditsTest {
    private static final AdviceEditor EDITOR = AdviceEditorTest.editor("", "");
    private static final List<String> NAMES = List.of("a", "bb", "count", "shutdown_delay", "min_healthy_time");
    private static final List<String> BLOCKS = List.of("update", "restart", "network");
    private static final List<String> VALUES = List.of("1", "250", "true", "\"5s\"", "\"x { y\"", "\"} \\\" //\"");
    /** For attributes that no advice names. */
    private static final List<String> ODD_VALUES =
            List.of("var.x / 2", "\"${join(\"}\", [\"{\"])}\"", "<<EOT\nupdate {\ncount = 7\nEOT", "[\n1,\n]");

    /** @param wanted the values of the advice, by paths such as {@code /update/a} */
    private record Case(String file, String advice, Map<String, String> wanted, String merged) {}

    @Test
    void theFileHasTheAdviceAndNoOtherNewValue() {
        forCases(1, one -> {
            Map<String, String> expected = values(one.file());
            expected.putAll(one.wanted());
            assertThat(values(one.merged())).isEqualTo(expected);
        });
    }

    @Test
    void allOtherLinesStayInTheirOrder() {
        forCases(2, one -> {
            List<String> kept = one.file()
                    .lines()
                    .filter(line -> !one.advice().contains(line.strip().split(" ", -1)[0] + " "))
                    .map(line -> line.replaceAll(" +#", " #"))
                    .toList();
            assertThat(one.merged().replaceAll(" +#", " #").lines()).containsSubsequence(kept);
            assertThat(comments(one.merged())).isEqualTo(comments(one.file()));
        });
    }

    @Test
    void anAlignedFileStaysAligned() {
        forCases(3, one -> assertThat(one.merged()).isEqualTo(aligned(one.merged())));
    }

    @Test
    void theSameAdviceAgainChangesNothing() {
        forCases(4, one -> assertThat(EDITOR.merge(one.merged(), one.advice())).isEqualTo(one.merged()));
    }

    @Test
    void newLinesHaveTheFilesLineEndsAndIndentation() {
        forCases(5, one -> {
            assertThat(EDITOR.merge(one.file().replace("\n", "\r\n").strip(), one.advice()))
                    .isEqualTo(one.merged().replace("\n", "\r\n").strip());
            // A tab has another width, so comments are not aligned in the same way.
            assertThat(EDITOR.merge(withTabs(one.file()), one.advice())).isEqualTo(withTabs(one.merged()));
        });
    }

    private static String withTabs(String text) {
        return text.replaceAll("(?m)(?:^|\\G) {2}", "\t").replaceAll(" +# .*", "");
    }

    private static List<String> comments(String text) {
        return Pattern.compile("# .*")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static void forCases(long seed, Consumer<Case> check) {
        Random random = new Random(seed);
        for (int i = 0; i < 200; i++) {
            String file = aligned("job \"j\" {\n  group \"g\" {\n" + body(random, 2) + "  }\n}\n");
            Map<String, String> wanted = new TreeMap<>();
            StringBuilder advice = new StringBuilder("group \"g\" {\n" + advice(random, "", wanted));
            for (String block : some(random, BLOCKS, 0)) {
                advice.append(block + " {\n" + advice(random, "/" + block, wanted) + "}\n");
            }
            String lines = advice + "}";
            try {
                check.accept(new Case(file, lines, wanted, EDITOR.merge(file, lines)));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ", case " + i + ":\n" + file + lines, e);
            }
        }
    }

    private static String advice(Random random, String path, Map<String, String> wanted) {
        return some(random, NAMES, 1).stream()
                .map(name -> {
                    wanted.put(path + "/" + name, any(random, VALUES));
                    return name + " = " + wanted.get(path + "/" + name) + "\n";
                })
                .collect(Collectors.joining());
    }

    private static String body(Random random, int depth) {
        String indent = "  ".repeat(depth);
        List<String> statements = new ArrayList<>();
        some(random, NAMES, 0).forEach(name -> statements.add(name + " = " + any(random, VALUES) + comment(random)));
        some(random, List.of("odd", "another_odd_attribute"), 0)
                .forEach(name -> statements.add(name + " = " + any(random, ODD_VALUES)));
        for (String block : depth > 2 ? List.<String>of() : some(random, BLOCKS, 0)) {
            statements.add(block
                    + switch (random.nextInt(4)) {
                        case 0 -> " {}";
                        case 1 -> " { " + any(random, NAMES) + " = " + any(random, VALUES) + " }";
                        default -> " {" + comment(random) + "\n" + body(random, depth + 1) + indent + "}";
                    }
                    + comment(random));
        }
        Collections.shuffle(statements, random);
        return statements.stream()
                .map(one -> any(random, List.of("", "", "", "\n", indent + "# count = 9 {\n")) + indent + one + "\n")
                .collect(Collectors.joining());
    }

    private static String comment(Random random) {
        return random.nextInt(3) == 0 ? " # note " + random.nextInt(100) : "";
    }

    private static String any(Random random, List<String> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static List<String> some(Random random, List<String> all, int least) {
        List<String> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, random.nextInt(least, Math.min(all.size(), 3) + 1));
    }

    /** The lines, of which a heredoc is one. */
    private static List<String> lines(String text) {
        return new ArrayList<>(List.of(text.split("(?<!<<EOT|^update \\{|\nupdate \\{|count = 7)\n", 0)));
    }

    private static Map<String, String> values(String text) {
        Map<String, String> values = new TreeMap<>();
        List<String> path = new ArrayList<>();
        for (String line : lines(text)) {
            String code = line.replaceFirst(" *# .*", "").strip();
            Matcher found = Pattern.compile("(?s)(?:(\\w+) \\{ )?(\\w+) += (.*?)(?: })?")
                    .matcher(code);
            if (found.matches()) {
                String block = found.group(1) != null ? "/" + found.group(1) : path.size() > 2 ? "/" + path.get(2) : "";
                assertThat(values.put(block + "/" + found.group(2), found.group(3)))
                        .as("another value for %s", code)
                        .isNull();
            } else if (code.endsWith("{")) {
                path.add(code.split(" ", -1)[0]);
            } else if (code.equals("}")) {
                path.remove(path.size() - 1);
            }
        }
        assertThat(path).isEmpty();
        return values;
    }

    /** With the equals signs of successive lines in one column, and then their comments. */
    private static String aligned(String text) {
        List<String> lines = lines(text);
        align(lines, Pattern.compile("(?s)( *\\w+) +(= (?!\\[).*)"));
        align(lines, Pattern.compile("( *[^ #][^#]*?) +(# .*)"));
        return String.join("\n", lines) + "\n";
    }

    private static void align(List<String> lines, Pattern cells) {
        for (int from = 0; from < lines.size(); from++) {
            List<Matcher> chain = lines.stream()
                    .skip(from)
                    .map(cells::matcher)
                    .takeWhile(Matcher::matches)
                    .toList();
            int width = chain.stream().mapToInt(one -> one.end(1)).max().orElse(0);
            for (Matcher one : chain) {
                lines.set(from++, one.group(1) + " ".repeat(width - one.end(1) + 1) + one.group(2));
            }
        }
    }
}
