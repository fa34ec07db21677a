package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which commands start Docker and build the machine image. The program runs as a user who is not root, with a fake docker. */
class HostPreparationScriptTest {
    /** It answers, and has no image. Since it runs Windows containers, a build ends at its first step. */
    private static final String WITHOUT_IMAGE = "echo \"$*\" >>\"$CALLS\"; [ $1 = version ] && echo windows/amd64\n";

    @TempDir
    private Path folder;

    private ScriptFolder scripts;

    @BeforeEach
    void makeTheFolder() throws IOException {
        scripts = ScriptFolder.ofUser(folder);
        scripts.standIn("sha256sum", "cat \"$@\" >/dev/null; echo 0123456789abcdef\n");
        scripts.standIn("docker", "echo \"$*\" >>\"$CALLS\"; exit 1\n");
        scripts.standIn("dockerd", "");
        scripts.script("web.nomad", "job \"web\" {}\n");
        scripts.script("program", """
                #!/bin/bash
                cd && exec "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${OPTION:-} io.nonet.cli.Main "$@"
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up",
                "up --binaries bin",
                "torture --layout three",
                "torture --acl",
                "try web.nomad",
                "init",
                "selftest",
                "scenario run leader-election",
                "bug --all",
                "start"
            })
    void aCommandThatNeedsDockerSaysHowToStartIt(String command) throws Exception {
        assertThat(nonet("yes", command)).as(scripts.said()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said())
                .containsOnlyOnce("Docker is not running")
                .endsWith("nonet: Docker is not running\n  What to do: sudo systemctl start docker\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"up --help", "up --ttl 0s", "torture --layout three --dry-run", "scenario run nothing"})
    void otherCommandLinesLeaveDockerAlone(String command) throws Exception {
        assertThat(nonet("yes", command)).as(scripts.said()).isIn(ExitCode.OK, ExitCode.USAGE);
        assertThat(scripts.calls()).isEmpty();
    }

    @Test
    void buildsTheMissingImage() throws Exception {
        scripts.standIn("docker", WITHOUT_IMAGE);
        assertThat(nonet("yes", "torture --offline")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("Cannot build the machine image", "switch it to Linux containers");
    }

    @Test
    void noInstallOnlyNamesTheMissingImages() throws Exception {
        scripts.standIn("docker", WITHOUT_IMAGE);
        assertThat(nonet("no", "scenario run web-interfaces")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said())
                .contains("nonet: the machine image is not built", "run images/build --browser", "--no-install");
    }

    @Test
    void completesTheClassArchiveOnceTheImageIsThere() throws Exception {
        scripts.standIn("docker", "echo 0123456789abcdef\n");
        scripts.script("nonet", "echo \"script $*\" >>\"$CALLS\"\n");

        // The launch then fails, since no engine listens.
        assertThat(nonet("yes", "up", "-Dnonet.script=nonet")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.calls()).containsExactly("script warm-up");
    }

    private int nonet(String install, String command) throws IOException, InterruptedException {
        return nonet(install, command, "");
    }

    private int nonet(String install, String command, String javaOption) throws IOException, InterruptedException {
        return scripts.run(
                Map.of(
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "CLASSPATH",
                        System.getProperty("java.class.path"),
                        "OPTION",
                        javaOption,
                        "DOCKER_HOST",
                        "unix://" + folder.resolve("no-engine.sock"),
                        "NONET_INSTALL",
                        install),
                "program",
                command.split(" ", -1));
    }
}
