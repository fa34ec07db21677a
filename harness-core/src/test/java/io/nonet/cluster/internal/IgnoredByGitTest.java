package io.nonet.cluster.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IgnoredByGitTest {
    @TempDir
    private Path folder;

    @Test
    void gitSeesNeitherRunsNorKeysButTheUsersOwnFiles() throws Exception {
        git("init");
        Path runs = Files.createDirectory(folder.resolve("runs"));
        Files.writeString(runs.resolve("mine.txt"), "mine");
        ClusterDirectory keys = ClusterDirectory.of(folder, "nonet");

        RunFolder.create(runs, "try-web", Clock.systemUTC()).attach("a.log", "a line");
        keys.write(keys.key(), new byte[1]);

        assertThat(git("ls-files --others --exclude-standard").lines()).containsExactly("runs/mine.txt");
        keys.delete();
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }

    private String git(String arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(("git -c core.excludesFile= " + arguments).split(" ", -1))
                .directory(folder.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        Process git = builder.start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertThat(git.waitFor()).isZero();
        return output;
    }
}
