package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.testing.TestingCluster;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                .hasMessage(bytes + ": it is a binary file, not text in UTF-8");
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

    @ParameterizedTest
    @CsvSource({"UTF-16, it is in UTF-16", "UTF-16LE, it is in UTF-16", "ISO-8859-1, line 1 is not in UTF-8"})
    void refusesAnotherEncoding(Charset charset, String cause) throws IOException {
        Path file = Files.writeString(folder.resolve("web.nomad"), "# Köln\njob \"web\" {}", charset);

        assertThatThrownBy(() -> JobFile.read(file))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll(file + ": " + cause, "as UTF-8");
    }

    @Test
    void takesAByteOrderMarkInHclAndNotInJsonAsNomadDoes() throws IOException {
        Path hcl = Files.writeString(folder.resolve("web.nomad"), "\uFEFFjob \"web\" {\r\n}");
        Path json = Files.writeString(folder.resolve("web.json"), "\uFEFF{}");
        String refusal = json + ": it begins with a byte order mark, which Nomad refuses";

        assertThat(JobFile.read(hcl).hcl()).isEqualTo("job \"web\" {\r\n}");
        assertThatThrownBy(() -> JobFile.read(json)).hasMessageStartingWith(refusal);
        assertThatThrownBy(() -> JobFile.read(hcl).withVariableFile(json)).hasMessageStartingWith(refusal);
    }

    @Test
    void takesJsonAsNomadPrintsIt() throws IOException {
        Path file = Files.writeString(folder.resolve("web.json"), "{\"Job\": {\"ID\": \"web\"}}");
        Path broken = Files.writeString(folder.resolve("broken.json"), "{\"Job\":\n oops}");

        try (TestingCluster agents = new TestingCluster(folder)) {
            assertThat(JobParser.of(JobFile.read(file))
                            .parse(
                                    agents.cluster(),
                                    agents.cluster().directory(),
                                    agents.cluster().machines(),
                                    agents.cluster().systems())
                            .id())
                    .isEqualTo("web");
            assertThatThrownBy(() -> JobParser.of(JobFile.read(broken))
                            .parse(
                                    agents.cluster(),
                                    agents.cluster().directory(),
                                    agents.cluster().machines(),
                                    agents.cluster().systems()))
                    .isInstanceOf(JobFileException.class)
                    .hasMessageStartingWith(broken + ": expected a job in JSON, found a syntax error at line 2");
        }
    }

    @Test
    void refusesAJobWithoutAName() {
        try (TestingCluster agents = new TestingCluster(folder)) {
            agents.answers("/v1/jobs/parse", "{\"ID\": \"\", \"Name\": \"\"}");

            assertThatThrownBy(() -> JobParser.of(new JobFile("my.nomad", "job \"\" {}"))
                            .parse(agents.cluster().nomad()))
                    .isInstanceOf(JobFileException.class)
                    .hasMessage("my.nomad: expected a job with a name, found one without");
        }
    }
}
