package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.nonet.junit.NonetCluster;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** The run of a {@link NonetCluster} has the verdict of its own tests. */
class NonetClusterVerdictIT {
    @TempDir
    private Path folder;

    @Test
    void runOfASharedClusterFailsIfOneOfItsTestsFails() throws IOException {
        List<Path> runs = run(Shared.class);

        assertThat(runs).map(NonetClusterVerdictIT::end).containsExactly(new RunFinished(Verdict.FAILED, "on purpose"));
        assertThat(runs.get(0).resolve("run.json")).content().contains("fails()", "NonetClusterVerdictIT.java:");
        assertThat(runs.get(0).resolve("report.html")).exists();
        assertThat(runs.get(0).resolve("nodes")).isNotEmptyDirectory();
    }

    @Test
    void failureDoesNotCountForTheNextStart() throws IOException {
        assertThat(run(Restarted.class)).map(run -> end(run).verdict()).containsExactly(Verdict.FAILED, Verdict.PASSED);
    }

    @Test
    void runWhoseTestsWereNotSeenIsInconclusiveAndKeepsItsLogs() throws IOException {
        Path run = run(
                        Shared.class,
                        LauncherConfig.builder()
                                .enableTestExecutionListenerAutoRegistration(false)
                                .build())
                .get(0);

        assertThat(end(run).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(run.resolve("report.html")).exists();
        assertThat(run.resolve("nodes")).isNotEmptyDirectory();
    }

    @Test
    void runThatEndsWithinATestDoesNotPass() throws IOException {
        assertThat(run(StoppedInATest.class)).map(run -> end(run).verdict()).containsExactly(Verdict.INCONCLUSIVE);
    }

    private List<Path> run(Class<?> tests) throws IOException {
        return run(tests, LauncherConfig.builder().build());
    }

    /** Runs tests that fail on purpose, and returns their runs in order. Their own folder keeps them out of the build's report. */
    private List<Path> run(Class<?> tests, LauncherConfig launcher) throws IOException {
        Path runs = folder.resolve("runs");
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("nonet.runs", runs.toString());
        try {
            LauncherFactory.create(launcher)
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(selectClass(tests))
                            .build());
        } finally {
            System.setProperties(before);
        }
        try (Stream<Path> found = Files.list(runs)) {
            return found.filter(run -> Files.isDirectory(run) && !run.endsWith("latest"))
                    .sorted()
                    .toList();
        }
    }

    private static RunFinished end(Path run) {
        return RunFileReader.read(run.resolve("run.json"))
                .observations()
                .finished()
                .orElseThrow();
    }

    /** Maven does not run this class and its subclasses. */
    @Testcontainers
    @TestMethodOrder(MethodOrderer.MethodName.class)
    abstract static class FailsThenPasses {
        @Test
        void fails() {
            throw new AssertionError("on purpose");
        }

        @Test
        void passes() {}
    }

    static class Shared extends FailsThenPasses {
        @Container
        static final NonetCluster NONET = NonetCluster.of(SmallTopology.WITHOUT_CLIENTS);
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class Restarted extends FailsThenPasses {
        @Container
        final NonetCluster nonet = NonetCluster.of(SmallTopology.WITHOUT_CLIENTS);
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class StoppedInATest {
        static final NonetCluster NONET = NonetCluster.of(SmallTopology.WITHOUT_CLIENTS);

        @Test
        void startsIt() {
            NONET.start();
        }

        @Test
        void stopsItAndFails() {
            try (NONET) {
                throw new AssertionError("on purpose");
            }
        }
    }
}
