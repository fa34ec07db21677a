package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.outline.FileScope;
import io.nonet.pipeline.testing.TestingRepository;
import io.nonet.scenarios.workload.JobFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChangedJobsTest {
    private static final String FILE = """
            configuration: {nomad: agent.hcl}
            jobs:
              plain: {files: jobs/plain.nomad, var-file: plain.vars, volume: {data: seed}}
              reader: {files: jobs/reader.nomad}
              computed: {files: more/computed.nomad}
              neighbour: {files: more/neighbour.nomad, max-outage: 5s}
              template: {files: t.tpl, render: 'render -values=values.yaml "my values" $PWD/here env/*.env', reads: "parts/*.hcl"}
              linked: {files: link.nomad, check: ./check.sh, key: {a: {file: a.txt}}}
            """;

    private TestingRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        repository = new TestingRepository(folder);
        repository.write("nonet.yaml", FILE);
        repository.write("agent.hcl", "log_level = \"info\"");
        repository.jobs("jobs/plain.nomad", "more/neighbour.nomad", "t.tpl", "real/target.nomad");
        repository.write("jobs/reader.nomad", "job \"r\" { meta { a = file(\"./conf/a.txt\") } }");
        repository.write("more/computed.nomad", "job \"c\" { meta { a = file(\"${var.name}.txt\") } }");
        Files.createSymbolicLink(folder.resolve("link.nomad"), Path.of("real/target.nomad"));
        repository.commit();
        repository.git("branch", "base");
    }

    @ParameterizedTest
    @CsvSource({
        "jobs/plain.nomad, plain",
        "plain.vars, plain",
        "seed/deep/row.sql, plain",
        "jobs/conf/a.txt, reader",
        "conf/a.txt, reader",
        "jobs/conf/b.txt, ",
        "more/any.txt, computed",
        "more/neighbour.nomad, neighbour",
        "values.yaml, template",
        "my values, template",
        "here, template",
        "env/a.env, template",
        "parts/one.hcl, template",
        "parts/one.txt, ",
        "real/target.nomad, linked",
        "check.sh, linked",
        "a.txt, linked",
        "README.md, "
    })
    void takesOnlyTheJobThatReadsAChangedFile(String file, @Nullable String job) {
        repository.write(file, "changed");
        List<String> expected = Stream.ofNullable(job).toList();

        assertThat(repository.namesChangedSince("base")).isEqualTo(expected);
        repository.commit();
        assertThat(repository.namesChangedSince("base")).isEqualTo(expected);
    }

    @Test
    void takesTheJobWhoseEntryHasChanged() {
        repository.write("nonet.yaml", "# A comment.\n" + FILE.replace("5s", "6s"));

        assertThat(repository.namesChangedSince("base")).containsExactly("neighbour");
    }

    @ParameterizedTest
    @ValueSource(strings = {"acl: true", "defaults: {hold: 1s}"})
    void takesAllIfWhatHoldsForAllHasChanged(String line) {
        repository.write("nonet.yaml", FILE + line);

        assertThat(repository.namesChangedSince("base")).hasSize(6);
    }

    @Test
    void takesAllIfTheConfigurationOfTheAgentsHasChanged() {
        repository.write("agent.hcl", "log_level = \"debug\"");

        assertThat(repository.namesChangedSince("base")).hasSize(6);
    }

    @Test
    void leavesOutWhatOthersHaveChangedOnTheRevision() {
        repository.git("checkout", "--quiet", "base");
        repository.write("jobs/plain.nomad", "theirs");
        repository.commit();
        repository.git("checkout", "--quiet", "-");

        assertThat(repository.namesChangedSince("base")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jobs/new.nomad    | job "new" {}  | ./jobs/new.nomad
            .ci/hidden.hcl    | job "new" {}  | ./.ci/hidden.hcl
            other/loose.hcl   | garbage       | ./other/loose.hcl
            shared/app.conf   | changed       | ./other/loose.hcl
            other/prod.vars   | cuont = 2     | ./other/loose.hcl with other/prod.vars
            other/agent.hcl   | region = "eu" |
            """)
    void takesWhatIsWasOrFeedsAJobWithoutAnEntry(String file, String text, @Nullable String job) {
        repository.write(
                "other/loose.hcl", "variable \"count\" {}\njob \"l\" { meta { a = file(\"../shared/app.conf\") } }");
        repository.write("other/prod.vars", "count = 1");
        repository.commit();
        repository.write(file, text);

        assertThat(repository.namesChangedSince("HEAD"))
                .isEqualTo(Stream.ofNullable(job).toList());
    }

    @Test
    void takesTheJobWhoseLinkHasLostItsTarget() throws IOException {
        Files.delete(repository.folder.resolve("real/target.nomad"));

        assertThat(repository.namesChangedSince("base")).containsExactly("linked");
    }

    @Test
    void takesAJobWhoseFileCannotBeReadAlthoughNothingHasChanged() throws IOException {
        Files.delete(repository.folder.resolve("jobs/plain.nomad"));
        Files.createSymbolicLink(repository.folder.resolve("jobs/plain.nomad"), Path.of("nowhere"));
        repository.commit();

        assertThat(repository.namesChangedSince("HEAD")).containsExactly("plain");
    }

    @Test
    void anOldVersionIsAFileBeforeARevisionOfItsName() {
        repository.write("nonet.yaml", "jobs: {plain: {files: jobs/plain.nomad, from: base}}");
        assertThat(TestingRepository.first(repository.all()).request().oldFiles())
                .map(JobFile::name)
                .containsExactly("base:plain.nomad");

        repository.write("base", "job \"other\" {}");
        assertThat(TestingRepository.first(repository.all()).request().oldFiles())
                .map(JobFile::hcl)
                .containsExactly("job \"other\" {}");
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
}
