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

/** Tests the script {@code scenarios/matrix} with a fake {@code nonet}. */
class MatrixScriptTest {
    private static final String NONET = """
            #!/bin/bash
            if [ "$*" = "scenario list --json" ]; then
                printf '"name" : "%s",\\n"needs" : "%s",\\n' good "9 nodes" upgrade "9 nodes of Consul 1.13.9 and Nomad 1.4.3" \\
                    bad "9 nodes" newer "9 nodes; nomad >= 1.5"
                exit
            fi
            if [ "$2" = list ]; then
                echo "NAME     TAKES  NEEDS    SHOWS"
                echo "good     1 s    9 nodes  Keys of Consul are kept."
                echo "upgrade  1 s    9 nodes of Consul 1.13.9 and Nomad 1.4.3"
                echo "bad      1 s    9 nodes"
                echo "newer    1 s    9 nodes; nomad >= 1.5"
                exit
            fi
            echo "$*" >>"$CALLS"
            case "$*" in
                *" bad "*1.4.3) exit 1 ;;
                *" newer "*1.4.3) echo "Scenario newer needs nomad >= 1.5, found 1.4.3."; exit 3 ;;
            esac
            """;

    @TempDir
    private Path folder;

    private ScriptFolder scripts;

    @BeforeEach
    void makeTheFolder() throws IOException {
        scripts = ScriptFolder.ofUser(folder);
        scripts.copy("scenarios/matrix");
        scripts.real("sed");
        scripts.script("nonet", NONET);
    }

    @Test
    void continuesAfterAFailureAndEndsWithATable() throws Exception {
        assertThat(matrix("1.13.9/1.4.3", "1.14.3/1.6.3")).isEqualTo(ExitCode.FAILED);
        assertThat(scripts.calls())
                .hasSize(6)
                .contains(
                        "scenario run good --consul 1.13.9 --nomad 1.4.3",
                        "scenario run bad --consul 1.14.3 --nomad 1.6.3");
        assertThat(scripts.said())
                .containsPattern("SCENARIO +1.13.9/1.4.3 +1.14.3/1.6.3")
                .containsPattern("good +passed \\d+ s +passed \\d+ s")
                .containsPattern("bad +FAILED \\d+ s +passed \\d+ s")
                .containsPattern("newer +- +passed \\d+ s");
    }

    @Test
    void runsTheNamedScenariosOnThreePairsOfVersions() throws Exception {
        assertThat(matrix("good")).as(scripts.said()).isZero();
        assertThat(scripts.calls())
                .containsExactly(
                        "scenario run good --consul 1.13.9 --nomad 1.4.3",
                        "scenario run good --consul 1.14.3 --nomad 1.5.6",
                        "scenario run good --consul 1.14.3 --nomad 1.6.3");
    }

    @Test
    void interruptEndsTheCurrentRun() throws Exception {
        scripts.script("nonet", NONET + """
                if [ "$3" = bad ]; then
                    bash -c 'trap "echo removed >>\"$CALLS\"; exit 143" TERM; kill -INT $0; while :; do sleep 0.1; done' $PPID
                fi
                """);
        assertThat(matrix("1.14.3/1.6.3", "good", "bad", "newer")).isEqualTo(130);
        assertThat(scripts.calls()).hasSize(3).endsWith("removed");
        assertThat(scripts.said()).containsPattern("good +passed").doesNotContain("newer:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "upgrade", "1.14.3", "1.14.3/", "1.14/1.6", "1.14.3/1.6.3/1.5.6", "--fast"})
    void refusesWrongInput(String argument) throws Exception {
        assertThat(matrix(argument)).isEqualTo(ExitCode.USAGE);
        assertThat(scripts.calls()).isEmpty();
    }

    @Test
    void showsHelp() throws Exception {
        assertThat(matrix("--help")).isZero();
        assertThat(scripts.said()).startsWith("Runs scenarios").endsWith("the table so far.\n");
    }

    private int matrix(String... arguments) throws IOException, InterruptedException {
        return scripts.run(Map.of("TMPDIR", folder.toString()), "scenarios/matrix", arguments);
    }
}
