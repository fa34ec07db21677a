package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No command overwrites or deletes a file that Nonet did not write. There is no engine, so each refusal comes before any work. */
class OwnFilesTest {
    private static final String RUN = "runs/20260301T120000.000Z-leader-election";

    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    @BeforeEach
    void addARunAndAJob() throws IOException {
        Files.copy(
                ReleasedLines.FOLDER.resolve(RUN + "/run.json"),
                Files.createDirectories(folder.resolve(RUN)).resolve("run.json"));
        Files.writeString(folder.resolve("web.nomad"), "job \"web\" {}\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "report --output",
                "report --format md --output",
                "report --format json --output",
                "report --format junit --output",
                "report --format open-test-reporting --output",
                "torture --save",
                "selftest --output",
                "try web.nomad --junit",
                "try web.nomad --sarif",
                "try web.nomad --markdown",
                "try web.nomad --save-topology",
                "try web.nomad --dry-run --save-topology"
            })
    void refusesTheUsersFile(String command) throws IOException {
        Path mine = Files.writeString(folder.resolve("notes.md"), "mine");

        assertThat(nonet(command + " " + mine)).isEqualTo(ExitCode.USAGE);

        assertThat(terminal.said()).contains(mine.toString());
        assertThat(mine).hasContent("mine");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "report --output",
                "report --format md --output",
                "report --format json --output",
                "report --format junit --output",
                "torture --layout nine --dry-run --save"
            })
    void replacesItsOwnFileUntilThatIsEdited(String command) throws IOException {
        Path file = folder.resolve("out");
        assertThat(nonet(command + " " + file)).isEqualTo(ExitCode.OK);
        assertThat(nonet(command + " " + file)).isEqualTo(ExitCode.OK);
        Files.writeString(file, "mine\n", StandardOpenOption.APPEND);

        assertThat(nonet(command + " " + file)).isEqualTo(ExitCode.USAGE);

        assertThat(file).content().endsWith("mine\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"index.html", "summary.md", "junit.xml"})
    void reportAllWritesNothingBesideTheUsersFile(String name) throws IOException {
        Path mine = Files.writeString(folder.resolve("runs").resolve(name), "mine");

        assertThat(nonet("report all")).isEqualTo(ExitCode.USAGE);

        assertThat(mine).hasContent("mine");
        assertThat(folder.resolve("runs/summary.json")).doesNotExist();
    }

    @Test
    void aPageBesideACopiedRunFileGetsAnotherName() throws IOException {
        Path copy = Files.copy(folder.resolve(RUN + "/run.json"), folder.resolve("run.json"));
        Path mine = Files.writeString(folder.resolve("report.html"), "mine");

        assertThat(nonet("report " + copy)).isEqualTo(ExitCode.OK);

        assertThat(mine).hasContent("mine");
        assertThat(Path.of(terminal.printed().strip())).content().contains("leader-election");
    }

    @ParameterizedTest
    @CsvSource({
        "run-head.html, HTML",
        "index-head.html, HTML",
        "run.md, MARKDOWN",
        "record-head.md, MARKDOWN",
        "summary.md, MARKDOWN",
        "jobs.md, MARKDOWN",
        "run.xml, XML",
        "junit.xml, XML",
        "jobs.xml, XML",
        "events.xml, XML",
        "run-summary.json, JSON",
        "../summaries.json, JSON",
        "jobs.sarif, SARIF",
        "schedule.json, SCHEDULE",
        "topology.yaml, TOPOLOGY",
        "export.txt, JAVA"
    })
    void knowsWhatAnEarlierReleaseHasWritten(String name, OutputFormat format) {
        assertThat(OutputFile.isFreeForDefault(ReleasedLines.FOLDER.resolve("outputs/" + name), format))
                .isTrue();
    }

    private int nonet(String line) {
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
        return new Main(context, false).run(line.split(" ", -1));
    }
}
