package io.nonet.topology.settings.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.settings.internal.HclLexer.Dialect;
import io.nonet.topology.settings.internal.HclLexer.Kind;
import io.nonet.topology.settings.internal.HclLexer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class HclLexerTest {
    private static final List<String> PIECES =
            List.of("a| |\"|\\|#|//|/*|*/|${|%{|$|{|}|(|]|\n|\r\n|<<E\n|<<-F\r\n|\nE\n|\n F\r\n|😀".split("\\|", -1));

    private final Random random = new Random(1);
    private final List<Token> written = new ArrayList<>();

    @Test
    void findsTheTokensThatWereWritten() {
        for (int i = 0; i < 1000; i++) {
            written.clear();
            write(Kind.SPACE, any("\uFEFF", " \t"), 0, false);
            writeCode(0, false);
            String text = joined(written.stream());

            assertThat(HclLexer.tokens(text, Dialect.HCL2).toList())
                    .as("%s", text)
                    .isEqualTo(written);
            assertThat(HclLexer.find(text + ";", 0, ";")).as("%s", text).isEqualTo(text.length());
            assertThat(HclLexer.withoutComments(text)).hasSameSizeAs(text).doesNotContain("remark");
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void losesNoCharacterOfAnyText(Dialect dialect) {
        for (int i = 0; i < 2000; i++) {
            String text = random.ints(random.nextInt(20), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());

            assertThat(joined(HclLexer.tokens(text, dialect))).isEqualTo(text);
            assertThat(HclLexer.blank(text, dialect, token -> true))
                    .isEqualTo(text.replace("😀", "  ").replaceAll("[^\r\n]", " "));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HCL2 | "a${f("b")}c"    | a,b,c
            HCL1 | "a${f("b")}c"    | a${f("b")}c
            JSON | "a${f("b")}c"    | a${f(,)}c
            HCL2 | <<E~a~E ~E       | a~
            HCL1 | <<E~a~E ~E       | a~E ~
            HCL2 | "a~b = "c"       | a,c
            HCL2 | <<E~${#a}~E~"b"  | b
            HCL2 | <<E~a            | a
            HCL2 | /* "a"           | a
            """)
    void findsTheTextsOfEachDialectAndOfWrongFiles(Dialect dialect, String lines, String texts) {
        assertThat(HclLexer.tokens(lines.replace('~', '\n'), dialect))
                .filteredOn(token -> token.kind() == Kind.TEXT)
                .map(Token::text)
                .containsExactly(texts.replace('~', '\n').split(",", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"${", "[", "/* ", "<<E\n${", "<<E\n${/*\nE\n", "\\\"", "<<a"})
    @Timeout(value = 30, threadMode = ThreadMode.SEPARATE_THREAD)
    void aLongTextNeedsNeitherADeepStackNorQuadraticTime(String piece) {
        String text = piece.repeat(600_000 / piece.length());

        assertThat(HclLexer.find(text, 0, ";")).isEqualTo(text.length());
    }

    private void writeCode(int depth, boolean isInHeredoc) {
        for (int left = random.nextInt(4); left > 0; left--) {
            String remark = "remark ; " + any("\"", "}", "${", "<<E", "/*", "#", "😀") + any("", "\r");
            switch (random.nextInt(depth > 5 ? 3 : 6)) {
                case 0 -> write(Kind.WORD, any("var.a-b", "größe", "-1.5e+3"), depth, isInHeredoc);
                case 1 -> write(Kind.SYMBOL, any("=", "/", "<", "%", "😀"), depth, isInHeredoc);
                case 2 ->
                    write(
                            Kind.COMMENT,
                            any("#%s", "//%s", "/*%s*/", "/*/\n%s**/").formatted(remark),
                            depth,
                            isInHeredoc);
                case 3 -> {
                    String pair = any("()", "[]", "{}");
                    writeBetween(pair.substring(0, 1), pair.substring(1), depth, isInHeredoc);
                }
                case 4 -> {
                    write(Kind.OPENING, "\"", depth, isInHeredoc);
                    writeTemplate(any("\\\"", "\\\\"), depth + 1, isInHeredoc);
                    write(Kind.CLOSING, "\"", depth + 1, isInHeredoc);
                }
                default -> {
                    String marker = "E-" + depth;
                    write(Kind.OPENING, any("<<", "<<-") + marker + any("\n", "\r\n"), depth, isInHeredoc);
                    writeTemplate(any("\"", "\\", "\n" + marker + "x", marker) + "\n", depth + 1, true);
                    write(Kind.CLOSING, any("", " \t") + marker, depth + 1, true);
                    write(Kind.SPACE, any("\r", " "), depth, isInHeredoc);
                }
            }
            write(Kind.SPACE, "\n", depth, isInHeredoc);
        }
    }

    private void writeTemplate(String end, int depth, boolean isInHeredoc) {
        for (int left = random.nextInt(3); left >= 0; left--) {
            write(Kind.TEXT, any(";", "#", "//", "/*", "$${", "%%{", "$a", "}", "<<") + end, depth, isInHeredoc);
            if (left > 0) {
                writeBetween(any("${", "%{"), "}", depth, isInHeredoc);
            }
        }
    }

    private void writeBetween(String opening, String closing, int depth, boolean isInHeredoc) {
        write(Kind.SYMBOL, opening, depth, isInHeredoc);
        writeCode(depth + 1, isInHeredoc);
        write(Kind.SYMBOL, closing, depth + 1, isInHeredoc);
    }

    private void write(Kind kind, String text, int depth, boolean isInHeredoc) {
        int start = written.isEmpty() ? 0 : written.get(written.size() - 1).end();
        written.add(new Token(kind, text, start, depth, isInHeredoc));
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String joined(Stream<Token> tokens) {
        return tokens.map(Token::text).collect(Collectors.joining());
    }
}
