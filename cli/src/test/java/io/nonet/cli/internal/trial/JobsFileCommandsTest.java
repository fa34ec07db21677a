package io.nonet.cli.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Key.Shape;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.pipeline.internal.init.FirstFile;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.repository.JobsSchema;
import io.nonet.pipeline.internal.request.TrialKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands make of {@code nonet.yaml}. */
class JobsFileCommandsTest {
    private TestingCliRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) {
        repository = new TestingCliRepository(folder);
        repository.jobs("web.nomad", "db.nomad", "tools/deep/clean.nomad");
    }

    @Test
    void aFileOnTheCommandLineDoesNotDependOnTheJobs() {
        repository.write("nonet.yaml", "jobs: {all: {each: gone/*.nomad}}");

        assertThat(repository.run("try", "web.nomad")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(repository.run("try")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void anOptionAndItsKeyGiveTheSameValues() {
        assertThat(TrialKeys.IN_FILE)
                .hasSizeGreaterThan(40)
                .extracting(Key::name)
                .doesNotContain("json", "cluster", "fix");
        for (Key key : TrialKeys.IN_FILE) {
            String one = key.isPath()
                    ? "/a"
                    : key.choices().isEmpty() ? "2" : key.choices().get(0);
            String value = switch (key.shape()) {
                case FLAG -> "true";
                case NAMED -> "{a/b: " + (key.isSecret() ? "{env: S}" : one) + "}";
                default -> one;
            };
            repository.write("nonet.yaml", "jobs: {web: {files: web.nomad, " + key.name() + ": " + value + "}}");
            Settings inFile = JobsFile.read(repository.folder.resolve("nonet.yaml"), "nonet.yaml", TrialKeys.IN_FILE)
                    .jobs()
                    .get(0)
                    .resolved(Map.of("S", one));

            Settings given = repository.given(key.option()
                    + (key.shape() == Shape.FLAG ? "" : key.shape() == Shape.NAMED ? "=a/b=" + one : "=" + one));

            assertThat(given.all()).extracting(Setting::key).containsExactly(key);
            assertThat(given.named(key)).as(key.name()).isNotEmpty().isEqualTo(inFile.named(key));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{kv/a/b: hunter2}", "kv/a/b=hunter2", "[kv/a/b=hunter2]"})
    void refusesASecretInTheFileWithoutRepeatingIt(String value) {
        repository.write("nonet.yaml", "jobs:\n  web: {files: web.nomad, secret: " + value + "}\n");

        assertThat(repository.run("try")).isEqualTo(ExitCode.USAGE);
        assertThat(repository.terminal.said()).contains("nonet.yaml:2:").doesNotContain("hunter2");
    }

    @Test
    void suggestsTheKeyJobsForATypingError() {
        repository.write("nonet.yaml", "job: {web: {files: web.nomad}}");

        assertThat(repository.run("try")).isEqualTo(ExitCode.USAGE);
        assertThat(repository.terminal.said()).contains("nonet.yaml:1:", "did you mean jobs?");
    }

    @Test
    void theSchemaHasTheKeysThatTheFileTakes() throws IOException {
        JsonNode schema = new ObjectMapper().readTree(JobsSchema.of(TrialKeys.IN_FILE));

        assertThat(schema.at("/properties").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrderElementsOf(knownKeys("?"));
        assertThat(schema.at("/properties/groups/additionalProperties/properties")
                        .fieldNames())
                .toIterable()
                .containsExactlyInAnyOrderElementsOf(knownKeys("groups: {a: {?}}"));
        assertThat(schema.at("/properties/jobs/additionalProperties/properties").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrderElementsOf(knownKeys("jobs: {a: {?}}"));
    }

    /** Those that the error for an unknown key in place of the question mark lists. */
    private List<String> knownKeys(String text) {
        repository.write("nonet.yaml", text.replace("?", "zzzz: 1"));
        repository.run("try");
        return List.of(repository
                .terminal
                .said()
                .replaceFirst("(?s).*one of the keys (.*?), found.*", "$1")
                .split(", ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonet.yaml", "nonet.yml"})
    void initReplacesNoFile(String name) {
        repository.write(name, "acl: true");

        assertThat(repository.run("init")).isEqualTo(ExitCode.USAGE);
        assertThat(repository.folder.resolve(name)).hasContent("acl: true");
        assertThat(repository.folder.resolve(FirstFile.SCHEMA)).doesNotExist();
    }
}
