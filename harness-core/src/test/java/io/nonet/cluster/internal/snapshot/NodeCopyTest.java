package io.nonet.cluster.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.internal.NodeCopy;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFile.ForeignFileException;
import io.nonet.topology.TopologyException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.tools.tar.TarConstants;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeCopyTest {
    @TempDir
    private Path archives;

    @Test
    void writesOnlyPrivateFilesAndOnlyBelowTheTarget(@TempDir Path folder) throws IOException {
        TarEntry link = new TarEntry("./logs/link", TarConstants.LF_SYMLINK);
        link.setLinkName("/etc");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarOutputStream tar = new TarOutputStream(bytes)) {
            for (TarEntry entry :
                    List.of(new TarEntry("./logs/"), new TarEntry("./logs/a"), link, new TarEntry("./logs/../b"))) {
                tar.putNextEntry(entry);
                tar.closeEntry();
            }
        }

        List<String> leftOut = NodeCopy.unpack(
                Files.write(archives.resolve("a.tar"), bytes.toByteArray()), folder.resolve("copy"), false);

        assertThat(leftOut).hasSize(2);
        try (Stream<Path> found = Files.walk(folder)) {
            assertThat(found).containsExactlyInAnyOrder(folder, folder.resolve("copy"), folder.resolve("copy/a"));
        }
        assertThat(Files.getPosixFilePermissions(folder.resolve("copy/a")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void replacesItsOwnEarlierCopy(@TempDir Path folder) throws IOException {
        NodeCopy.unpack(archive("one", "one"), folder, false);

        NodeCopy.unpack(archive("two", "two"), folder, false);

        assertThat(folder.resolve("b")).hasContent("two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "edited", "link", "folder"})
    void writesNothingIfAFileOfTheUserIsInTheWay(String kind, @TempDir Path folder) throws IOException {
        NodeCopy.unpack(archive("one", "one"), folder, false);
        Path mine = folder.resolve("b");
        if (!kind.equals("edited")) {
            Files.delete(mine);
        }
        switch (kind) {
            case "link" -> Files.createSymbolicLink(mine, Path.of("a"));
            case "folder" -> Files.createDirectory(mine);
            default -> Files.writeString(mine, "mine");
        }
        Path archive = archive("two", "two");

        assertThatThrownBy(() -> NodeCopy.unpack(archive, folder, false))
                .isInstanceOf(ForeignFileException.class)
                .hasMessageContaining(mine.toString());

        assertThat(folder.resolve("a")).hasContent("one");
    }

    @Test
    void aFileOfTheUserWithTheSameContentStaysTheUsers(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("b"), "same");

        NodeCopy.unpack(archive("one", "same"), folder, false);

        assertThat(folder.resolve("a")).hasContent("one");
        assertThat(OutputFile.isFreeForCopy(folder.resolve("b"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"consul.snap", "nomad.snap", "keystore/1.nks.json"})
    void snapshotsReplaceOnlyCopies(String name, @TempDir Path folder) throws IOException {
        Files.createDirectory(folder.resolve("keystore"));
        Path file = Files.writeString(folder.resolve(name), "of production");

        assertThatThrownBy(() -> ClusterSnapshots.requireNoForeignFiles(folder))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining(name);

        OutputFile.markCopy(file);
        ClusterSnapshots.requireNoForeignFiles(folder);
    }

    /** Of a folder with the files a and b. */
    private Path archive(String a, String b) throws IOException {
        Path archive = archives.resolve("copy.tar");
        try (TarOutputStream tar = new TarOutputStream(Files.newOutputStream(archive))) {
            tar.putNextEntry(new TarEntry("./logs/"));
            tar.closeEntry();
            for (Map.Entry<String, String> file : List.of(Map.entry("a", a), Map.entry("b", b))) {
                TarEntry entry = new TarEntry("./logs/" + file.getKey());
                entry.setSize(file.getValue().length());
                tar.putNextEntry(entry);
                tar.write(file.getValue().getBytes(StandardCharsets.UTF_8));
                tar.closeEntry();
            }
        }
        return archive;
    }
}
