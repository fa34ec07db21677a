package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.pipeline.internal.read.Refusal;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.testing.TestingRepository;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.git.OldFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change also chooses a job with the values that its entry does not name. The commands here only print the values that they get. */
class OtherValuesTest {
    private static final String MODULE = """
            variable "memory" {}
            variable "tag" { default = "usual" }
            resource "nomad_job" "first" {
              jobspec = templatefile("${path.module}/job.tftpl", { memory = var.memory, tag = var.tag })
            }
            """;

    private static final String ROOT = """
            variable "size" { default = 512 }
            module "web" {
              source = "../service"
              memory = var.size
            }
            """;

    private static final String RESOURCE = """
            resource "nomad_job" "plain" {
              jobspec = file("${path.module}/../plain.nomad")
              hcl2 {
                vars = { level = "info", zone = terraform.workspace }
              }
            }
            """;

    private TestingRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) {
        repository = new TestingRepository(folder);
        repository.write("nonet.yaml", """
                jobs:
                  service: {files: service/job.tftpl, render: 'cat $NONET_MODULE/main.tf', reads: service}
                  web: {files: web.j2, render: "set -e\\nplaceholders=\\ncat values/dev.yml"}
                  pack: {files: pack/templates/a.nomad.tpl, render: echo nomad-pack render pack}
                  plain: {files: plain.nomad}
                """);
        repository.jobs("service/job.tftpl", "pack/templates/a.nomad.tpl");
        repository.write("service/main.tf", MODULE);
        repository.write("root/main.tf", ROOT);
        repository.write("root/envs/large.tfvars", "size = 1024");
        repository.write("other/main.tf", RESOURCE);
        repository.write("plain.nomad", "variable \"level\" {}\nvariable \"zone\" {}\njob \"plain\" {}");
        repository.write("pack/variables.hcl", "variable \"instances\" {}");
        repository.write("web.j2", "{{ name }} {{ count }} {% include 'parts/a' %}");
        repository.write("values/dev.yml", "name: dev\ncount: 1\n");
        repository.write("values/prod.yml", "name: prod\ncount: 3\n");
        repository.commit();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            values/prod.yml        | damaged       | web with values/prod.yml                                   | damaged
            values/large.yml       | count: 9      | web with values/large.yml                                  | name: dev.*count: 9
            web.j2                 | {{ name }}    | web, web with values/prod.yml                              | name: prod.*
            parts/a                | new           | web                                                        | name: dev.*
            root/envs/large.tfvars | size = 2048   | service with module web of root and root/envs/large.tfvars | .*2048.*usual.*
            service/job.tftpl      | new           | service, service with module web of root                   | .*512.*
            prod.hcl               | instances = 2 | pack with prod.hcl                                         | .*--var-file=prod.hcl.*
            prod.json              | {"level": 1}  | plain with prod.json                                       | variable.*
            """)
    void triesAJobWithTheValuesThatAChangeAffects(String file, String text, String jobs, String lastText) {
        repository.write(file, text);

        assertThat(repository.namesChangedSince("HEAD")).containsExactly(jobs.split(", ", -1));
        assertThat(last().hcl()).matches("(?s)" + lastText);
    }

    @ParameterizedTest
    @CsvSource({
        "values/compose.yml, name: a~services: {}",
        "values/a;b.yml, count: 2",
        "network/main.tf, locals {}",
        "set/README, a folder with the name of a program"
    })
    void leavesOtherFilesAlone(String file, String lines) {
        repository.write(file, lines.replace('~', '\n'));

        assertThat(repository.namesChangedSince("HEAD")).isEmpty();
    }

    @Test
    void rendersEachCallOfATemplate() {
        repository.write("service/second.tf", "locals { job = templatefile(\"job.tftpl\", { tag = \"second\" }) }");

        assertThat(last().hcl()).contains("second");
    }

    @ParameterizedTest
    @CsvSource({"memroy, memroy", "tag, memory"})
    void failsForArgumentsThatAModuleRefuses(String argument, String named) {
        repository.write("root/main.tf", ROOT.replace("memory", argument));

        assertThatThrownBy(this::last).isInstanceOf(Refusal.class).hasMessageContaining(named);
    }

    @Test
    void givesNomadTheKnownValuesOfAResourceAndItsUnknownNames() {
        repository.write("other/main.tf", RESOURCE.replace("zone =", "znoe = local.a, zone ="));

        assertThat(last().variables()).isEqualTo(Map.of("level", "info", "znoe", ""));
    }

    @Test
    void noDamageToAModuleEndsTheRun() {
        Random random = new Random(1);
        for (int i = 0; i < 30; i++) {
            for (var file : new TreeMap<>(Map.of("service", MODULE, "root", ROOT, "other", RESOURCE)).entrySet()) {
                int at = random.nextInt(file.getValue().length());
                repository.write(
                        file.getKey() + "/main.tf",
                        new StringBuilder(file.getValue())
                                .delete(at, at + 1 + random.nextInt(20))
                                .toString());
            }

            assertThat(repository.namesChangedSince("HEAD")).contains("service").doesNotHaveDuplicates();
        }
    }

    private JobFile last() {
        Repository chosen = repository.changedSince("HEAD");
        try (OldFiles git = new OldFiles()) {
            return chosen.read(chosen.jobs().get(chosen.jobs().size() - 1), git)
                    .request()
                    .files()
                    .get(0);
        }
    }
}
