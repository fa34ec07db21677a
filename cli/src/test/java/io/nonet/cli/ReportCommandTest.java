package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportCommandTest {
    private static final Instant BEGUN = Instant.parse("2030-01-01T00:00:00Z");

    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    @BeforeEach
    void record() throws IOException {
        run("one", "A-test", 2);
        run("two", "A-test", 3);
        Files.createSymbolicLink(folder.resolve("runs/latest"), Path.of("two"));
    }

    @Test
    void createsTheReportOfTheLatestRunAndPrintsItsPath() throws IOException {
        assertThat(nonet("report")).isEqualTo(ExitCode.OK);
        Path page = folder.resolve("runs/two/report.html");
        assertThat(Path.of(terminal.printed().strip())).isEqualTo(page.toRealPath());
        assertThat(page).content().startsWith("<!DOCTYPE html>");
    }

    @Test
    void findsARunByItsNameOrPath() {
        assertThat(nonet("report", "one")).isEqualTo(ExitCode.OK);
        assertThat(nonet("report", folder.resolve("runs/one").toString())).isEqualTo(ExitCode.OK);
        assertThat(nonet("report", folder.resolve("runs/one/run.json").toString()))
                .isEqualTo(ExitCode.OK);
        assertThat(terminal.printed().lines().distinct())
                .containsExactly(folder.resolve("runs/one/report.html").toString());
    }

    @Test
    void printsOnlyTheReportOnStandardOutput() {
        assertThat(nonet("report", "--format", "json")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).startsWith("{").endsWith("}\n");
        assertThat(terminal.said()).isEmpty();
        assertThat(folder.resolve("runs/two/summary.json")).doesNotExist();
    }

    @Test
    void findsTheLastRunOfAClusterByItsName() throws IOException {
        kept("a", "first");
        kept("b", "first");
        kept("c", "second");

        assertThat(nonet("report", "--name", "first")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).endsWith("runs/b/report.html\n");
        assertThat(nonet("report", "--name", "third")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("no cluster 'third'", "first, second");
        assertThat(nonet("report", "a", "--name", "first")).isEqualTo(ExitCode.USAGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh", "java"})
    void overwritesOnlyAnExportThatIsUnedited(String format) throws IOException {
        kept("a", "first");
        Path file = folder.resolve("IncidentTest." + format);
        String export = "report a --format " + format + " --output " + file;
        assertThat(nonet(export.split(" "))).isEqualTo(ExitCode.OK);
        String exported = Files.readString(file);

        Files.writeString(file, exported.replace("\n", "\r\n"));
        assertThat(nonet(export.split(" "))).isEqualTo(ExitCode.OK);
        assertThat(file).hasContent(exported);

        for (String mine : List.of(" " + exported, exported + "mine\n", "another file")) {
            Files.writeString(file, mine);
            assertThat(nonet(export.split(" "))).isEqualTo(ExitCode.USAGE);
            assertThat(file).hasContent(mine);
        }
        assertThat(terminal.said()).contains("--force");
        assertThat(nonet((export + " --force").split(" "))).isEqualTo(ExitCode.OK);
        assertThat(file).hasContent(exported);
    }

    /** A copy of a released record, as that of a cluster of this name. */
    private void kept(String id, String cluster) throws IOException {
        Path record = ReleasedLines.FOLDER.resolve("seventh/record");
        Path run = folder.resolve("runs").resolve(id);
        try (Stream<Path> files = Files.walk(record)) {
            for (Path file : files.toList()) {
                Files.copy(file, run.resolve(record.relativize(file)));
            }
        }
        Path topology = run.resolve("topology.json");
        Files.writeString(topology, Files.readString(topology).replace("\"seventh\"", "\"" + cluster + "\""));
    }

    @Test
    void neverOverwritesTheRunFile() throws IOException {
        Path file = folder.resolve("runs/latest/run.json");
        String before = Files.readString(file);

        assertThat(nonet("report", "two", "--format", "json", "--output", file.toString()))
                .isEqualTo(ExitCode.USAGE);

        assertThat(file).hasContent(before);
    }

    @Test
    void unknownRunListsTheKnownOnes() {
        assertThat(nonet("report", "three")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said())
                .contains("There is no run three", "\n  two\n  one\n")
                .doesNotContain("latest");
        assertThat(terminal.printed()).isEmpty();
    }

    @Test
    void saysThatThereAreNoRuns() {
        folder = folder.resolve("empty");
        assertThat(nonet("report")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("There is no run latest", "What to do:");
    }

    @Test
    void namesTheFileAndTheBrokenLine() throws IOException {
        Path file = folder.resolve("runs/one/run.json");
        Files.writeString(file, Files.readString(file) + "{\n");
        assertThat(nonet("report", "one")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains(file + ", line 4: expected an observation in JSON");
    }

    @Test
    void refusesAnUnknownVersionOfTheFormat() throws IOException {
        Path file = folder.resolve("runs/one/run.json");
        Files.writeString(file, Files.readString(file).replace("nonet-run/1", "nonet-run/2"));
        assertThat(nonet("report", "one")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("[nonet-run/1]", "[nonet-run/2]");
    }

    @Test
    void createsAReportOfAnIncompleteRun() throws IOException {
        Path file = folder.resolve("runs/one/run.json");
        String whole = Files.readString(file);
        Files.writeString(file, whole.substring(0, whole.length() - 9));
        assertThat(nonet("report", "one")).isEqualTo(ExitCode.OK);
        assertThat(terminal.said()).contains("incomplete", "line 3");
        assertThat(folder.resolve("runs/one/report.html")).content().contains("v-incomplete");
    }

    @Test
    void comparesTwoRunsAndSaysWhatGotSlower() {
        assertThat(nonet("report", "compare", "one", "latest")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed())
                .contains("Slower in B:", "measured election time: 3 s instead of 2 s")
                .contains("+50 %");
    }

    @Test
    void comparesNoDurationWithAnIncompleteRun() throws IOException {
        assertThat(nonet("report", "compare", "one", "two")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).contains("whole run");
        assertThat(terminal.said()).isEmpty();
        Path file = folder.resolve("runs/two/run.json");
        List<String> lines = Files.readAllLines(file);
        Files.write(file, lines.subList(0, 2));
        TestingTerminal second = TestingTerminal.plain();
        assertThat(nonet(second.terminal(), "report", "compare", "one", "two")).isEqualTo(ExitCode.OK);
        assertThat(second.said()).contains("The run two is incomplete: the run file ends with line 2");
        assertThat(second.printed()).doesNotContain("whole run").contains("election time");
    }

    @Test
    void saysThatRunsOfDifferentTestsAreCompared() throws IOException {
        run("other", "Another-test", 3);
        assertThat(nonet("report", "compare", "one", "latest")).isEqualTo(ExitCode.OK);
        assertThat(terminal.said()).isEmpty();
        assertThat(nonet("report", "compare", "one", "other")).isEqualTo(ExitCode.OK);
        assertThat(terminal.said()).contains("These are runs of different tests: A of A-test, B of Another-test.");
    }

    @Test
    void showsHelpWithoutAWarning() {
        assertThat(nonet("report", "compare", "--help")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).contains("more than 10 % longer");
        assertThat(terminal.said()).isEmpty();
    }

    @Test
    void failsIfOutputIsLost() {
        PrintStream full = new PrintStream(new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                throw new IOException("No space left on device");
            }
        });
        PrintStream errors = new PrintStream(OutputStream.nullOutputStream());
        Terminal lossy = new Terminal(full, errors, false, false);
        assertThat(nonet(lossy, "report", "--format", "json")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(nonet(lossy, "report", "--help")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(nonet(lossy, "report", "three")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void saysWhatToDoIfAReportCannotBeWritten() throws IOException {
        Files.createDirectories(folder.resolve("runs/two/report.html/full"));
        Files.createDirectories(folder.resolve("runs/two/nonet-report.html"));
        assertThat(nonet("report")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains("report.html can't be written", "What to do:", "--output FILE");
    }

    @Test
    void comparesInJson() {
        assertThat(nonet("report", "compare", "one", "two", "--json")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).startsWith("{").contains("\"schema\" : \"nonet-comparison/1\"");
    }

    @Test
    void warnsOfOptionsThatASubcommandIgnores() {
        assertThat(nonet("report", "--format", "json", "compare", "one", "two")).isEqualTo(ExitCode.OK);
        assertThat(nonet("report", "--open", "all")).isEqualTo(ExitCode.OK);
        assertThat(terminal.said())
                .contains("warning: --format is ignored with compare", "warning: --open is ignored with all");
    }

    @Test
    void refusesOptionsThatDoNotFit() {
        assertThat(nonet("report", "--format", "pdf")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("html, json, md, junit, open-test-reporting");
        assertThat(nonet("report", "--open", "--format", "md")).isEqualTo(ExitCode.USAGE);
        assertThat(nonet("report", "compare", "one")).isEqualTo(ExitCode.USAGE);
    }

    private void run(String id, String name, double seconds) throws IOException {
        Path run = Files.createDirectories(folder.resolve("runs").resolve(id));
        try (RunFile file = RunFile.create(run.resolve("run.json"))) {
            file.seen(new TimedObservation<>(
                    BEGUN,
                    0,
                    new RunStarted(
                            id,
                            name,
                            BEGUN,
                            Optional.empty(),
                            List.of(),
                            Map.of(),
                            Map.of(),
                            "./nonet scenario run x",
                            Optional.empty())));
            file.seen(
                    new TimedObservation<>(BEGUN, 1, new Measurement("election-time", seconds, "s", Optional.empty())));
            file.seen(new TimedObservation<>(BEGUN, 2, new RunFinished(Verdict.PASSED, "every check held")));
        }
    }

    private int nonet(String... arguments) {
        return nonet(terminal.terminal(), arguments);
    }

    private int nonet(Terminal into, String... arguments) {
        CliContext context = new CliContext(into, Clock.fixed(BEGUN, ZoneOffset.UTC), folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
        return new Main(context, false).run(arguments);
    }
}
