package io.nonet.cluster;

import static io.nonet.cli.ReleasedJson.requireKept;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.ProcessFault;
import io.nonet.cli.TestingJavac;
import io.nonet.cli.TestingMachine;
import io.nonet.cli.internal.record.Exporter;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.LaunchedTopology;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.observe.internal.RunFile;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.model.RunReader;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nonet must open all that the commit {@code e8e15e29} stored: a rehearsal, and the record, the folder and the label of a cluster of
 * {@code nonet up --layout three --acl}. The rehearsal has only each hundredth request, and the user's folder has another name. Do not edit
 * the samples. Their keys and tokens give access to nothing. This test is in the package of the readers, which are not public.
 */
class ReleasedRehearsalAndCallsTest {
    private static final Path SAMPLES = Path.of("src/test/resources/released/e8e15e29");
    private static final Path RECORD = SAMPLES.resolve("record");

    @TempDir
    private Path folder;

    static List<Path> runFiles() throws IOException {
        try (Stream<Path> commands = Files.list(RECORD.resolve("commands"))) {
            return Stream.concat(
                            Stream.of("rehearsal/run.json", "record/run.json", "record/gathered.json")
                                    .map(SAMPLES::resolve),
                            commands.filter(file -> file.toString().endsWith(".json")))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("runFiles")
    void readsEveryFieldOfEveryLine(Path sample) throws IOException {
        Path copy = folder.resolve("run.json");
        try (RunFile file = RunFile.create(copy)) {
            RunFileReader.read(sample, file::seen);
        }

        List<String> released = Files.readAllLines(sample);
        List<String> now = Files.readAllLines(copy);
        assertThat(now).hasSameSizeAs(released);
        for (int i = 0; i < now.size(); i++) {
            requireKept(released.get(i), now.get(i));
        }
    }

    @ParameterizedTest
    @CsvSource({"rehearsal/run.json, rehearsal/summary.json", "record/run.json, summary.json"})
    void theSummaryKeepsItsFields(String run, String summary) throws IOException {
        requireKept(released(summary), ReportFormat.JSON.text(RunReader.read(SAMPLES.resolve(run))));
    }

    @Test
    void thePageOfTheRehearsalNamesTheChange() {
        assertThat(ReportFormat.HTML.text(RunReader.read(SAMPLES.resolve("rehearsal/run.json"))))
                .contains("client.meta.tier is removed", "way-back");
    }

    /** The record names types and methods of the library. If one is renamed, its former name must still be read. */
    @Test
    void everyRecordedCallBecomesJavaThatCompiles() throws IOException {
        Path file = folder.resolve("IncidentTest.java");
        String test =
                Exporter.installed().test(RECORD.resolve("run.json"), file).text();

        assertThat(test)
                .containsSubsequence(
                        "upload(",
                        "\"put\", \"greeting\", REPLAY_VALUE_1",
                        "Refuse()).partition(",
                        "slow(",
                        "ofMillis(20)",
                        "loss(",
                        "drain(",
                        "restart(",
                        "kill(\"followers:consul\")",
                        "No cluster leader",
                        "heal(",
                        "pause(")
                .doesNotContain("@Disabled", "abort(");
        TestingJavac.compile(Files.writeString(file, test));
    }

    @Test
    void theCallsDoNotDependOnThePackagesOfTheirTypes() throws IOException {
        Path record = folder.resolve("record");
        int changed = 0;
        try (Stream<Path> files = Files.walk(RECORD)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = record.resolve(RECORD.relativize(file));
                Files.createDirectories(copy.getParent());
                String text = Files.readString(file, ISO_8859_1);
                String moved = text.replaceAll("io\\.nonet(\\.[a-z]+)+\\.", "io.nonet.former.");
                Files.writeString(copy, moved, ISO_8859_1);
                changed += moved.equals(text) ? 0 : 1;
            }
        }
        Path test = folder.resolve("IncidentTest.java");

        assertThat(changed).isPositive();
        assertThat(Exporter.installed().test(record.resolve("run.json"), test).text())
                .isEqualTo(Exporter.installed()
                        .test(RECORD.resolve("run.json"), test)
                        .text());
    }

    @Test
    void everyRecordedCommandBecomesAStepOfTheScript() {
        assertThat(Exporter.installed().script(RECORD.resolve("run.json")).text())
                .containsSubsequence(
                        "greeting.txt 'hello",
                        "step 1 0 cp ",
                        "step 2 0 exec ",
                        "step 3 0 partition ",
                        "step 5 0 slow ",
                        "step 6 0 loss ",
                        "step 7 0 drain ",
                        "step 8 0 restart ",
                        "step 10 0 kill ",
                        "step 11 1 exec ",
                        "step 13 0 pause ");
    }

    @Test
    void readsTheTopologyFromTheLabelAndFromTheRecord() throws IOException {
        Topology labelled = labelled();

        assertThat(labelled.acl()).isTrue();
        assertThat(labelled.nodes()).hasSize(3);
        // That cluster has no packet filter, but a replay gets one.
        assertThat(labelled.allow()).containsExactly("all");
        Topology recorded = LaunchedTopology.read(RECORD).orElseThrow();
        assertThat(recorded.allow()).isEmpty();
        assertThat(recorded.toBuilder().allow("all").build()).isEqualTo(labelled);
    }

    @Test
    void readsAndRemovesTheFolderOfTheCluster() throws IOException {
        RunningCluster cluster =
                StandingCluster.of(folder, node -> new TestingMachine(node, "10.83.7.10", 1000, false));
        ClusterDirectory directory = cluster.directory();
        Path sample = SAMPLES.resolve("cluster");
        try (Stream<Path> files = Files.walk(sample)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.path().resolve(sample.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.write(copy, Files.readAllBytes(file));
            }
        }

        assertThat(directory.read().operator().privateKeyPem()).isEqualTo(released("cluster/operator-key.pem"));
        assertThat(directory.readAuthority().orElseThrow().certificatePem()).isEqualTo(released("cluster/ca.pem"));
        assertThat(directory.readGossipKey(Agent.NOMAD)).contains(released("cluster/nomad-gossip.key"));
        assertThat(directory.readTokens(Components.tokenNames(labelled()))).hasSize(9);
        assertThat(Chaos.on(cluster).active())
                .extracting(ActiveFault::fault)
                .containsExactly(new ProcessFault("node-1", Service.NOMAD, ProcessFault.Action.PAUSE));
        directory.delete();
        assertThat(directory.path()).doesNotExist();
    }

    private static Topology labelled() throws IOException {
        return TopologyText.read("promise-shop", released("topology-label")).orElseThrow();
    }

    private static String released(String file) throws IOException {
        return Files.readString(SAMPLES.resolve(file));
    }
}
