package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.record.Exporter;
import io.nonet.cluster.internal.LaunchedTopology;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.observe.internal.KeptRun;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.model.RunReader;
import io.nonet.topology.Topology;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.profiles.internal.AgentProfiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Nonet must still read what the seventh release wrote of a cluster of {@code nonet up --layout single --like production}: its record, its
 * label, and the topology file in its replay. Do not edit the samples.
 */
class ReleasedRecordTest {
    private static final Path SAMPLES = ReleasedLines.FOLDER.resolve("seventh");
    private static final Path RECORD = SAMPLES.resolve("record");
    private static final Path RUN = RECORD.resolve("run.json");

    @Test
    void summaryOfARecordKeepsItsFields() throws IOException {
        ReleasedJson.requireKept(released("summary.json"), ReportFormat.JSON.text(RunReader.read(RUN)));
    }

    @Test
    void readsWhatWasGatheredFromNomad() {
        assertThat(KeptRun.of(RUN).gathered())
                .extracting(seen -> seen.observation().getClass().getSimpleName())
                .contains("NodeRegistered");
    }

    @Test
    void replaysARecordWithItsFilesSecretsAndExitCodes() {
        assertThat(Exporter.installed().script(RUN).text())
                .containsSubsequence(
                        "leave_on_interrupt = true",
                        "greeting.txt 'hello",
                        "step 1 0 cp ",
                        "step 2 0 exec leader:consul -- consul kv put greeting",
                        "consul kv put db/password \"$REPLAY_VALUE_1\"",
                        "step 4 0 pause ",
                        "step 5 1 exec ");
    }

    @Test
    void readsTheAgentsSettingsFromTheLabelAndFromTheRecord() throws IOException {
        Topology labelled =
                TopologyText.read("seventh", released("topology-label")).orElseThrow();

        assertThat(AgentProfiles.of(labelled).orElseThrow().folder()).isEqualTo("production");
        assertThat(settings(labelled)).contains("leave_on_interrupt = true", "deadline = \"1m\"");
        // That cluster has no packet filter, but a replay gets one.
        assertThat(labelled.allow()).containsExactly("all");
        Topology recorded = LaunchedTopology.read(RECORD).orElseThrow();
        assertThat(recorded.allow()).isEmpty();
        assertThat(recorded.toBuilder().allow("all").build()).isEqualTo(labelled);
    }

    @Test
    void readsTheAgentsSettingsFromTheTopologyFileOfAReplay() throws IOException {
        Topology replayed = TopologyFile.parse("replayed.yaml", released("replayed.yaml"));

        assertThat(settings(replayed)).contains("leave_on_interrupt = true", "deadline = \"1m\"");
    }

    private static List<String> settings(Topology topology) {
        return AgentProfiles.of(topology).orElseThrow().profiles().stream()
                .flatMap(profile -> profile.hcl().lines())
                .map(String::strip)
                .toList();
    }

    private static String released(String file) throws IOException {
        return Files.readString(SAMPLES.resolve(file));
    }
}
