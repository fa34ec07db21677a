package io.nonet.jobs.internal.parse;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.TemplateLanguage;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateSignsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count = {{ replicas }}                | Jinja
            {% if debug %}                        | Jinja
            count = [[ .web.count ]]              | levant render
            image = "[[ var "image" . ]]"         | nomad-pack render
            count = ${replicas}                   | console
            %{ for name in names ~}               | console
            count = ${REPLICAS}                   | envsubst
            count = {{ .Env.COUNT }}              | gomplate
            """)
    void aRefusedTemplateIsToldTheCommandThatRendersIt(String line, String command) {
        JobFile file = new JobFile("web.nomad", "job \"web\" {\n" + line + "\n}");

        assertThat(TemplateSigns.ofRefused(file, "web.nomad:2,9-10: Invalid expression"))
                .get()
                .asString()
                .contains(command);
    }

    @Test
    void aGapInTheNameOfAJobIsNoMistakeOfHcl1() {
        JobFile file = new JobFile("web.hcl", "job \"${name}\" {\n}");

        assertThat(TemplateSigns.ofRefused(file, "Use -hcl1. web.hcl:1,6-8: Invalid string literal")
                        .flatMap(Obstacle::template))
                .contains(TemplateLanguage.TERRAFORM);
    }

    @Test
    void aMistakeInAJobWithTemplatesOfItsOwnIsNone() {
        JobFile file = new JobFile("web.nomad", """
                job "web" {
                  cuont = [["a"]] # {{ count }}
                  tag = "{{.Name}} ${name}"
                  data = "{{ key \\"a\\" }}"
                  data = <<-EOT
                    {% raw %} [[ .a ]] {{ key "a" }} ${b}
                  EOT
                }""");

        assertThat(TemplateSigns.ofRefused(file, "web.nomad:2,3-8: Unsupported argument"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop:{{ version }}      | true
            shop:[[ .version ]]     | true
            shop:${version}         | true
            shop:${TAG}             | false
            shop:${NOMAD_META_tag}  | false
            shop:${meta.tag}        | false
            """)
    void aFileThatParsesIsOneIfItsImageHasAGap(String image, boolean isTemplate) {
        JobSpec spec = TestingJob.job("{'Tasks': [{'Env': {'TAG': '1'}, 'Config': {'image': '" + image
                + "', 'args': ['{{ a }}', '${b}']}}]}");

        assertThat(TemplateSigns.ofParsed(new JobFile("web.nomad", ""), spec).isPresent())
                .isEqualTo(isTemplate);
    }
}
