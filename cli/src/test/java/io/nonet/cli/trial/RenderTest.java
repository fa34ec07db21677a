package io.nonet.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.command.ExitCode;
import io.nonet.jobs.internal.outline.FileScope;
import io.nonet.jobs.internal.render.Gaps;
import io.nonet.jobs.internal.render.Recipe;
import io.nonet.jobs.internal.render.TemplateLanguage;
import io.nonet.pipeline.internal.repository.Changes;
import io.nonet.pipeline.internal.repository.Render;
import io.nonet.scenarios.workload.JobFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenderTest {
    private TestingRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) {
        repository = new TestingRepository(folder);
        repository.write("a b.tpl", "job \"NAME\" {}");
    }

    @Test
    void theOutputOfTheCommandIsTheJob() {
        repository.write("nonet.yaml", "jobs: {web: {files: a b.tpl, render: 'sed s/NAME/web/ \"$NONET_FILE\"'}}");

        List<JobFile> files =
                TestingRepository.first(repository.open()).request().files();

        assertThat(files.get(0).hcl().strip()).isEqualTo("job \"web\" {}");
        assertThat(repository.terminal.said()).contains("sed s/NAME/web/");
    }

    @Test
    void theHeredocOfTerraformsConsoleIsNoPartOfTheJob() {
        String job = "job \"web\" {\n  data = <<EOT\nEOT\n}\n";
        repository.write("printed", "<<EOT_\n" + job + "EOT_\n");

        assertThat(Render.run("cat printed", repository.folder, "a b.tpl").hcl())
                .isEqualTo(job);
    }

    @Test
    void aDryRunRunsNoCommandUnlessAskedAndDoesNotCallTheJobPassed() {
        repository.write("nonet.yaml", "jobs: {web: {files: a b.tpl, render: touch ran}}");

        assertThat(repository.run("try", "--dry-run", "--junit", "junit.xml")).isEqualTo(ExitCode.OK);
        assertThat(repository.folder.resolve("ran")).doesNotExist();
        assertThat(repository.folder.resolve("junit.xml")).content().contains("<skipped");

        assertThat(repository.run("try", "--dry-run", "--render")).isEqualTo(ExitCode.FAILED);
        assertThat(repository.folder.resolve("ran")).exists();
    }

    @ParameterizedTest
    @CsvSource({"'image = \"${IMAGE}\"', true", "count = 1, false"})
    void aCommandShowsWhetherItHasPlaceholders(String template, boolean has) {
        ObjectNode gaps = Gaps.of(TemplateLanguage.ENVSUBST, template);

        assertThat(List.of(
                        Recipe.envsubst(template, gaps, List.of()),
                        Recipe.jinja(gaps, List.of()),
                        Recipe.pack("", gaps, List.of())))
                .map(recipe -> Recipe.hasPlaceholders(recipe.command()))
                .containsOnly(has);
    }

    @Test
    void aDryRunSeesARemovedFileWithoutRendering() throws IOException {
        repository.write("web.tpl", "job \"web\" { meta { a = file(\"gone\") } }");
        repository.write("gone", "");
        repository.write("nonet.yaml", "jobs: {web: {files: web.tpl, render: cat}}");
        repository.commit();
        Files.delete(repository.folder.resolve("gone"));

        assertThat(repository.run("try", "--dry-run", "--changed", "HEAD")).isEqualTo(ExitCode.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"a = file(\"gone\"), false", "a = 1 # file(\"gone\"), true", "/* file(\"gone\") */, true"})
    void aJobDoesNotMissARemovedFileThatOnlyACommentNames(String line, boolean isFine) throws IOException {
        repository.write("web.tpl", line);
        repository.write("gone", "");
        repository.commit();
        Files.delete(repository.folder.resolve("gone"));
        Path job = repository.folder.resolve("web.tpl");

        Optional<Path> missed =
                Changes.since(repository.folder, "HEAD").removedButReadBy(job, FileScope.of(job, repository.folder));

        assertThat(missed.isEmpty()).isEqualTo(isFine);
    }

    @Test
    void aFailingJobShowsWhyWithoutSecretsAndTheOthersGoOn() throws IOException {
        repository.write("other", "hunter2-of-another-job");
        repository.write("password", "hunter2-hunter2\n");
        repository.write("nonet.yaml", """
                jobs:
                  unset: {files: a b.tpl, var: {a: {env: NOT_SET}}}
                  first:
                    files: a b.tpl
                    render: echo "no $((6 * 7)) for $(cat password other)" >&2; exit 3
                    secret: {kv/a/b: {file: password}}
                  missing: {files: gone.nomad, render: cat, secret: {kv/a/c: {file: other}}}
                """);

        assertThat(repository.run("try", "--json")).isEqualTo(ExitCode.FAILED);

        JsonNode jobs =
                new ObjectMapper().readTree(repository.terminal.printed()).path("jobs");
        assertThat(jobs.findValuesAsText("id")).containsExactly("cannot-run", "render-failed", "cannot-run");
        assertThat(jobs.at("/1/findings/0/text").asText()).contains("exit code 3", "no 42 for");
        assertThat(jobs.at("/2/findings/0/line").asInt()).isEqualTo(7);
        assertThat(repository.terminal.printed() + repository.terminal.said())
                .contains("NOT_SET")
                .doesNotContain("hunter2");
    }
}
