package io.nonet.jobs.internal.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.testing.TestingJob;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LookupTest {
    private static final List<String> IN_CONSUL = List.of(
            "{{ range service \"%s\" }}",
            "{{- range $i, $s := service \"v2.%s@dc1|any\" -}}",
            "{{ with (index (service `%s~_agent`) 0) }}",
            "{{ range connect \"%s\" }}",
            "url = http://%s.service.consul:80/",
            "primary.%s.service.dc1.consul",
            "_%s._tcp.service.consul",
            "curl localhost:8500/v1/health/service/%s?passing");
    private static final List<String> IN_NOMAD =
            List.of("{{ range nomadService \"%s\" }}", "{{ range nomadService 1 (env \"NOMAD_ALLOC_ID\") \"%s\" }}");
    private static final List<String> NONE = List.of(
            "{{/* service \"%s\" */}}",
            "service \"%s\" { port = 1 }",
            "# %s.service.consul",
            "{{ key \"service\" }} \"%s\"",
            "{{ range service $%s }}",
            "${%s}.service.consul",
            "{{ range services }}%s");

    @Test
    void findsExactlyTheLookupsOfATemplate() {
        Random random = new Random(43);
        for (int i = 0; i < 500; i++) {
            Set<Lookup> expected = new HashSet<>();
            List<String> lines = new ArrayList<>();
            for (int line = random.nextInt(6); line > 0; line--) {
                String name = List.of("api", "my-db", "a_b").get(random.nextInt(3)) + random.nextInt(100);
                List<String> forms = List.of(IN_CONSUL, IN_NOMAD, NONE).get(random.nextInt(3));
                lines.add(forms.get(random.nextInt(forms.size())).replace("%s", name));
                if (!forms.equals(NONE)) {
                    expected.add(new Lookup(name, forms.equals(IN_NOMAD)));
                }
            }
            JobSpec job = TestingJob.job("{'Tasks': [{'Templates': [{}]}]}")
                    .with(json -> json.withObject("/TaskGroups/0/Tasks/0/Templates/0")
                            .put("EmbeddedTmpl", String.join("\n", lines)));

            assertThat(JobReader.read(job).groups().get(0).lookups())
                    .as("%s", lines)
                    .isEqualTo(expected);
        }
    }

    @Test
    void readsArgumentsEnvironmentAndOtherDelimiters() {
        JobSpec job = TestingJob.job("""
                {'Tasks':[{'Config':{'args':['--db','db.service.consul']},'Env':{'CACHE':'cache.service.consul:6379'},
                'Templates':[{'LeftDelim':'[[','RightDelim':']]','EmbeddedTmpl':'[[ service `api` ]] {{ service `other` }}'}]}]}""");

        assertThat(JobReader.read(job).groups().get(0).lookups())
                .extracting(Lookup::service)
                .containsExactlyInAnyOrder("db", "cache", "api");
    }
}
