package io.nonet.cli.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobChoiceTest {
    private static final String FILE = """
            jobs:
              plain: {files: jobs/plain.nomad}
              reader: {files: jobs/reader.nomad}
              neighbour: {files: more/neighbour.nomad}
              template: {files: t.tpl, render: render}
              linked: {files: link.nomad}
            """;

    private static final String OTHERS_EXCLUDED = "exclude: {files: [jobs, more, link.nomad], reason: Retired.}\n";

    private TestingCliRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        repository = new TestingCliRepository(folder);
        repository.write("nonet.yaml", FILE);
        repository.jobs("jobs/plain.nomad", "jobs/reader.nomad", "more/neighbour.nomad", "t.tpl", "real/target.nomad");
        Files.createSymbolicLink(folder.resolve("link.nomad"), Path.of("real/target.nomad"));
        repository.commit();
        repository.git("branch", "base");
    }

    @Test
    void anAcceptedFindingDoesNotHideAnEditThatIsNotCommitted() {
        repository.write("t.tpl", "edited before its entry");
        repository.write(
                "nonet.yaml",
                OTHERS_EXCLUDED
                        + "jobs: {t: {files: [t.tpl, link.nomad], render: 'false', accept: {finding: render-failed, reason: So.}}}");
        assertThat(repository.run("try")).isEqualTo(ExitCode.OK);
        repository.commit();

        repository.write("t.tpl", "edited again");

        assertThat(repository.run("try")).isEqualTo(ExitCode.INCONCLUSIVE);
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
                OTHERS_EXCLUDED
                        + "jobs: {t: {files: t.tpl, render: 'false', accept: {finding: [render-failed, not-rendered], reason: So.}}}");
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
                .containsOnly(ExitCode.INCONCLUSIVE);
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
