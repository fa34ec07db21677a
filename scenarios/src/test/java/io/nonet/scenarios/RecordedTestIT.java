package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.testkit.engine.EventConditions.event;
import static org.junit.platform.testkit.engine.EventConditions.test;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RecordedRun;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.model.RunReader;
import io.nonet.topology.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** The run files and folders of tests that pass, fail, are aborted or prove nothing. */
@Tag("smoke")
class RecordedTestIT {
    private static final Map<String, Path> FOLDERS = new ConcurrentHashMap<>();

    private static Events events;

    @BeforeAll
    static void runAllTests(@TempDir Path folder) {
        Properties before = (Properties) System.getProperties().clone();
        // Some tests fail on purpose. Their own folder keeps them out of the build's report.
        System.setProperty("nonet.runs", folder.resolve("runs").toString());
        try {
            events = EngineTestKit.engine("junit-jupiter")
                    .selectors(
                            selectClass(AllSorts.class), selectClass(WithSetUp.class), selectClass(CannotStart.class))
                    .execute()
                    .testEvents();
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void aPassedTestLeavesOnlyItsRunFile() {
        RecordedRun run = run("passes");

        assertThat(verdict(run)).isEqualTo(Verdict.PASSED);
        assertThat(run.cutOffAtLine()).isEmpty();
        assertThat(run.observations().finished()).isPresent();
        assertThat(folder("passes")).isDirectoryNotContaining(file -> !file.endsWith("run.json"));
    }

    @Test
    void aFailedTestLeavesTheLogsOfAllNodes() {
        assertThat(verdict(run("fails"))).isEqualTo(Verdict.FAILED);
        for (String node : new String[] {"consul-0", "nomad-server-0"}) {
            assertThat(folder("fails").resolve("nodes").resolve(node).resolve("consul.log"))
                    .isNotEmptyFile();
        }
    }

    @Test
    void aFailedDynamicTestFailsTheRunOfItsFactory() {
        assertThat(verdict(run("makesTests"))).isEqualTo(Verdict.FAILED);
    }

    @Test
    void theInvocationsOfOneMethodHaveTitlesOfTheirOwn() {
        assertThat(run("takes green").started().displayName())
                .get()
                .asString()
                .startsWith("takes [1] ")
                .contains("green");
    }

    @Test
    void aFailedTestHasAPageWithItsLineAndStackTrace() {
        assertThat(folder("fails").resolve("report.html"))
                .content()
                .containsPattern("at RecordedTestIT.java:\\d+")
                .contains("AllSorts.fails(");
    }

    @Test
    void aTestThatFailsBeforeItAsksForAClusterHasAReport() {
        assertThat(folder("passes").getParent()).isDirectoryRecursivelyContaining("glob:**CannotStart-any/report.html");
    }

    @Test
    void theSourceOfArgumentsMayTakeTheCluster() {
        assertThat(verdict(run("consul-0"))).isEqualTo(Verdict.PASSED);
    }

    @Test
    void aDisabledTestLeavesNoRun() {
        assertThat(folder("passes").getParent()).isDirectoryNotContaining("glob:**isDisabled");
    }

    @Test
    void theSetUpOfAClassLastsAndRecordsInTheRunOfEachTest() {
        for (String test : List.of("repetition 1", "repetition 2")) {
            assertThat(verdict(run(test))).isEqualTo(Verdict.PASSED);
            assertThat(folder(test).resolve("run.json")).content().contains("echo " + test);
        }
    }

    @Test
    void anAbortedTestIsInconclusiveAndReportedAsSkipped() {
        assertThat(ReportFormat.JUNIT.text(RunReader.read(folder("isAborted").resolve("run.json"))))
                .contains("<skipped", "errors=\"0\"");
        assertThat(verdict(run("isAborted"))).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void aTestWithAFailedPremiseIsVacuous() {
        assertThat(verdict(run("isVacuous"))).isEqualTo(Verdict.VACUOUS);
        events.failed().assertThatEvents().haveExactly(1, event(test("isVacuous")));
    }

    @Test
    void theRunFileSaysWhatRanAndHowToRepeatIt() {
        RunStarted started = run("passes").started();

        assertThat(started.nodes()).extracting(RunStarted.Node::name).containsExactly("consul-0", "nomad-server-0");
        assertThat(started.versions()).containsOnlyKeys("consul", "nomad");
        assertThat(started.images()).containsOnlyKeys("nonet/machine");
        assertThat(started.command())
                .contains(
                        "mvn",
                        "AllSorts#passes'",
                        "-Dnonet.seed=" + started.seed().orElseThrow());
    }

    @Test
    void onlyTheFirstTestRecordsTheBoot() {
        long boots = FOLDERS.keySet().stream()
                .filter(test -> run(test).observations().values(io.nonet.observe.Observation.Phase.class).stream()
                        .anyMatch(phase -> phase.name().equals("machines")))
                .count();

        assertThat(boots).isOne();
    }

    private static RecordedRun run(String test) {
        return RunFileReader.read(folder(test).resolve("run.json"));
    }

    private static Path folder(String test) {
        Path folder = FOLDERS.get(test);
        assertThat(folder).as(test).isNotNull();
        return folder;
    }

    private static Verdict verdict(RecordedRun run) {
        return run.observations().finished().orElseThrow().verdict();
    }

    /** Maven does not run this class; {@link #runAllTests} does. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class AllSorts {
        @RegisterExtension
        static final NonetExtension NONET =
                NonetExtension.builder().topology(SmallTopology.WITHOUT_CLIENTS).build();

        private final RunFolder folder;

        AllSorts(RunFolder folder) {
            this.folder = folder;
        }

        @Test
        void passes(RunningCluster cluster) {
            FOLDERS.put("passes", folder.path());
            assertThat(cluster.readiness().check().problems()).isEmpty();
        }

        @Test
        void fails() {
            FOLDERS.put("fails", folder.path());
            assertThat("found").isEqualTo("expected");
        }

        @Test
        @Disabled("to show that it leaves no run")
        void isDisabled() {}

        static List<NodeSpec> nodes(Cluster cluster) {
            return cluster.topology().nodes();
        }

        @ParameterizedTest
        @MethodSource("nodes")
        void visits(NodeSpec node) {
            FOLDERS.put(node.name(), folder.path());
        }

        @TestFactory
        List<DynamicTest> makesTests() {
            FOLDERS.put("makesTests", folder.path());
            return List.of(
                    dynamicTest("is aborted", Assumptions::abort),
                    dynamicTest("fails", () -> assertThat("found").isEqualTo("expected")));
        }

        @ParameterizedTest
        @ValueSource(strings = "green")
        void takes(String colour) {
            FOLDERS.put("takes " + colour, folder.path());
        }

        @Test
        void isAborted() {
            FOLDERS.put("isAborted", folder.path());
            Assumptions.abort("nothing was shown");
        }

        @Test
        void isVacuous(Story story) {
            FOLDERS.put("isVacuous", folder.path());
            story.premise("there was traffic", () -> assertThat(0).isPositive());
        }
    }

    static class WithSetUp {
        @RegisterExtension
        static final NonetExtension NONET =
                NonetExtension.builder().topology(SmallTopology.WITHOUT_CLIENTS).build();

        private static Cluster kept;

        @BeforeAll
        static void setUp(Cluster cluster) {
            kept = cluster;
            cluster.consul().kv().put("set", "up");
        }

        @RepeatedTest(value = 2, name = "repetition {currentRepetition}")
        void findsIt(TestInfo test, RunFolder folder) {
            FOLDERS.put(test.getDisplayName(), folder.path());
            kept.shell(kept.topology().nodes().get(0)).run("echo " + test.getDisplayName());
            assertThat(kept.consul().kv().keys("")).containsExactly("set");
        }
    }

    @NonetTest
    static class CannotStart {
        CannotStart() {
            throw new IllegalStateException("on purpose");
        }

        @Test
        void any() {}
    }
}
