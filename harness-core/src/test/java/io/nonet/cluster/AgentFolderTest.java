package io.nonet.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.internal.AgentFolder;
import io.nonet.topology.Addresses;
import io.nonet.topology.Agent;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.AgentSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentFolderTest {
    private static final String AGENT =
            "server { enabled = true bootstrap_expect = 1 heartbeat_grace = \"1m\" }\r\nclient { enabled = true }\r\n";

    @TempDir
    private Path folder;

    @Test
    void aRunningClusterKeepsWhatWasReadBesideKeysHiddenFilesAndLoops() throws IOException {
        Files.writeString(folder.resolve("nomad.hcl"), AGENT, StandardCharsets.UTF_16);
        Files.write(folder.resolve("._nomad.hcl"), new byte[] {0, 5, 22, 7});
        Files.write(folder.resolve("agent.key"), new byte[] {0, -1});
        Files.createSymbolicLink(folder.resolve("again"), folder);

        Topology read = AgentFolder.read(folder, "ours", List.of());
        Topology running = TopologyText.read(
                        "nonet", TopologyText.write(read, Addresses.assign(read, Subnet.parse("10.1.0.0/24"))))
                .orElseThrow();

        assertThat(AgentSettings.of(running, running.node("node-0"), Agent.NOMAD)
                        .text("server.heartbeat_grace"))
                .contains("1m");
    }

    @Test
    void namesAFileThatItCannotRead() throws IOException {
        Files.writeString(folder.resolve("nomad.hcl"), AGENT);
        Files.createSymbolicLink(folder.resolve("more.hcl"), folder.resolve("absent"));

        assertThatThrownBy(() -> AgentFolder.read(folder, "ours", List.of()))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("ours/more.hcl");
    }
}
