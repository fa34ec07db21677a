package io.nonet.jobs.internal.parse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.jobs.internal.outline.FileScope;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobFolderTest {
    @Test
    void withoutTracingCopiesFromRunsOnlyWhatNomadMisses(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("app.conf"), "beside the job");
        Files.writeString(Files.createDirectory(folder.resolve(".git")).resolve("config"), "secret");
        Path runs = Files.createDirectory(folder.resolve("runs"));
        Files.writeString(runs.resolve("run.json"), "x".repeat(9 << 20));
        Files.writeString(runs.resolve("my.conf"), "in runs");
        WithoutTracing machine = new WithoutTracing(new NodeSpec("server", Role.NOMAD_SERVER), new StringBuilder());

        ExecResult result = new JobFolder(
                        "job", folder.resolve("job.nomad"), new FileScope(folder, List.of(folder)), folder, "/run/x")
                .run(machine, Duration.ofSeconds(1), List.of("nomad"));

        assertThat(result.succeeded()).isTrue();
        assertThat(machine.received().toString()).contains("beside the job").doesNotContain("secret", "run.json");
    }

    /** A machine on which strace fails, and Nomad needs {@code runs/my.conf}. */
    private record WithoutTracing(NodeSpec node, StringBuilder received) implements PartialMachine {
        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            if (command.contains("strace")) {
                return new ExecResult(1, "", "Operation not permitted");
            }
            return received.toString().contains("in runs")
                    ? new ExecResult(0, "{}", "")
                    : new ExecResult(1, "", "Call to function \"file\" failed: no file exists at runs/my.conf.\n");
        }

        @Override
        public void unpack(InputStream archive, String folder) {
            try {
                received.append(new String(archive.readAllBytes(), UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
