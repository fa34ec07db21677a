package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.testing.TestingJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateLanguageTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count = {{ replicas }}                | jinja2
            {% if debug %}                        | jinja2
            count = [[ .web.count ]]              | levant render
            image = "[[ var "image" . ]]"         | nomad-pack render
            count = ${replicas}                   | terraform console
            %{ for name in names ~}               | terraform console
            count = ${REPLICAS}                   | envsubst
            count = {{ .Env.COUNT }}              | gomplate
            """)
    void aRefusedTemplateIsToldTheCommandThatRendersIt(String line, String command) {
        JobFile file = new JobFile("web.nomad", "job \"web\" {\n" + line + "\n}");

        assertThat(TemplateLanguage.ofRefused(file, "web.nomad:2,9-10: Invalid expression"))
                .get()
                .asString()
                .contains(command);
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

        assertThat(TemplateLanguage.ofRefused(file, "web.nomad:2,3-8: Unsupported argument"))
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

        assertThat(TemplateLanguage.ofParsed(new JobFile("web.nomad", ""), spec).isPresent())
                .isEqualTo(isTemplate);
    }
}
