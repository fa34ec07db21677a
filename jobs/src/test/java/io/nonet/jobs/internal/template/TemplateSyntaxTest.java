package io.nonet.jobs.internal.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateSyntaxTest {
    private static final List<String> PLAIN = List.of(
            "text }} {\n",
            "{{ key \"a}}\\\"\" | toUpper }}",
            "{{- /* {{ end */ -}}",
            "{{ `{{ if` }}",
            "{{ '{' }}",
            "{{ $a := (add -1 2.5e3) }}{{ $a.Field }}",
            "{{ (secret \"a\").Data.b | sprig_trim }}",
            "{{ template \"t\" $ }}");

    private static final List<String> OPENING =
            List.of("{{ if not true }}", "{{- range $i, $e := ls \"a\" -}}{{ $e }}", "{{with .A}}{{else if nil}}");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{ key \"a\"",
                "{{ key \"a\" } {{ . }}",
                "{{ key \"a }}\n}}",
                "{{ else }}",
                "{{- }}",
                "{{ env 'HOME' }}",
                "{{ if . }}{{ else if }}{{ end }}",
                "{{ if }}{{ end }}",
                "{{ $labels.job }}",
                "{{ (len . }}"
            })
    void findsWhatGoRefuses(String text) {
        assertThat(syntax(text).error()).isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        true  | A=1~B: 2
        true  | {{ if . }}~  B~{{ end }}
        true  | A="one~
        false | A="it's"~  # B: 2~ ~C=
        false | A="{{ . }}~{{ key "lines" }}
        false | A={{ . -}}~ rest
        false | NAME~{{- . }}=1
        false | {{/*~words~*/}}
        false | {{ define "a" }}~words~{{ end }}
        """)
    void findsTheLinesThatSetNoVariable(boolean isRefused, String lines) {
        assertThat(GoTemplate.read(lines.replace('~', '\n'), "", "", true, Map.of())
                        .wrongVariable()
                        .isPresent())
                .isEqualTo(isRefused);
    }

    @Test
    void goesByTheDelimitersOfItsTemplate() {
        TemplateSyntax syntax = GoTemplate.read("{{ $a }} [[ kye `a` ]]", "[[", "]]", false, Map.of())
                .syntax();

        assertThat(syntax.error()).isEmpty();
        assertThat(syntax.unknownFunctions()).containsExactly("kye");
    }

    @Test
    void takesAnyRightTextAndMissesNoEnd() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            String text = block(random, 3);

            assertThat(syntax(text).error()).as(text).isEmpty();
            assertThat(syntax(text).unknownFunctions()).as(text).isEmpty();
            assertThat(syntax(text + "{{ end }}").error()).as(text).isPresent();
            assertThat(syntax(text.substring(0, 2 + random.nextInt(text.length() - 2)))
                            .error())
                    .as(text)
                    .isPresent();
        }
    }

    private static String block(Random random, int depth) {
        StringBuilder text = new StringBuilder(OPENING.get(random.nextInt(OPENING.size())));
        for (int parts = random.nextInt(4); parts > 0; parts--) {
            text.append(
                    depth > 0 && random.nextBoolean()
                            ? block(random, depth - 1)
                            : PLAIN.get(random.nextInt(PLAIN.size())));
        }
        return text + "{{ end }}";
    }

    private static TemplateSyntax syntax(String text) {
        return GoTemplate.read(text, "", "", false, Map.of()).syntax();
    }
}
