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

        assertThat(repository.chosenNames("--changed", "HEAD"))
                .isEqualTo(Stream.ofNullable(job).toList());
    }

    @Test
    void takesTheJobWhoseLinkHasLostItsTarget() throws IOException {
        Files.delete(repository.folder.resolve("real/target.nomad"));

        assertThat(repository.chosenNames("--changed", "base")).containsExactly("linked");
    }

    @Test
    void anAcceptedFindingDoesNotHideAnEditThatIsNotCommitted() {
        repository.write("t.tpl", "edited before its entry");
        repository.write(
                "nonet.yaml",
                "jobs: {t: {files: [t.tpl, link.nomad], render: 'false', accept: {finding: render-failed, reason: So.}}}");
        assertThat(repository.run("try")).isEqualTo(ExitCode.OK);
        repository.commit();

        repository.write("t.tpl", "edited again");

        assertThat(repository.run("try")).isEqualTo(ExitCode.INCONCLUSIVE);
    }

    @Test
    void takesAJobWhoseFileCannotBeReadAlthoughNothingHasChanged() throws IOException {
        Files.delete(repository.folder.resolve("jobs/plain.nomad"));
        repository.commit();

        assertThat(repository.chosenNames("--changed", "HEAD")).containsExactly("plain");
    }

    @Test
    void anExcludedFileIsNamedWithItsReasonAndNotTried() {
        repository.write("nonet.yaml", FILE + "exclude: {files: [jobs/new.nomad, t.tpl], reason: Drafts}");
        repository.jobs("jobs/new.nomad");
        repository.write("t.tpl", "changed");

        assertThat(repository.run("try", "--changed", "base", "--sarif", "out/a", "--markdown", "out/b"))
                .isEqualTo(ExitCode.OK);

        assertThat(repository.terminal.printed()).contains("jobs/new.nomad", "t.tpl", "Drafts");
        assertThat(repository.folder.resolve("out/a")).content().contains("Drafts");
        assertThat(repository.folder.resolve("out/b")).content().contains("Drafts");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jobs", "{files: jobs}", "[{reason: Drafts}]"})
    void anExclusionNeedsFilesAndAReason(String entry) {
        repository.write("nonet.yaml", FILE + "exclude: " + entry);

        assertThat(repository.run("try", "--changed", "base")).isEqualTo(ExitCode.USAGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--dry-run", "--against=none"})
    void aChangedTemplateThatIsNotRenderedIsNotGreen(String depth) {
        repository.write(
                "nonet.yaml",
                "jobs: {t: {files: t.tpl, render: 'false', accept: {finding: render-failed, reason: So.}}}");
        repository.commit();
        assertThat(repository.run("try", depth)).isEqualTo(ExitCode.OK);

        repository.write("t.tpl", "changed");

        assertThat(repository.run("try", depth, "--changed", "HEAD")).isEqualTo(ExitCode.INCONCLUSIVE);
        assertThat(repository.terminal.printed()).contains("change-not-checked");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--sarif", "--junit", "--markdown"})
    void aReportReplacesOnlyAnEarlierReport(String option) {
        repository.write("notes", "## Notes");
        repository.write("empty", "");
        repository.commit();
        repository.write("report", "");

        assertThat(Stream.of("report", "report", "notes", "empty")
                        .map(file -> repository.run("try", "--changed", "HEAD", option, file)))
                .containsExactly(ExitCode.OK, ExitCode.OK, ExitCode.USAGE, ExitCode.USAGE);
        assertThat(repository.folder.resolve("notes")).hasContent("## Notes");
        assertThat(Stream.of("report", "report")
                        .map(file -> repository.run("try", "template", "--dry-run", option, file)))
                .containsOnly(ExitCode.OK);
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
