package io.nonet.cluster.internal.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.internal.FileArchive;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.names.internal.VersionNumber;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {
    private static final String CONSUL = "\u0081\u00a9LastIndex\u0001";

    @TempDir
    private Path folder;

    @Test
    void takesConsulsVersionFromItsServersAlone() throws Exception {
        SnapshotFile snapshot = read(archive(CONSUL + "\u00a7version\u00a59.0.0" + " ".repeat(500)
                + "\u00b5serf_protocol_current\u00a12\u00a7version\u00a61.20.1"));

        assertThat(snapshot.agent()).isEqualTo(Agent.CONSUL);
        assertThat(snapshot.version()).contains(VersionNumber.of("1.20.1"));
    }

    @Test
    void findsVersionsAndIdsWhereverTheyStand() throws Exception {
        Random random = new Random(1);
        for (int run = 0; run < 20; run++) {
            // Around the end of the first chunk.
            String before = "\u0080" + "x".repeat((1 << 20) - random.nextInt(60));
            SnapshotFile snapshot =
                    read(archive(before + "the-id\u00adnomad.version\u00a61.10.2\u00adnomad.version\u00a51.9.7"));

            assertThat(snapshot.agent()).isEqualTo(Agent.NOMAD);
            assertThat(snapshot.version()).contains(VersionNumber.of("1.10.2"));
            assertThat(snapshot.mentioned()).containsExactly("the-id");
        }
    }

    @Test
    void needsAKeystoreOnlyIfItNamesKeysWithoutHavingThem() throws Exception {
        String key = "\u00a9Algorithm\u00aaaes256-gcm\u00a5KeyID";

        assertThat(read(archive(key)).needsKeystore()).isTrue();
        assertThat(read(archive(key + "\u00abWrappedKeys\u00c0")).needsKeystore())
                .as("a newer Nomad that has not moved its keys yet")
                .isTrue();
        assertThat(read(archive(key + "\u00abWrappedKeys\u0091\u0085\u00b8WrappedDataEncryptionKey"))
                        .needsKeystore())
                .isFalse();
        assertThat(read(archive("a job that says aes256-gcm")).needsKeystore()).isFalse();
    }

    @Test
    void refusesAFileThatIsCutOffAnywhere() throws Exception {
        byte[] whole = archive(CONSUL + "some state");
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> read(part)).as("%d bytes", length).isInstanceOf(TopologyException.class);
        }
    }

    @Test
    void refusesAStateWithAnotherChecksum() {
        assertThatThrownBy(() -> read(archive("state", "other"))).isInstanceOf(TopologyException.class);
    }

    @Test
    void aNewClusterTakesOneOnlyIfItsAgentsCannotGetOut() throws Exception {
        Files.write(folder.resolve("consul.snap"), archive(CONSUL));

        ClusterSnapshots.requireRestorable(folder, Topology.nineNodes());
        assertThatThrownBy(() -> ClusterSnapshots.requireRestorable(
                        folder, Topology.builder().allow("db").build()))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("--offline");
    }

    private SnapshotFile read(byte[] content) throws IOException {
        return SnapshotFile.read(Files.write(folder.resolve("a.snap"), content), Set.of("the-id", "another-id"));
    }

    private static byte[] archive(String state) throws Exception {
        return archive(state, state);
    }

    private static byte[] archive(String state, String summed) throws Exception {
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put("meta.json", "{}".getBytes(ISO_8859_1));
        files.put("state.bin", state.getBytes(ISO_8859_1));
        files.put("SHA256SUMS", (sum("{}") + "  meta.json\n" + sum(summed) + "  state.bin\n").getBytes(ISO_8859_1));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(bytes)) {
            FileArchive.ofContents(files).transferTo(zip);
        }
        return bytes.toByteArray();
    }

    private static String sum(String text) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(ISO_8859_1)));
    }
}
