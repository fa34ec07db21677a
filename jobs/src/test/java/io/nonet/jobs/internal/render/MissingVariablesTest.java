package io.nonet.jobs.internal.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.model.TemplateLanguage;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MissingVariablesTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            TERRAFORM ; memory = ${m}                                     ; {"m":300}
            TERRAFORM ; a = "$${NOMAD_DC} ${upper(b.c)}"                  ; {"b":{"c":"placeholder"}}
            TERRAFORM ; datacenters = ${jsonencode(d)}                    ; {"d":["placeholder"]}
            TERRAFORM ; %{ if ! quiet ~}                                  ; {"quiet":true}
            TERRAFORM ; %{ for k, v in e }${k} = "${v}"%{ endfor }        ; {"e":{"placeholder":"placeholder"}}
            JINJA     ; {% for p in ps %} static = {{ p['n'] }}           ; {"ps":[{"n":18080}]}
            JINJA     ; count = {{ n | default(2) }}                      ; {}
            JINJA     ; {% raw %}{{ key }}{% endraw +%}driver = "{{ d }}" ; {"d":"docker"}
            JINJA     ; {% set a = 1 %}{{ a }}                            ; {}
            LEVANT    ; [[ with .web ]] count = [[ .n ]][[ end ]]         ; {"web":{"n":1}}
            LEVANT    ; count = [[ or .n 1 ]]                             ; {}
            ENVSUBST  ; image = "${NOMAD_DC}/$IMAGE:${meta.tag}"          ; {"IMAGE":"placeholder"}
            """)
    void aPlaceholderFitsItsPlace(TemplateLanguage language, String line, String placeholders) {
        assertThat(MissingVariables.of(language, line).toString()).isEqualTo(placeholders);
    }

    @Test
    void anyTextGivesOnlyNamesThatAreWordsOfIt() {
        String[] pieces =
                "${ %{ } {{ }} {% %} [[ ]] for in if range with end a B .c $d := , ( ) ' \" \\ | ? . \n".split(" ", -1);
        Random random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            String text = random.ints(30, 0, pieces.length)
                    .mapToObj(i -> pieces[i] + (random.nextBoolean() ? " " : ""))
                    .collect(Collectors.joining());
            for (TemplateLanguage language : TemplateLanguage.values()) {
                assertThat(MissingVariables.of(language, text).properties())
                        .as(text)
                        .allMatch(gap -> gap.getKey().matches("\\w+") && text.contains(gap.getKey()));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[[", "${A-", "{{ a.", "<<A\n", " ", "a", "\\\"", "[[ range .a ]]\n"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aHostileMegabyteComesToAnEnd(String piece) {
        String text = piece.repeat((1 << 20) / piece.length());

        assertThat(TemplateLanguage.of(TemplateLine.hcl(text))).isNotEqualTo(Optional.of(TemplateLanguage.PACK));
        for (TemplateLanguage language : TemplateLanguage.values()) {
            assertThat(Recipe.advice(language, "web", text, Map.of())).hasLineCount(1);
        }
    }
}
