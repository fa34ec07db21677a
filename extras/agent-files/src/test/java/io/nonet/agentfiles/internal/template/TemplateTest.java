package io.nonet.agentfiles.internal.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.topology.TopologyException;
import io.nonet.topology.profiles.internal.AgentText.Line;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateTest {
    private static final JsonNode VALUES = YamlValues.read("""
            is_on: yes
            three: 3
            role: server
            hosts: [a, b]
            meta: &meta {rack: r1}
            merged: {own: 1, <<: *meta}
            escaped: '{{ hosts | join("\\n") }}'
            empty: "{% if not is_on %}x{% endif %}"
            folded: >
              {{ three }}
            grace: "{{ three * 10 }}s"
            again: "{{ again }}"
            secret: !vault |
              abc
            """);

    private static List<Line> fill(String text, Language language) {
        Scope scope = new Scope(
                Map.of(),
                (name, inner) -> Optional.ofNullable(VALUES.get(name)).map(value -> Template.filled(value, inner)));
        return Template.fill("", Line.of(text), language, scope);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '`', textBlock = """
            JINJA ¦ {{ grace }} ¦ 30s
            JINJA ¦ {{ nothing | default('9s') }} {{ three | default(1) }} ¦ 9s 3
            JINJA ¦ {{ (role == 'server' and is_on) | lower }} ¦ true
            JINJA ¦ {{ 'x' if role in ['client', 'both'] else hosts | length // 2 + 1 }} ¦ 2
            JINJA ¦ {{ nothing is defined }} {{ meta.rack is not defined }} ¦ False False
            JINJA ¦ [{% for h in hosts %}"{{ h }}"{% if not loop.last %},{% endif %}{% endfor %}] ¦ ["a","b"]
            JINJA ¦ {% set c = joiner("-") %}{% for h in hosts %}{{ c() }}{{ h }}{% endfor %} ¦ a-b
            JINJA ¦ {% for k, v in meta.items() %}{{ k }}={{ v }}{% endfor %} ¦ rack=r1
            JINJA ¦ {% set n = three + 2 %}{{ n }}{# no #}{% raw %}{{ ip }}{% endraw %} ¦ 5{{ ip }}
            JINJA ¦ {% if nothing and false %}x{% endif %}{{ nothing or three }} ¦ *
            JINJA ¦ a = {% if nothing %}1{% else %}2{% endif %} ¦ a = *
            JINJA ¦ {{ secret | default('1s') }} {{ again }} {{ lookup('pipe', 'id') }} ¦ * * *
            JINJA ¦ {{ GetInterfaceIP "eth0" }} <%= @three %> {{ .role }} ¦ * 3 server
            ANSIBLE ¦ {{ merged | list | join }} {{ 'é' | to_json }} ¦ rackown "\\u00e9"
            ANSIBLE ¦ {{ meta | dictsort | join }} {{ hosts | comment }} {{ [1 + 'a'] | length }} ¦ * * *
            ANSIBLE ¦ {{ escaped }} ({{ empty }}) {{ empty | to_json }} {{ folded }} ¦ * () * *
            ANSIBLE ¦ {% for h in hosts %}{{ role | default('none') }}{% endfor %}{% set role = 1 %} ¦ **
            ANSIBLE ¦ {% raw %}a {%- endraw -%} b ¦ ab
            ANSIBLE ¦ {% macro m(n, s='-') %}{{ n }}{% if n > 1 %}{{ s }}{{ m(n - 1, s=s) }}{% endif %}{% endmacro %}{{ m(three) }} ¦ 3-2-1
            ANSIBLE ¦ {% macro m() %}{{ h | default('no') }}{% endmacro %}{% for h in hosts %}{{ m() }}{% endfor %} ¦ nono
            ANSIBLE ¦ {{ '/a/b' | dirname }} {{ '/a' | dirname }} ({{ 'a' | dirname }}{{ 'a' | indent(2, first=true) }}) ¦ /a / (  a)
            TERRAFORM ¦ ${jsonencode("<")} ${1.5 || is_on} ${length([meta.missing])} ¦ "\\u003c" * *
            TERRAFORM ¦ ${is_on ? "${three}s" : "no"} $${kept} ¦ 3s ${kept}
            TERRAFORM ¦ %{ for i, h in hosts ~} ${i}${h}%{ endfor } ${join("-", hosts)} ¦ 0a1b a-b
            TERRAFORM ¦ %{ if !is_on || three > 3 }x%{ else }y%{ endif } ${file("/etc/passwd")} ¦ y *
            """)
    void computesWhatIsKnownAndMarksTheRestAsMissing(Language language, String template, String filled) {
        assertThat(MissingValue.shown(Line.join(fill(template, language)))).isEqualTo(filled);
    }

    @Test
    void keepsBothBranchesOfAnUnknownConditionWithTheirLines() {
        List<Line> lines = fill("a\n{% if x %}\nb\n{% else %}\nc\n{% endif %}\nd", Language.JINJA);

        assertThat(lines.stream().filter(line -> !line.text().isEmpty()))
                .containsExactly(
                        new Line("a", 1, Set.of()),
                        new Line("b", 3, Set.of("x")),
                        new Line("c", 5, Set.of("x")),
                        new Line("d", 7, Set.of()));
    }

    @Test
    @Timeout(20)
    void endlessWorkBecomesAMissingValue() {
        String loops = "{% for h in hosts %}".repeat(40) + "x" + "{% endfor %}".repeat(40);
        String doubling = "{% set s = role %}" + "{% set s = s ~ s %}".repeat(60) + "{{ s }}";

        for (String template : List.of(
                loops,
                doubling,
                "{% macro m() %}{{ m() }}{{ m() }}{% endmacro %}{{ m() }}",
                "{{ " + "(".repeat(1500) + "1 }}",
                "{% if is_on %}".repeat(5000))) {
            assertThat(MissingValue.isIn(Line.join(fill(template, Language.JINJA))))
                    .isTrue();
        }
    }

    @Test
    @Timeout(60)
    void anyFolderGivesAClusterOrAMessage() {
        List<String> pieces = List.of(
                "{{",
                "}}",
                "{%",
                "%}",
                "${",
                "%{",
                "}",
                "{",
                "[",
                "]",
                "(",
                ")",
                "\"",
                "'",
                "\n",
                "\n",
                " ",
                " if ",
                " else ",
                " endif ",
                " for x in ",
                " endfor ",
                " macro x(x) ",
                " endmacro ",
                "x",
                "|",
                ".",
                ",",
                "=",
                "-",
                "\\",
                "$",
                "#",
                "<<EOF\n",
                "\nEOF\n",
                "cat > /etc/nomad.d/a.hcl ",
                "server { enabled = true }\n",
                "client {\n",
                "data_dir = ",
                "- hosts: all\n",
                "  content: |\n",
                "templatefile(\"nomad.tpl\", ",
                "echo '");
        List<String> names = List.of("nomad.hcl.j2", "nomad.tpl", "main.tf", "nomad.sh", "site.yml", "hosts");
        Random random = new Random(1);
        int clusters = 0;
        for (int round = 0; round < 1000; round++) {
            Map<String, String> files = names.stream()
                    .collect(Collectors.toMap(
                            name -> name,
                            name -> random.ints(random.nextInt(12), 0, pieces.size())
                                    .mapToObj(pieces::get)
                                    .collect(Collectors.joining())));
            try {
                clusters += AgentFilesReader.ofTexts("ours", files, List.of())
                                .like()
                                .isPresent()
                        ? 1
                        : 0;
            } catch (TopologyException e) {
                assertThat(e.getMessage()).doesNotContainPattern("[\\u01C2\\uA000-\\uA0FF]");
            }
        }
        assertThat(clusters).isPositive();
    }
}
