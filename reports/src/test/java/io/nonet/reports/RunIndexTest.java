package io.nonet.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.internal.KnownRuns;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.reporting.tooling.core.validator.DefaultValidator;

class RunIndexTest {
    @TempDir
    Path folder;

    @Test
    void linksToThePagesOfAllRunsFailedOnesFirst() throws IOException {
        List<Path> runs = List.of(run("a-passes", Verdict.PASSED), run("b-fails", Verdict.FAILED));
        Path index = RunIndex.writeReports(folder, "all of it", runs).orElseThrow();
        String page = Files.readString(index);
        assertThat(page).contains("1 failed, 1 passed.", "<a href=\"a-passes/report.html\">", "v-failed");
        assertThat(page.indexOf("b-fails/report.html")).isLessThan(page.indexOf("a-passes/report.html"));
        assertThat(folder.resolve("b-fails/report.html")).exists();
        assertThat(folder.resolve("junit.xml")).content().contains("failures=\"1\"");
        assertThat(folder.resolve("summary.md")).content().contains("1 failed, 1 passed");
        assertThat(folder.resolve("summary.json")).content().contains("nonet-summaries/1");
    }

    @Test
    void aPageLinksToNonetsIndexOnceThereIsOne() throws IOException {
        Path file = run("a", Verdict.PASSED);
        Files.writeString(folder.resolve("index.html"), "the user's own");
        assertThat(RunIndex.writePage(file, RunReader.read(file))).content().doesNotContain("index.html");

        RunIndex.writeReports(folder, "all", List.of(file));

        assertThat(folder.resolve("a/report.html")).content().contains("href=\"../nonet-index.html\"");
        assertThat(RunIndex.writePage(file, RunReader.read(file))).content().contains("href=\"../nonet-index.html\"");
    }

    @Test
    void countsAllFaultsOfAPassedRunAndNamesUnconfirmedOnes() throws IOException {
        TestingRun run = new TestingRun("many");
        for (int i = 1; i <= 400; i++) {
            run.at(
                    1,
                    TestingRun.fault(
                            "f" + i + " kill", "kill", List.of("consul-0"), FaultStage.INJECTED, Optional.empty()));
        }
        Path file = run.at(2, new RunFinished(Verdict.PASSED, "every check held"))
                .write(Files.createDirectories(folder.resolve("many")));

        assertThat(RunIndex.writeReports(folder, "all", List.of(file)).orElseThrow())
                .content()
                .contains(">400</td>", "Nothing confirmed the effect of");
    }

    @Test
    void saysThatAllRunsPassedOnlyIfAllDid() throws IOException {
        List<Path> runs = List.of(run("A-holds", Verdict.PASSED), run("B-holdsToo", Verdict.PASSED));
        assertThat(RunIndex.writeReports(folder, "all", runs).orElseThrow())
                .content()
                .contains("v-passed", "All 2 runs passed.", ">b: holds too</a>")
                .contains("Started 2026-03-01 12:00 UTC. The runs took 2.0 s in total.");
        Files.writeString(runs.get(0), "{\n");
        assertThat(RunIndex.writeReports(folder, "all", runs).orElseThrow())
                .content()
                .contains("1 passed, 1 without a report.")
                .doesNotContain("runs passed");
    }

    @Test
    void namesAnUnreadableRunAndContinues() throws IOException {
        Path broken = run("a-broken", Verdict.PASSED);
        Files.writeString(broken, "{\n");
        Path index = RunIndex.writeReports(folder, "all", List.of(broken, run("b-passes", Verdict.PASSED)))
                .orElseThrow();
        assertThat(index).content().contains("a-broken/run.json, line 1", "b-passes/report.html", "v-incomplete");
    }

    @Test
    void namesAnUnreadableRunInAllFiles() throws IOException {
        Path broken = run("20260301T120000.000Z-TornScenario-tears", Verdict.PASSED);
        Files.writeString(broken, "{\n");
        RunIndex.writeReports(folder, "all", List.of(broken, run("A-passes", Verdict.PASSED)));
        assertThat(folder.resolve("summary.json"))
                .content()
                .contains("\"file\" : \"20260301T120000.000Z-TornScenario-tears/run.json\"", "run.json, line 1: ");
        assertThat(folder.resolve("junit.xml"))
                .content()
                .contains("classname=\"TornScenario\"", "name=\"unreadable\" time=\"0.000\" tests=\"1\" errors=\"1\"");
        assertThat(folder.resolve("summary.md"))
                .content()
                .contains("## nonet: 1 passed, 1 cannot be read", "| ⚠️ unreadable | torn: tears |");
        assertThat(folder.resolve("open-test-report.xml"))
                .content()
                .contains("TornScenario-tears", "status=\"ERRORED\"");
        assertThat(new DefaultValidator()
                        .validate(folder.resolve("open-test-report.xml"))
                        .messages())
                .isEmpty();
    }

    @Test
    void makesControlCharactersVisibleInAllFiles() throws IOException {
        Path run = Files.createDirectories(folder.resolve("hostile"));
        Path broken = run("broken" + TestingRun.CONTROL_CHARACTERS.replace("\u0000", ""), Verdict.PASSED);
        Files.writeString(broken, "{\"" + TestingRun.CONTROL_CHARACTERS + "\n");
        RunIndex.writeReports(
                folder,
                "all" + TestingRun.CONTROL_CHARACTERS,
                List.of(
                        TestingRun.withTextEverywhere("x" + TestingRun.CONTROL_CHARACTERS)
                                .write(run),
                        broken));
        for (String file : List.of("index.html", "summary.json", "summary.md", "junit.xml", "open-test-report.xml")) {
            String written = Files.readString(folder.resolve(file));
            assertThat(TestingRun.controlCharacters(written)).as(file).isEmpty();
            assertThat(written).as(file).contains("m\\u061c", "\\u2069");
        }
    }

    @Test
    void continuesAfterARunWhosePageCannotBeWritten() throws IOException {
        Path stuck = run("a-stuck", Verdict.PASSED);
        Files.createDirectories(folder.resolve("a-stuck/report.html/full"));
        Files.createDirectories(folder.resolve("a-stuck/nonet-report.html"));
        Path index = RunIndex.writeReports(folder, "all", List.of(stuck, run("b-passes", Verdict.PASSED)))
                .orElseThrow();
        assertThat(index).content().contains("a-stuck/report.html can't be written", "1 passed");
    }

    /** In a JVM of its own, which has too little memory for a line of 64 MiB. */
    @Test
    void continuesAfterARunThatNeedsTooMuchMemory() throws IOException, InterruptedException {
        Path large = run("a-large", Verdict.PASSED);
        Files.writeString(large, Files.readString(large).lines().findFirst().orElseThrow() + "\n");
        try (RandomAccessFile line = new RandomAccessFile(large.toFile(), "rw")) {
            line.setLength(64 << 20);
        }
        run("b-passes", Verdict.PASSED);
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RunIndex.class.getName(),
                        folder.toString(),
                        "",
                        "all")
                .inheritIO()
                .start();
        assertThat(java.waitFor()).isZero();
        assertThat(folder.resolve("index.html"))
                .content()
                .contains("a-large/run.json needs more memory than the ", "-Xmx2g", "b-passes/report.html");
    }

    @Test
    void writesNothingWithoutRuns() {
        assertThat(RunIndex.writeReports(folder, "none", List.of())).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void findsRunsSinceATime() throws IOException {
        run("20260301T120000.000Z-old", Verdict.PASSED);
        Path since = run("20260301T120001.000Z-new", Verdict.PASSED);
        Files.createSymbolicLink(folder.resolve("latest"), Path.of("20260301T120001.000Z-new"));
        assertThat(new KnownRuns(folder).since("20260301T120000.500Z")).containsExactly(since);
    }

    private Path run(String id, Verdict verdict) throws IOException {
        Path run = Files.createDirectories(folder.resolve(id));
        return new TestingRun(id).at(1, new RunFinished(verdict, "why")).write(run);
    }
}
