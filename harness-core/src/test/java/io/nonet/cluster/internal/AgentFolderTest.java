package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.Agent;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.profiles.internal.FolderReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentFolderTest {
    private static final String AGENT =
            "server { enabled = true bootstrap_expect = 1 heartbeat_grace = \"1m\" }\r\nclient { enabled = true }\r\n";

    @TempDir
    private Path folder;

    @Test
    void aRunningClusterKeepsWhatWasReadBesideKeysHiddenFilesAndLoops() throws IOException {
        Files.writeString(folder.resolve("nomad.hcl"), AGENT);
        Files.write(folder.resolve("._nomad.hcl"), new byte[] {0, 5, 22, 7});
        Files.write(folder.resolve("agent.key"), new byte[] {0, -1});
        Files.createSymbolicLink(folder.resolve("again"), folder);

        Topology read = FolderReader.installed().read(folder, "ours", List.of());
        Topology running = TopologyText.read(
                        "nonet", TopologyText.write(read, Addresses.assign(read, Subnet.parse("10.1.0.0/24"))))
                .orElseThrow();

        assertThat(EffectiveSettings.of(running, running.node("node-0"), Agent.NOMAD)
                        .text("server.heartbeat_grace"))
                .contains("1m");
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, it is in UTF-16", "UTF-16LE, it is in UTF-16", "ISO-8859-1, line 1 is not in UTF-8"})
    void refusesSettingsOrValuesInAnotherEncoding(Charset charset, String cause) throws IOException {
        Files.writeString(folder.resolve("nomad.hcl"), AGENT);
        for (String name : List.of("telemetry.hcl", "prod.tfvars")) {
            Path file = Files.writeString(folder.resolve(name), "# Köln\n", charset);

            assertThatThrownBy(() -> FolderReader.installed().read(folder, "ours", List.of()))
                    .isInstanceOf(TopologyException.class)
                    .hasMessageContainingAll("ours/" + name, cause, "as UTF-8");
            Files.move(file, Files.createDirectories(folder.resolve("tests")).resolve(name));
        }
        assertThat(FolderReader.installed().read(folder, "ours", List.of()).nomadServers())
                .hasSize(1);
    }

    @Test
    void refusesAByteOrderMarkOnlyInAFileThatAnAgentGets() throws IOException {
        Files.writeString(folder.resolve("nomad.hcl.j2"), AGENT);
        Files.writeString(folder.resolve("package.json"), "\uFEFF{\"scripts\": {}}");
        Files.writeString(folder.resolve("values.yml"), "\uFEFFa: b\r\n");
        assertThat(FolderReader.installed().read(folder, "ours", List.of()).nomadServers())
                .hasSize(1);

        Files.writeString(folder.resolve("nomad.hcl"), "\uFEFF" + AGENT);
        assertThatThrownBy(() -> FolderReader.installed().read(folder, "ours", List.of()))
                .hasMessageContaining("nomad.hcl: it begins with a byte order mark, which Nomad refuses");
    }

    @Test
    void namesAFileThatItCannotRead() throws IOException {
        Files.writeString(folder.resolve("nomad.hcl"), AGENT);
        Files.createSymbolicLink(folder.resolve("more.hcl"), folder.resolve("absent"));

        assertThatThrownBy(() -> FolderReader.installed().read(folder, "ours", List.of()))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("ours/more.hcl");
    }
}
