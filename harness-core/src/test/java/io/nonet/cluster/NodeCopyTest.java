package io.nonet.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCopyTest {
    @Test
    void writesOnlyPrivateFilesAndOnlyBelowTheTarget(@TempDir Path folder) throws IOException {
        TarArchiveEntry link = new TarArchiveEntry("./logs/link", TarConstants.LF_SYMLINK);
        link.setLinkName("/etc");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (TarArchiveEntry entry : List.of(
                    new TarArchiveEntry("./logs/"),
                    new TarArchiveEntry("./logs/a"),
                    link,
                    new TarArchiveEntry("./logs/../b"))) {
                tar.putArchiveEntry(entry);
                tar.closeArchiveEntry();
            }
        }

        List<String> leftOut = NodeCopy.unpack(new ByteArrayInputStream(bytes.toByteArray()), folder.resolve("copy"));

        assertThat(leftOut).hasSize(2);
        try (Stream<Path> found = Files.walk(folder)) {
            assertThat(found).containsExactlyInAnyOrder(folder, folder.resolve("copy"), folder.resolve("copy/a"));
        }
        assertThat(Files.getPosixFilePermissions(folder.resolve("copy/a")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
}
