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
import org.apache.tools.tar.TarConstants;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCopyTest {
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

        List<String> leftOut = NodeCopy.unpack(new ByteArrayInputStream(bytes.toByteArray()), folder.resolve("copy"));

        assertThat(leftOut).hasSize(2);
        try (Stream<Path> found = Files.walk(folder)) {
            assertThat(found).containsExactlyInAnyOrder(folder, folder.resolve("copy"), folder.resolve("copy/a"));
        }
        assertThat(Files.getPosixFilePermissions(folder.resolve("copy/a")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
}
