package io.nonet.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.command.ExitCode;
import io.nonet.scenarios.workload.JobFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobChoiceTest {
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

        assertThat(repository.chosenNames("--changed", "base")).isEqualTo(expected);
        repository.commit();
        assertThat(repository.chosenNames("--changed", "base")).isEqualTo(expected);
    }

    @Test
    void takesTheJobWhoseEntryHasChanged() {
        repository.write("nonet.yaml", "# A comment.\n" + FILE.replace("5s", "6s"));

        assertThat(repository.chosenNames("--changed", "base")).containsExactly("neighbour");
    }

    @ParameterizedTest
    @ValueSource(strings = {"acl: true", "defaults: {hold: 1s}"})
    void takesAllIfWhatHoldsForAllHasChanged(String line) {
        repository.write("nonet.yaml", FILE + line);

        assertThat(repository.chosen("--changed", "base")).hasSize(6);
    }

    @Test
    void takesAllIfTheConfigurationOfTheAgentsHasChanged() {
        repository.write("agent.hcl", "log_level = \"debug\"");

        assertThat(repository.chosen("--changed", "base")).hasSize(6);
    }

    @Test
    void leavesOutWhatOthersHaveChangedOnTheRevision() {
        repository.git("checkout", "--quiet", "base");
        repository.write("jobs/plain.nomad", "theirs");
        repository.commit();
        repository.git("checkout", "--quiet", "-");

        assertThat(repository.chosen("--changed", "base")).isEmpty();
    }

    @Test
    void namesAChangedJobFileThatNoJobHas() {
        repository.jobs("jobs/new.nomad");

        assertThat(repository.run("try", "--changed", "base", "--sarif", "out/a.sarif"))
                .isEqualTo(ExitCode.OK);
        assertThat(repository.terminal.printed()).contains("jobs/new.nomad");
        assertThat(repository.folder.resolve("out/a.sarif")).content().contains("2.1.0");
    }

    @Test
    void aJobThatReadsARemovedFileCannotRun() throws IOException {
        repository.write("jobs/conf/a.txt", "a");
        repository.commit();
        Files.delete(repository.folder.resolve("jobs/conf/a.txt"));

        assertThat(repository.run("try", "--changed", "HEAD", "--stand-ins")).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void findsTheChangesThroughALinkToTheFolder() throws IOException {
        Files.createSymbolicLink(repository.folder.resolve("more/link"), Path.of(".."));
        repository.write("jobs/plain.nomad", "changed");

        assertThat(repository.chosenNames("--changed", "base", "--config", "more/link/nonet.yaml"))
                .contains("plain")
                .doesNotContain("reader");
    }

    @Test
    void anOldVersionIsAFileBeforeARevisionOfItsName() {
        repository.write("nonet.yaml", "jobs: {plain: {files: jobs/plain.nomad, from: base}}");
        assertThat(TestingRepository.first(repository.open()).request().oldFiles())
                .map(JobFile::name)
                .containsExactly("base:plain.nomad");

        repository.write("base", "job \"other\" {}");
        assertThat(TestingRepository.first(repository.open()).request().oldFiles())
                .map(JobFile::hcl)
                .containsExactly("job \"other\" {}");
    }

    @Test
    void shardsHaveEachJobOnce() {
        assertThat(Stream.of("1/4", "2/4", "3/4", "4/4")
                        .flatMap(shard -> repository.chosenNames("--shard", shard).stream()))
                .containsExactlyInAnyOrderElementsOf(repository.chosenNames());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--changed nowhere",
                "--changed=",
                "--shard 0/2",
                "--shard 3/2",
                "--shard 2",
                "jobs/plain.nomad --shard 1/2",
                "--fix",
                "plian",
                "plain jobs/reader.nomad",
                "--sarif jobs",
                "--junit jobs/plain.nomad",
                "--sarif a --junit a"
            })
    void refusesBeforeAnythingRuns(String arguments) {
        assertThat(repository.run(("try " + arguments).split(" ", -1))).isEqualTo(ExitCode.USAGE);
    }
}
