package io.nonet.jobs.internal.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GoTemplateTest {
    private static final Map<String, String> ENVIRONMENT = Map.of("NOMAD_JOB_NAME", "shop", "EMPTY", "");

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = ';', quoteCharacter = '^', textBlock = """
            {{ "x" | key }}                                                  # CONSUL_KEY     # x
            {{ key (printf "a/%s" "b") }}                                    # CONSUL_KEY     # a/b
            {{ $p := "x" }} {{ if true }}{{ key $p }}{{ end }}               # CONSUL_KEY     # x
            {{ $p := "x" }}{{ if true }}{{ $p := "y" }}{{ end }}{{ key $p }} # CONSUL_KEY     # x
            {{ $p := "x" }}{{ range .A }}{{ key $p }}{{ $p = "y" }}{{ end }} # CONSUL_KEY     # *
            {{ $i := "x" }}{{ range $i, $e := .A }}{{ key $i }}{{ end }}     # CONSUL_KEY     # *
            {{ with "x" }}{{ key . }}{{ end }}                               # CONSUL_KEY     # x
            {{ define "x" }}{{ key . }}{{ end }}                             # CONSUL_KEY     # *
            {{ key "/a}}b@dc2" }}                                            # CONSUL_KEY     # a}}b
            {{ print '"' }}{{/* }} {{ key "no" }} */}}{{key "a\\"b"}}        # CONSUL_KEY     # a"b
            {{ key (printf "%[2]s/%[1]d/%s%%" 1 (env "NOMAD_JOB_NAME")) }}   # CONSUL_KEY     # shop/1/shop%
            {{ key (print "a/" (env "OTHER") .B "/c") }}                     # CONSUL_KEY     # a/*/c
            {{ "A_b" | toLower | replaceAll "_" "/" | key }}                 # CONSUL_KEY     # a/b
            {{ key (or (env "EMPTY") "b") }}                                 # CONSUL_KEY     # b
            {{ key (or (env "OTHER") "b") }}                                 # CONSUL_KEY     # *
            {{ range safeTree "a/b" }}{{ .Key }}{{ end }}                    # CONSUL_KEYS    # a/b
            {{ range "api" | service }}{{ end }}                             # CONSUL_SERVICE # api
            {{ service "v1.2.api?ns=a@dc1~_agent" "any" }}                   # CONSUL_SERVICE # api
            {{ len nodes }}                                                  # CONSUL_OTHER   # ^^
            {{ node.Node.Address }}                                          # CONSUL_OTHER   # ^^
            {{ keyExists "a" }}                                              # CONSUL_OTHER   # a
            {{ nomadService 1 (env "NOMAD_ALLOC_ID") "api" }}                # NOMAD_SERVICE  # api
            {{ nomadVar "a/b@prod.eu" }}                                     # NOMAD_VARIABLE # a/b
            {{ range nomadVarList }}{{ end }}                                # NOMAD_OTHER    # ^^
            {{ secret "/kv/a?version=1" }}                                   # VAULT          # kv/a
            """)
    void findsTheCallWithItsPath(String text, TemplateCall.Source source, String path) {
        assertThat(read(text).calls())
                .extracting(TemplateCall::source, TemplateCall::path)
                .containsExactly(tuple(source, path));
    }

    @Test
    void knowsTheDefaultOfAKeyAndTheItemsOfAVariable() {
        List<TemplateCall> calls = read("""
                {{ "d" | keyOrDefault "a" }}{{ keyOrDefault "b" .Unknown }}
                {{ $v := nomadVar "v" }}{{ with nomadVar "w" }}{{ .one.Value }}{{ index $v "t-wo" }}{{ .Parent.Items.three }}
                {{ range .Tuples }}{{ .K }}{{ end }}{{ range $k, $e := $v }}{{ $e.Value }}{{ end }}{{ end }}{{ .other }}""").calls();

        assertThat(calls)
                .extracting(call -> call.fallback().get().orElse("none"), TemplateCall::items)
                .containsExactly(
                        tuple("d", List.of()),
                        tuple("none", List.of()),
                        tuple("none", List.of("t-wo")),
                        tuple("none", List.of("one", "three")));
    }

    @Test
    void placeholdersFitLaterUsesAndNamedTemplates() {
        TemplateData data = TemplateData.of(List.of(read("""
                {{ $n := key "n" }}{{ $n | parseInt }}{{ $p := "tested" }}{{ if keyExists $p }}{{ key $p }}{{ end }}
                {{ define "t" }}{{ .on | parseBool }}{{ end }}{{ template "t" (nomadVar "v") }}""")));

        assertThat(data.keys).isEqualTo(Map.of("n", "1"));
        assertThat(data.variables).isEqualTo(Map.of("v", Map.of("on", "true")));
    }

    @Test
    void knowsTheKeysThatATemplateCanDoWithout() {
        TemplateData data = TemplateData.optionalIn(read("""
                {{ key "needed" }}{{ if keyExists "n" }}{{ key "n" | parseInt }}{{ end }}{{ keyExists "flag" }}
                {{ range ls "list" }}{{ end }}{{ if nomadVarExists "v" }}{{ (nomadVar "v").user }}{{ end }}"""));

        assertThat(data.allKeys()).containsExactly("flag", "n", "list/placeholder");
        assertThat(data.keys).containsEntry("n", "1");
        assertThat(data.variables).isEqualTo(Map.of("v", Map.of("user", "placeholder")));
    }

    @Test
    void findsThePathsOfRandomTemplatesAndFixesThoseThatAreNotKnown() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<String> delimiters = any(
                    random, List.of(List.of("{{", "}}"), List.of("[[", "]]"), List.of("<%", "%>"), List.of("@", "@")));
            List<String> expected = new ArrayList<>();
            StringBuilder text = new StringBuilder();
            for (int left = random.nextInt(6); left > 0; left--) {
                Expression path = path(random, 3);
                expected.add(path.value.replaceAll("\\*+", "*"));
                text.append(any(
                                random,
                                List.of(
                                        "",
                                        "key \"no\" ' ` \n",
                                        "«/* » « key \"no\" » */»",
                                        "« print \"» « key `no` »\" »")))
                        .append(any(
                                        random,
                                        List.of(
                                                "«key ?»",
                                                "«- ? | key | toJSON -»",
                                                "« $p := ? »\n« key\n$p »",
                                                "« with ? »« if . »« else »« (key .) »« end »« end »"))
                                .replace("?", path.code));
            }
            Function<String, GoTemplate> read =
                    source -> GoTemplate.read(source, delimiters.get(0), delimiters.get(1), false, ENVIRONMENT);
            GoTemplate template =
                    read.apply(text.toString().replace("«", delimiters.get(0)).replace("»", delimiters.get(1)));

            assertThat(template.calls())
                    .as(template.text().replace("%", "%%"))
                    .extracting(TemplateCall::path)
                    .isEqualTo(expected);
            assertThat(read.apply(template.withFixedPaths(() -> "fixed")).calls())
                    .extracting(TemplateCall::path)
                    .isEqualTo(expected.stream()
                            .map(path -> path.contains("*") ? "fixed" : path)
                            .toList());
        }
    }

    @Test
    void readsAnyText() {
        List<String> parts = List.of(
                "{{",
                "}}{{",
                "}}",
                " key ",
                " nomadVar ",
                " nomadService ",
                " secret ",
                " nodes",
                "\"a\"",
                "\"%[0]s%\"",
                "\"",
                "`",
                "'",
                "(",
                ")",
                "|",
                " with ",
                " range ",
                " else ",
                " end ",
                "$a",
                ":=",
                "=",
                ",",
                ".Parent",
                ".",
                " index ",
                " printf ",
                " replaceAll ",
                " env ",
                "-",
                "1",
                "\\",
                "\n",
                "/*",
                "*/",
                "\ud83d");
        Random random = new Random(2);
        for (int round = 0; round < 5000; round++) {
            GoTemplate template = read(random.ints(25, 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining("", "first{{", "}}last")));

            assertThat(TemplateData.of(List.of(template)).keys.keySet()).noneMatch(path -> path.contains("*"));
            assertThat(template.withFixedPaths(() -> "fixed"))
                    .startsWith("first{{")
                    .endsWith("}}last");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"(", "\\\"", "{{", "}}{{ $a := print $a $a ", "}}{{ $s := $s.a ", "}}{{ with . ", " | toLower"})
    void readsHugeAndDeepTexts(String part) {
        GoTemplate template = read("{{ $a := \"a\" }}{{ $s := secret \"kv/a\" }}{{ " + part.repeat(10_000) + " }}");

        assertThat(template.withMadeUpAnswers(any -> true, any -> {})).contains("parseJSON");
    }

    private record Expression(String code, String value) {}

    private static Expression path(Random random, int depth) {
        if (depth == 0 || random.nextInt(3) == 0) {
            return any(
                    random,
                    List.of(
                            new Expression("\"a/b\"", "a/b"),
                            new Expression("`c)|`", "c)|"),
                            new Expression("(env \"NOMAD_JOB_NAME\")", "shop"),
                            new Expression("(env \"OTHER\")", "*")));
        }
        Expression one = path(random, depth - 1);
        Expression other = path(random, depth - 1);
        return any(
                random,
                List.of(
                        new Expression("(print " + one.code + " " + other.code + ")", one.value + other.value),
                        new Expression(
                                "(" + other.code + " | printf \"%s/%v\" " + one.code + ")",
                                one.value + "/" + other.value),
                        new Expression("(" + one.code + "|toUpper)", one.value.toUpperCase(Locale.ROOT))));
    }

    private static <T> T any(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static GoTemplate read(String text) {
        return GoTemplate.read(text, "", "", false, ENVIRONMENT);
    }
}
