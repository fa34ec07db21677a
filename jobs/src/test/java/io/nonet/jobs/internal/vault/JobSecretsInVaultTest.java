package io.nonet.jobs.internal.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.testing.TestingJob;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobSecretsInVaultTest {
    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = ';', quoteCharacter = '~', textBlock = """
            {{ with secret "kv/data/a/b" }}{{ .Data.data.pw }}{{ end }}                               # kv/data/a/b  # kv/a/b/pw
            {{- with secret "/kv/a" -}}{{.Data.data.pw | toJSON}}{{- end -}}{{ .Data.data.no }}       # kv/data/a    # kv/a/pw
            {{ with secret "old/a" }}{{ .Data.pw }}{{ end }}                                          # old/a        # old/a/pw
            {{ with secret "old/b/data/a" }}{{ .Data.pw }}{{ end }}                                     # old/b/data/a   # old/b/data/a/pw
            {{ with secret "my/kv/data/a?version=1" }}{{ index .Data.data "a-b" }}{{ end }}           # my/kv/data/a # my/kv/a/a-b
            {{ $s := secret `kv/data/a` }}{{ $d := $s.Data.data }}{{ $d.pw }}                         # kv/data/a    # kv/a/pw
            {{ with $s := secret "kv/data/a" }}{{ with $s.Data.data }}{{ .pw }}{{ end }}{{ end }}     # kv/data/a    # kv/a/pw
            {{ (env "NOMAD_JOB_NAME" | printf "kv/data/%s" | secret).Data.data.pw }}                  # kv/data/shop # kv/shop/pw
            {{ with secret "kv/data/a" }}{{ .Data.data.pw }}{{ or .Data.data.no "" }}{{ end }}        # kv/data/a    # kv/a/pw
            {{ with secret "kv/a" }}{{ if .Data.no }}{{ .Data.no }}{{ end }}{{ .Data.pw }}{{ end }}   # kv/a         # kv/a/pw
            {{ with secret "secret/creds/a" }}{{ .Data.pw }}{{ end }}                                 # secret/creds/a # secret/creds/a/pw
            """)
    void findsTheEngineAndTheKeyThatATemplateReads(String template, String inApi, String key) {
        JobSecrets secrets = secrets(template, Map.of());
        Engines engines = new Engines(Map.of());
        engines.addFor(secrets.ofKeyValues());
        int slash = key.lastIndexOf('/');

        assertThat(engines.find(secrets.reads.get(0)).orElseThrow().path()).isEqualTo(inApi);
        assertThat(secrets.missing()).singleElement().asString().contains(key + " ");
        for (String path : List.of(key.substring(0, slash), inApi)) {
            assertThat(secrets(template, Map.of(path, Map.of(key.substring(slash + 1), "x")))
                            .missing())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{/* secret \"kv/a\" */}}",
                "{{ key \"secret\" }} secret \"kv/a\"",
                "{{ if env \"A\" }}{{ secret \"kv/a\" }}{{ end }}",
                "{{ secret (key \"path\") }}",
                "{{ secret \"auth/token/lookup-self\" }}",
                "{{ range secrets \"kv/metadata/a\" }}{{ end }}"
            })
    void missesNothingThatMayNotBeNeeded(String template) {
        assertThat(secrets(template, Map.of()).missing()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "secret \"database/creds/web\"",
                "secret \"ca/issue/web\" \"common_name=a\"",
                "pkiCert \"ca/issue/web\""
            })
    void namesOtherEnginesAndMakesUpTheirAnswers(String call) {
        JobSecrets secrets = secrets("a{{- with " + call + " -}}{{ .Data.n | parseInt }}{{ end }}", Map.of());

        assertThat(secrets.missing()).singleElement().asString().contains("/web", "--vault-setup");
        assertThat(template(secrets.withMadeUpAnswers(false, words -> {})))
                .startsWith("a{{- with parseJSON \"{\\\"Data\\\":{\\\"n\\\":\\\"1\\\"}")
                .contains("\" -}}{{ .Data.n");
        assertThat(template(secrets.withMadeUpAnswers(true, words -> {}))).contains(call);
    }

    @Test
    void findsEachKeyInNestedBlocks() {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            Deque<Integer> open = new ArrayDeque<>();
            Set<String> expected = new HashSet<>();
            StringBuilder text = new StringBuilder();
            for (int step = 0; step < 20; step++) {
                if (open.size() < 2 || random.nextBoolean()) {
                    open.push(step);
                    text.append("{{ with secret \"kv/data/s").append(step).append("\" }}");
                } else {
                    open.pop();
                    text.append(random.nextBoolean() ? "{{end}}" : "{{- else }}{{ .Data.data.no }}{{ end -}}");
                }
                text.append("{{ .Data.data.k").append(step).append(" }}");
                expected.add("kv/s" + open.element() + "/k" + step);
            }
            assertThat(secrets(text.toString(), Map.of()).missing())
                    .map(words -> words.replaceAll(".*(kv/\\S+).*", "$1"))
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @Test
    void readsAnyTextAndChangesNothingOutsideOfActions() {
        List<String> parts = List.of(
                "{{",
                "}}{{",
                "}}",
                " secret ",
                " pkiCert ",
                "\"kv/a\"",
                "\"../\"",
                "\"\"",
                "\"",
                "`",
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
                ".Data",
                ".",
                " index ",
                " printf ",
                "-",
                "\\");
        Random random = new Random(2);
        for (int round = 0; round < 3000; round++) {
            JobSecrets secrets = secrets(
                    random.ints(25, 0, parts.size())
                            .mapToObj(parts::get)
                            .collect(Collectors.joining("", "first{{", "}}last")),
                    Map.of());
            assertThat(secrets.missing()).doesNotHaveDuplicates();
            assertThat(template(secrets.withMadeUpAnswers(false, words -> {})))
                    .startsWith("first{{")
                    .endsWith("}}last");
        }
    }

    @ParameterizedTest
    @CsvSource({"kv_v2, kv/data/a", "kv, kv/a"})
    void aBlockSecretNeedsTheKeysThatItsTaskUses(String engine, String path) {
        JobSpec job = TestingJob.job("""
                {'Tasks': [{'Vault': {}, 'Env': {'A': '${secret.db.pw} ${secret.other.no}'}, 'Secrets': [
                {'Name': 'db', 'Provider': 'vault', 'Path': '%s', 'Config': {'engine': '%s'}},
                {'Name': 'other', 'Provider': 'nomad', 'Path': 'nomad/jobs'}]}]}""".formatted(path, engine));

        assertThat(new JobSecrets(job, Map.of()).missing())
                .singleElement()
                .asString()
                .contains("kv/a/pw ");
        assertThat(new JobSecrets(job, Map.of("kv/a", Map.of("pw", "x"))).missing())
                .isEmpty();
    }

    private static String template(JobSpec job) {
        return job.json().findValuesAsText("EmbeddedTmpl").get(0);
    }

    private static JobSecrets secrets(String template, Map<String, Map<String, String>> given) {
        return new JobSecrets(
                TestingJob.job("{'Tasks': [{'Vault': {}, 'Templates': [{}]}]}")
                        .with(job -> job.withObject("/TaskGroups/0/Tasks/0/Templates/0")
                                .put("EmbeddedTmpl", template)),
                given);
    }
}
