package io.nonet.observe.files.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class OwnerOnlyTest {
    /** An empty {@code .gitignore} would never be written again, and Git would see the keys. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has /dev/full")
    void aFileThatAFullDiskCannotTakeDoesNotStay(@TempDir Path folder) throws IOException {
        Path file = Files.createSymbolicLink(folder.resolve(".gitignore"), Path.of("/dev/full"));

        assertThatIOException().isThrownBy(() -> OwnerOnly.fill(file, new byte[] {'*'}));
        assertThat(folder).isEmptyDirectory();
    }
}
