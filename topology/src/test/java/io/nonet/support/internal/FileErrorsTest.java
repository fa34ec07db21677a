package io.nonet.support.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileErrorsTest {
    @Test
    void namesTheCauseWithoutJavasClasses(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("file"), new byte[] {(byte) 0xff});

        assertThat(reason(() -> Files.writeString(folder.resolve("a/b"), ""))).isEqualTo("no such file or folder");
        assertThat(reason(() -> Files.createDirectories(file))).isEqualTo(file + " already exists");
        assertThat(reason(() -> Files.list(file).close())).isEqualTo("not a folder");
        assertThat(reason(() -> Files.delete(folder))).isEqualTo("the folder is not empty");
        assertThat(reason(() -> Files.readString(file))).isEqualTo("not text in UTF-8");
        assertThat(reason(() -> Files.writeString(folder, ""))).doesNotContain("java", folder.toString());
        assertThat(FileErrors.reason(new UncheckedIOException(new AccessDeniedException("x"))))
                .isEqualTo("no permission for x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[1}", "NaN", "+1", "/* a */ 1", "DEEP"})
    void namesNoSettingsOfTheJsonParser(String text) {
        assertThat(reason(() -> new ObjectMapper().readTree(text.replace("DEEP", "[".repeat(2000)))))
                .isNotBlank()
                .doesNotContain("`", "Feature", "Source");
    }

    private static String reason(ThrowingCallable failing) {
        return FileErrors.reason(catchException(failing));
    }
}
