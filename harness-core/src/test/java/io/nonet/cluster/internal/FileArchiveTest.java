package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.tools.tar.TarInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileArchiveTest {
    @Test
    void packsNestedFoldersAndBinaryFiles(@TempDir Path folder) throws IOException {
        Files.write(Files.createDirectories(folder.resolve("a/b")).resolve("bytes"), new byte[] {0, (byte) 0xff});

        List<String> found = new ArrayList<>();
        try (TarInputStream tar = new TarInputStream(FileArchive.ofFolder(folder))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                found.add(entry.getName() + " " + tar.readAllBytes().length);
            }
        }
        assertThat(found).containsExactly("a/ 0", "a/b/ 0", "a/b/bytes 2");
    }
}
