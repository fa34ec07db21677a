package io.nonet.cli.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.RunRecord;
import io.nonet.observe.Verdict;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandReportTest {
    @TempDir
    private Path folder;

    @Test
    void aCommandThatIsKilledLeavesNoSummaryOfTheOneBefore() {
        try (CommandReport earlier = begin()) {
            earlier.add(run(Verdict.PASSED));
            earlier.write();
        }
        assertThat(folder.resolve("runs/junit.xml")).exists();

        begin().close();

        assertThat(folder.resolve("runs")).isDirectoryNotContaining("glob:**.{html,xml,json,md}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"summary.md", "summary.json", "junit.xml", "open-test-report.xml", "index.html"})
    void aFileOfTheUserStaysAndTheReportGetsAnotherName(String name) throws IOException {
        Path mine =
                Files.writeString(Files.createDirectory(folder.resolve("runs")).resolve(name), "mine");
        try (CommandReport report = begin()) {
            report.add(run(Verdict.PASSED));
            report.write();
        }
        assertThat(folder.resolve("runs/nonet-" + name)).content().contains("some");

        begin().close();

        assertThat(mine).hasContent("mine");
        assertThat(folder.resolve("runs/nonet-" + name)).doesNotExist();
    }

    @Test
    void anInterruptedRunIsInTheSummaries() {
        assertThat(interruptedAfter(Verdict.PASSED, Verdict.INCONCLUSIVE))
                .content()
                .containsOnlyOnce("<error ")
                .contains("tests=\"2\"");
    }

    @Test
    void anInterruptBetweenTwoRunsIsNoPass() {
        assertThat(interruptedAfter(Verdict.PASSED))
                .content()
                .containsOnlyOnce("<error ")
                .contains("type=\"inconclusive\"");
    }

    @Test
    void namesTheIndexIfTheOnlyRunHasNoPage() throws IOException {
        Path run = run(Verdict.FAILED);
        Files.writeString(run.resolve("run.json"), "not a run");
        try (CommandReport report = begin()) {
            report.add(run);

            assertThat(report.write()).contains(folder.resolve("runs/index.html"));
        }
        assertThat(folder.resolve("runs/index.html")).content().contains("some-test");
    }

    private Path interruptedAfter(Verdict... verdicts) {
        try (CommandReport report = begin()) {
            Stream.of(verdicts).map(this::run).forEach(report::add);
            report.interrupted();
        }
        return folder.resolve("runs/junit.xml");
    }

    private CommandReport begin() {
        return new CommandReport(
                new Host(
                        folder,
                        Map.of(),
                        Clock.systemUTC(),
                        () -> {
                            throw new AssertionError("no engine");
                        },
                        line -> {}),
                "a title");
    }

    private Path run(Verdict verdict) {
        RunRecord record = RunRecord.start(
                folder.resolve("runs"),
                "some-test",
                Optional.empty(),
                Optional.empty(),
                Topology.nineNodes(),
                Map.of(),
                "any",
                Clock.systemUTC());
        record.finish(verdict, "any");
        return record.folder().path();
    }
}
