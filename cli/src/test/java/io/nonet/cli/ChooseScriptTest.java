package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code .ci/choose} in a repository with the tests {@code T0IT} to {@code T11IT}, which take 15 minutes each, in two lanes. */
class ChooseScriptTest {

    private ScriptFolder scripts;

    @BeforeEach
    void commitARepository(@TempDir Path folder) throws Exception {
        scripts = new ScriptFolder(folder);
        scripts.copy(".ci/choose");
        scripts.script(".ci/affected", """
                *.md     -
                *IT.java
                +*Vault* T5IT
                few/*    T1IT T2IT
                many/*   T*IT
                core/*   *
                """);
        scripts.script("pom.xml", "<clusterTests>T0IT, Other</clusterTests>\n");
        scripts.script("dev/cluster-tests/lanes", "#!/bin/sh\necho 2\n");
        scripts.script(
                "dev/cluster-tests/durations.tsv",
                IntStream.range(0, 12)
                        .mapToObj(number -> "900\tio.nonet.T" + number + "IT\n")
                        .collect(Collectors.joining()));
        for (int number = 0; number < 12; number++) {
            scripts.script("src/io/nonet/T" + number + "IT.java", "class T" + number + "IT {}");
        }
        scripts.script("src/io/nonet/T7IT.java", "class T7IT { Ledger ledger; }");
        scripts.script(".gitignore", "said\nshell\n");
        assertThat(shell("git init -q; commit 2020-01-01T00:00:00")).isZero();
    }

    @Test
    void aChangeGetsItsTestsAndNoOthers() throws Exception {
        scripts.script("few/a b.pl", "");

        Map<String, String> chosen = choose("HEAD 900");

        assertThat(chosen).containsEntry("T1IT", "few/a b.pl").containsEntry("T2IT", "few/a b.pl");
        assertThat(chosen).hasSize(2);
    }

    @Test
    void aLineWithAPlusAddsItsTests() throws Exception {
        scripts.script("few/Vault.pl", "");

        assertThat(choose("HEAD 900")).containsOnlyKeys("T5IT", "T1IT", "T2IT");
    }

    @Test
    void aChangeOfDocumentsOrOfEverythingGetsNone() throws Exception {
        scripts.script("few/Ledger.md", "");
        scripts.script("core/Any.java", "");

        assertThat(choose("HEAD 900")).isEmpty();
    }

    /** After minute 20 there is time for four. */
    @Test
    void theNearestTestsComeFirstAndThoseWithoutTimeAreNamed() throws Exception {
        scripts.script("many/Ledger.java", "");
        scripts.script("few/a", "");
        scripts.script("src/io/nonet/T9IT.java", "class T9IT { int changed; }");

        Map<String, String> chosen = choose("HEAD 1200");

        assertThat(chosen.keySet())
                .filteredOn(name -> name.endsWith("IT"))
                .containsOnly("T7IT", "T9IT", "T1IT", "T2IT");
        assertThat(scripts.said()).contains("T3IT", "T11IT");
    }

    /** After minute 30 there is time for one test in each lane. */
    @Test
    void aTrialDoesNotRunBesideAnotherKindOfTest() throws Exception {
        scripts.script("few/a", "");
        assertThat(choose("HEAD 1800")).containsKeys("T1IT", "T2IT");

        scripts.script("src/io/nonet/T1IT.java", "@Tag(\"trial\")\nclass T1IT {}");

        assertThat(choose("HEAD 1800")).containsKey("T1IT").doesNotContainKey("T2IT");
    }

    @Test
    void startsNothingLongWhenTheTimeIsOver() throws Exception {
        scripts.script("many/a", "");

        assertThat(choose("HEAD 3300")).isEmpty();
    }

    @Test
    void withoutABaseItTakesTheBranchOrElseTheLastPassOrElseTheLatestCommits() throws Exception {
        assertThat(shell("""
                        git branch start; touch Vault; commit 2020-01-01T12:00:00
                        git branch passed; mkdir few; touch few/a; commit 2020-01-02T00:00:00
                        echo '// changed' >>src/io/nonet/T9IT.java; commit 2020-01-03T00:00:00
                        touch a.md; commit 2020-01-03T02:00:00
                        """)).isZero();

        assertThat(choose("")).containsOnlyKeys("T9IT");
        shell("mkdir -p .cache/nonet; git rev-parse passed >.cache/nonet/ci-passed");
        assertThat(choose("")).containsOnlyKeys("T9IT", "T1IT", "T2IT");
        shell("git update-ref refs/remotes/origin/main start");
        assertThat(choose("")).containsOnlyKeys("T9IT", "T1IT", "T2IT", "T5IT");
    }

    @Test
    void aCloneWithoutHistoryGetsNoneAndIsToldSo() throws Exception {
        assertThat(choose("")).isEmpty();
        assertThat(scripts.said()).contains("BASE");
    }

    @Test
    void refusesABaseThatIsNoCommit() throws Exception {
        assertThat(shell(".ci/choose nonsense")).isEqualTo(64);
        assertThat(scripts.said()).contains("nonsense");
    }

    /** The reason for each test. */
    private Map<String, String> choose(String arguments) throws IOException, InterruptedException {
        assertThat(shell(".ci/choose " + arguments)).as(scripts.said()).isZero();
        return scripts.said()
                .lines()
                .map(line -> line.split("\t", -1))
                .filter(words -> words.length == 2)
                .collect(Collectors.toMap(words -> words[0], words -> words[1]));
    }

    private int shell(String commands) throws IOException, InterruptedException {
        scripts.script("shell", """
                #!/bin/bash -e
                cd "$HOME"
                commit() { git add .; GIT_COMMITTER_DATE=$1 git -c user.name=Test -c user.email=test@example.com commit -qm one; }
                """ + commands);
        return scripts.run(Map.of("PATH", System.getenv("PATH")), "shell");
    }
}
