package io.nonet.jobs.internal.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentLinesTest {
    private static final Pattern GUARD = Pattern.compile(" \\| print \\| regexReplaceAll `(.*?)` `(.*?)`");

    /** An exclamation mark stands for the guard, and a semicolon for a line break. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{ key \"a\"! }};B={{ key \"b\" }};# {{ key \"c\" }}",
                "{{ $a := key \"a\" | trimSpace }}{{ $a! -}}",
                "{{ range $k, $v := nomadVar \"a\" }}{{ $v! }};{{ end }}",
                "{{ range safeTree \"a\" }}APP_{{ .Key! }}=\"{{ .Value }}\";{{ end }}",
                "{{ if .A }}A=1{{ else }}{{ .B! }}{{ end }}",
                "{{ if .A }}A=1{{ end }}{{ .B! }}",
                "A={{ range .A }}{{ . }}{{ else }}{{ .B }}{{ end }}{{ .C }}",
                "{{/* a = b */}}{{ .A! }};{{ template \"a\" . }}{{ $a = 1 }}"
            })
    void guardsWhatMayBeginALine(String marked) {
        String text = marked.replace(';', '\n');

        assertThat(GUARD.matcher(named(text.replace("!", ""))).replaceAll("!")).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "placeholder, true",
        "PLACEHOLDER, true",
        "placeholdea, true",
        "placeholder/placeholder=1, true",
        "{}, true",
        "<nil>, true",
        "A=placeholder, false",
        "PLACEHOLDER=1, false",
        "a mistake of the user, false"
    })
    void theGuardNamesOnlyPlaceholders(String printed, boolean isNamed) {
        Matcher guard = GUARD.matcher(named("{{ . }}"));

        assertThat(guard.find()).isTrue();
        assertThat(printed.replaceAll(guard.group(1), guard.group(2)))
                .isEqualTo(isNamed ? "PLACEHOLDER=" + printed : printed);
    }

    @Test
    void leavesOtherTemplatesAlone() {
        String text = "placeholder\n{{ key \"a\" }}";

        assertThat(GoTemplate.read(text, "", "", false, Map.of())
                        .withNamedPlaceholders(any -> true)
                        .text())
                .isEqualTo(text);
    }

    @Test
    void onlyAddsToAnyTextAndKeepsItsCalls() {
        List<String> parts = List.of(
                "{{",
                "}}",
                "{{ key \"a\" }}",
                "{{ end }}",
                "{{ else }}",
                "{{ if . }}",
                "=",
                "\n",
                "#",
                " ",
                "x-y",
                "\"",
                "/*");
        Random random = new Random(60);
        for (int i = 0; i < 2000; i++) {
            String text = random.ints(12, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            GoTemplate template = GoTemplate.read(text, "", "", true, Map.of());

            GoTemplate named = template.withNamedPlaceholders(any -> true);

            assertThat(GUARD.matcher(named.text()).replaceAll("").replace("PLACEHOLDER=", ""))
                    .isEqualTo(text);
            assertThat(named.calls()).as(text).hasSameSizeAs(template.calls());
        }
    }

    private static String named(String text) {
        return GoTemplate.read(text, "", "", true, Map.of())
                .withNamedPlaceholders(any -> false)
                .text();
    }
}
