package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code dev/cluster-tests/shard} with a build that reports each class as a file in the folder {@code fates} says. */
class ShardScriptTest {
    private ScriptFolder scripts;

    @BeforeEach
    void makeARepository(@TempDir Path folder) throws Exception {
        scripts = new ScriptFolder(folder);
        for (String own : List.of(
                "dev/cluster-tests/shard", "dev/cluster-tests/run", "dev/cluster-tests/outcomes", "images/host.sh")) {
            scripts.copy(own);
        }
        scripts.script("dev/cluster-tests/images", "#!/bin/sh\n");
        scripts.script("dev/cluster-tests/durations.tsv", "3\tio.AIT\tone\n2\tio.BIT\tone\n1\tio.CIT\ttwo\n");
        scripts.script(".gitignore", "said\ncalls\nfates\nresults\n");
        scripts.script("nonet", """
                #!/bin/bash
                for word; do case $word in -DclusterTests=*) tests=${word#*=} ;; -DclusterReports=*) reports=${word#*=} ;; esac; done
                echo "$tests" >>"$CALLS"
                for test in ${tests//,/ }; do
                    { cat "fates/$test" 2>/dev/null || echo '<testsuite tests="1" errors="0"></testsuite>'; } >"$reports/TEST-io.$test.xml"
                done
                """);
        assertThat(new ProcessBuilder("git", "init", "-q", folder.toString())
                        .start()
                        .waitFor())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<testsuite tests=\"2\" errors=\"1\"></testsuite>",
                "<testsuite tests=\"2\" skipped=\"1\"></testsuite>",
                "<testsuite tests=\"0\"></testsuite>",
                "<testsuite tests=\"2\"><testcase",
                ""
            })
    void goesOnWithWhatHasNotPassed(String report) throws Exception {
        scripts.script("fates/BIT", report);
        assertThat(shard("one")).isOne();

        Files.delete(scripts.path().resolve("fates/BIT"));
        assertThat(shard("one")).as(scripts.said()).isZero();
        assertThat(shard("status")).isOne();
        assertThat(shard("all")).isZero();

        assertThat(shard("status")).isZero();
        assertThat(scripts.calls()).containsExactly("AIT,BIT", "BIT", "CIT");
    }

    @Test
    void resultsOutliveAChangeOfDocumentsButNotOfCode() throws Exception {
        shard("all");

        scripts.script("docs/a page.md", "new");
        assertThat(shard("status")).isZero();

        scripts.script("src/New.java", "new");
        assertThat(shard("status")).isOne();
    }

    @Test
    void endsWithTheMessageOfEachFailure() throws Exception {
        scripts.script("fates/BIT", """
                <testsuite tests="3" errors="1" failures="1">
                  <testcase name="good" time="1"/>
                  <testcase name="wrong" time="1">
                    <failure message="expected 2&#10;but was 1" type="AssertionError"/>
                  </testcase>
                  <testcase name="late" time="1">
                    <error message="timed out"/>
                  </testcase>
                </testsuite>
                """);

        assertThat(shard("one")).isOne();

        assertThat(scripts.said())
                .containsSubsequence("wrong", "expected 2\n", "but was 1", "late", "timed out")
                .doesNotContain("good");
    }

    @Test
    void refusesAnUnknownShard() throws Exception {
        assertThat(shard("three")).isEqualTo(ExitCode.USAGE);
        assertThat(scripts.said()).contains("one two");
    }

    private int shard(String argument) throws Exception {
        return scripts.run(Map.of("PATH", System.getenv("PATH")), "dev/cluster-tests/shard", argument);
    }
}
