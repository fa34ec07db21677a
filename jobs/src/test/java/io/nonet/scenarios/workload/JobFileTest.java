package io.nonet.scenarios.workload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.jobs.testing.TestingCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobFileTest {
    @TempDir
    private Path folder;

    @Test
    void readsAJobFile() throws IOException {
        Path file = Files.writeString(folder.resolve("web.nomad"), "job \"web\" {}");

        assertThat(JobFile.read(file).hcl()).isEqualTo("job \"web\" {}");
    }

    @Test
    void saysWhatItFoundInsteadOfAJob() throws IOException {
        Path empty = Files.writeString(folder.resolve("empty.nomad"), " \n");
        Path bytes = Files.write(folder.resolve("bytes.nomad"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});
        Path missing = folder.resolve("missing.nomad");

        assertThatThrownBy(() -> JobFile.read(folder))
                .isInstanceOf(JobFileException.class)
                .hasMessage("'" + folder + "': expected a job file in HCL, found a folder");
        assertThatThrownBy(() -> JobFile.read(empty))
                .isInstanceOf(JobFileException.class)
                .hasMessage(empty + ": expected a job in HCL, found an empty file");
        assertThatThrownBy(() -> JobFile.read(bytes))
                .isInstanceOf(JobFileException.class)
                .hasMessage(bytes + ": expected a job in HCL, found a binary file");
        assertThatThrownBy(() -> JobFile.read(missing))
                .isInstanceOf(JobFileException.class)
                .hasMessage(missing + ": no such job file");
    }

    @Test
    void refusesAPipeOrDevice() {
        Path device = Path.of("/dev/null");

        assertThatThrownBy(() -> JobFile.read(device))
                .isInstanceOf(JobFileException.class)
                .hasMessage("'/dev/null': expected a job file in HCL, found a pipe or a device,"
                        + " which can be read only once; save it to a file first");
    }

    @Test
    void readsLatin1AndUtf16() throws IOException {
        String hcl = "# Köln\njob \"web\" {}";
        Path latin = Files.write(folder.resolve("latin.nomad"), hcl.getBytes(ISO_8859_1));
        Path wide = Files.write(folder.resolve("wide.nomad"), hcl.getBytes(UTF_16));

        assertThat(JobFile.read(latin).hcl()).isEqualTo(hcl);
        assertThat(JobFile.read(wide).hcl()).isEqualTo(hcl);
    }

    @Test
    void takesJsonAsNomadPrintsIt() throws IOException {
        Path file = Files.writeString(folder.resolve("web.json"), "{\"Job\": {\"ID\": \"web\"}}");
        Path broken = Files.writeString(folder.resolve("broken.json"), "{\"Job\":\n oops}");

        try (TestingCluster agents = new TestingCluster(folder)) {
            assertThat(JobFile.read(file).parse(agents.cluster()).id()).isEqualTo("web");
            assertThatThrownBy(() -> JobFile.read(broken).parse(agents.cluster()))
                    .isInstanceOf(JobFileException.class)
                    .hasMessageStartingWith(broken + ": expected a job in JSON, found a syntax error at line 2");
        }
    }

    @Test
    void refusesAJobWithoutAName() {
        try (TestingCluster agents = new TestingCluster(folder)) {
            agents.answers("/v1/jobs/parse", "{\"ID\": \"\", \"Name\": \"\"}");

            assertThatThrownBy(() -> new JobFile("my.nomad", "job \"\" {}")
                            .parse(agents.cluster().nomad()))
                    .isInstanceOf(JobFileException.class)
                    .hasMessage("my.nomad: expected a job with a name, found one without");
        }
    }
}
