package io.nonet.cli.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenderTest {
    private TestingCliRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) {
        repository = new TestingCliRepository(folder);
        repository.write("a b.tpl", "job \"NAME\" {}");
    }

    @Test
    void aDryRunRunsNoCommandUnlessAskedAndDoesNotCallTheJobPassed() {
        repository.write("nonet.yaml", "jobs: {web: {files: a b.tpl, render: touch ran}}");

        assertThat(repository.run("try", "--dry-run", "--junit", "junit.xml")).isEqualTo(ExitCode.INCONCLUSIVE);
        assertThat(repository.folder.resolve("ran")).doesNotExist();
        assertThat(repository.folder.resolve("junit.xml")).content().contains("<error", "not-rendered");

        assertThat(repository.run("try", "--dry-run", "--render")).isEqualTo(ExitCode.FAILED);
        assertThat(repository.folder.resolve("ran")).exists();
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
