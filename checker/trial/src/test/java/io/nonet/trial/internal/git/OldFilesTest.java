package io.nonet.trial.internal.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OldFilesTest {
    private static final String OLD = "job \"web\" { meta { a = file(\"conf/a.txt\") } }\n";

    private final OldFiles oldFiles = new OldFiles();

    @TempDir
    private Path repository;

    private Path job;

    @BeforeEach
    void commitAndChange() throws IOException, InterruptedException {
        job = Files.createDirectories(repository.resolve("my jobs/conf")).resolveSibling("web.nomad");
        Files.writeString(job, OLD);
        Files.writeString(job.resolveSibling("conf/a.txt"), "old");
        Files.writeString(repository.resolve("prod.vars"), "tag = 1");
        git("init", "--quiet");
        git("add", ".");
        git(
                "-c",
                "user.name=Test",
                "-c",
                "user.email=test@example.com",
                "-c",
                "commit.gpgsign=false",
                "commit",
                "--quiet",
                "--message=old");
        Files.writeString(job, "job \"web\" {}\n");
        Files.writeString(job.resolveSibling("conf/a.txt"), "new");
        Files.writeString(repository.resolve("prod.vars"), "tag = 2");
        git("add", "prod.vars");
    }

    @AfterEach
    void close() {
        oldFiles.close();
    }

    @Test
    void gitRunsNeitherTheMonitorNorTheHooksOfARepository() throws IOException, InterruptedException {
        Path ran = repository.resolve("ran");
        Path hook = Files.createDirectories(repository.resolve(".git/hooks")).resolve("post-index-change");
        Files.writeString(hook, "#!/bin/sh\n: >'" + ran + "'\n");
        assertThat(hook.toFile().setExecutable(true)).isTrue();
        git("config", "core.fsmonitor", hook.toString());
        Git git = new Git(repository, Map.of());

        assertThat(git.run("ls-files", "--cached", "--others").output()).contains("prod.vars");
        assertThat(git.run("read-tree", "HEAD").hasSucceeded()).isTrue();

        assertThat(ran).doesNotExist();
    }

    @Test
    void aRevisionHasTheJobWithTheFilesThatItReadsAndLeavesTheRepositoryAlone()
            throws IOException, InterruptedException {
        String status = git("status", "--porcelain");
        Path untracked = Files.writeString(repository.resolve(".git/local.vars"), "count = 1");
        JobFile now = JobFile.read(job)
                .withVariableFile(repository.resolve("prod.vars"))
                .withVariableFile(untracked);

        JobFile old = read("HEAD", now);

        assertThat(old.hcl()).isEqualTo(OLD);
        assertThat(old.path().orElseThrow().resolveSibling("conf/a.txt")).hasContent("old");
        assertThat(old.variableFiles()).map(Files::readString).containsExactly("tag = 1", "count = 1");
        assertThat(git("status", "--porcelain")).isEqualTo(status);
        assertThat(job.resolveSibling("conf/a.txt")).hasContent("new");
    }

    @Test
    void theCopiesAreRemoved() {
        Path copy;
        try (OldFiles own = new OldFiles()) {
            copy = own.inRevision("HEAD", List.of(JobFile.read(job)))
                    .get(0)
                    .path()
                    .orElseThrow();
            assertThat(copy).exists();
        }
        assertThat(copy).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HEAD~1", "old.nomad", "--all", " "})
    void refusesWhatIsNeitherFileNorRevision(String from) {
        assertThatThrownBy(() -> read(from, JobFile.read(job)))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll("--from", from);
    }

    @Test
    void refusesARevisionWithoutTheFile() throws IOException {
        Path added = Files.copy(job, job.resolveSibling("api.nomad"));

        assertThatThrownBy(() -> read("HEAD", JobFile.read(added)))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll("HEAD", "api.nomad");
    }

    private JobFile read(String from, JobFile now) {
        return oldFiles.inRevision(from, List.of(now)).get(0);
    }

    private String git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        Process git = new ProcessBuilder(command)
                .directory(repository.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertThat(git.waitFor()).as(output).isZero();
        return output;
    }
}
