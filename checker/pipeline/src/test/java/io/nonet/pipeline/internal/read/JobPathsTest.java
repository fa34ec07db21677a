package io.nonet.pipeline.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.scenarios.workload.JobFileException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobPathsTest {
    @TempDir
    private Path folder;

    @Test
    void takesTheJobFilesOfAFolderAndNoOthers() throws IOException {
        Files.writeString(folder.resolve("b.nomad.hcl"), "job \"b\" {}");
        Files.writeString(folder.resolve("a.hcl"), "\ufeffjob \"a\" {\r\n}");
        Files.writeString(folder.resolve("c.json"), "{\"Job\": {\"TaskGroups\": []}}");
        Files.writeString(folder.resolve("vars.hcl"), "job = 1");
        Files.writeString(folder.resolve("empty.json"), "");
        Files.writeString(folder.resolve("._b.nomad"), "macOS");
        Files.writeString(Files.createDirectory(folder.resolve("old")).resolve("d.nomad"), "job \"d\" {}");

        assertThat(JobPaths.expand(folder, List.of(Path.of("c.json"), Path.of("."))))
                .map(file -> folder.relativize(file).toString())
                .containsExactly("c.json", "a.hcl", "b.nomad.hcl");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "ISO-8859-1"})
    void findsAJobInAnotherEncodingSoThatItIsRefused(Charset charset) throws IOException {
        Path job = Files.writeString(folder.resolve("a.hcl"), "# Köln\njob \"a\" {}", charset);
        Files.writeString(folder.resolve("other.json"), "{\"city\": \"Köln\"}", charset);

        assertThat(JobPaths.search(folder, List.of(Path.of(".")))).containsExactly(job);
        assertThatThrownBy(() -> JobPaths.read(job, "a.hcl")).hasMessageContainingAll("a.hcl: ", "as UTF-8");
    }

    @Test
    void takesMoreJobsToStartThanToTry() throws IOException {
        for (int i = 0; i < 200; i++) {
            Files.writeString(folder.resolve(i + ".nomad"), "job \"a" + i + "\" {}");
        }

        assertThat(JobPaths.expandLasting(folder, List.of(Path.of(".")))).hasSize(200);
        assertThatThrownBy(() -> JobPaths.expand(folder, List.of(Path.of(".")))).isInstanceOf(JobFileException.class);
    }

    @Test
    void refusesAFolderWithoutJobs() {
        assertThatThrownBy(() -> JobPaths.expand(folder, List.of(Path.of(".")))).isInstanceOf(JobFileException.class);
    }
}
