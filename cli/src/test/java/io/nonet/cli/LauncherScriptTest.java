package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the script {@code nonet} with only the programs that macOS has, too, and with fakes for Docker, Maven and Java. */
class LauncherScriptTest {
    private static final String MAVEN_VERSION = "[ \"$1\" != -v ] || { echo Apache Maven 3.10.3; exit; }\n";
    private static final String MAVEN = MAVEN_VERSION + """
            echo "mvn $*" >>"$CALLS"
            mkdir -p cli/target/lib && touch cli/target/nonet.jar cli/target/lib/one.jar cli/target/nonet.built
            """;
    private static final String JAVA = """
            [ "$1" != -version ] || { echo 'openjdk version "25" 2025-09-16' >&2; exit; }
            [[ $* != *build-images* ]] || { all=$*; echo "image${all#*build-images}" >>"$CALLS"; [ ! -e ~/no-image ]; exit; }
            for argument in "$@"; do
                case $argument in
                    -XX:ArchiveClassesAtExit=*) echo classes >"${argument#*=}" ;;
                    -Dnonet.script=*) echo "java may call ${argument##*/}" >>"$CALLS" ;;
                    -XX:SharedArchiveFile=*) echo "java with archive" >>"$CALLS" ;;
                esac
            done
            shift $(($# - 1))
            echo "java $1" >>"$CALLS"
            """;
    /** A fake for Maven and Java that is interrupted: Ctrl-C in a terminal ends the script's child processes, too. */
    private static final String INTERRUPTED = "trap 'exit 130' INT\nkill -INT 0\n";

    @TempDir
    private Path folder;

    private ScriptFolder scripts;

    @BeforeEach
    void makeTheFolder() throws IOException {
        scripts = ScriptFolder.ofUser(folder);
        for (String own : List.of("nonet", "images/host.sh", "dev/cluster-tests/prepare", "dev/cluster-tests/lanes")) {
            scripts.copy(own);
        }
        for (String source :
                List.of("topology", "harness-core", "chaos", "reports", "cloud-adapter-do", "scenarios", "cli")) {
            Files.createDirectory(folder.resolve(source));
        }
        scripts.real("sed");
        scripts.script("pom.xml", "<clusterTests>FirstIT</clusterTests>\n");
        scripts.script("cli/src/FirstIT.java", "    void one() {");
        scripts.standIn("docker", "echo engine >>\"$CALLS\"\n");
        scripts.script("scenarios/test-envoy", "#!/bin/sh\n");
        scripts.script("dev/cluster-tests/images", "#!/bin/sh\necho images of tests >>\"$CALLS\"\n");
        scripts.standIn("javac", "echo javac 25.0.3\n");
        scripts.standIn("mvn", MAVEN);
        scripts.standIn("java", JAVA);
    }

    @Test
    void keepsSecretsOutOfTheCommandLine() throws Exception {
        assertThat(nonet("up")).isZero();
        scripts.standIn(
                "java", "echo \"words $*\" >>\"$CALLS\"; echo \"$NONET_SECRET_1|$NONET_SECRET_2\" >>\"$CALLS\"\n");

        assertThat(nonet("try", "--secret", "kv/a/b=one two", "--secret=kv/a/c=x=y", "--var", "a=b"))
                .isZero();
        assertThat(scripts.calls())
                .contains("kv/a/b=one two|kv/a/c=x=y")
                .anyMatch(call -> call.endsWith("try --secret NONET_SECRET_1 --secret NONET_SECRET_2 --var a=b"));
    }

    @Test
    void buildsWhatIsMissingAndThenRunsTheCommand() throws Exception {
        assertThat(nonet("up")).isZero();
        assertThat(scripts.calls())
                .satisfies(calls -> assertThat(calls.get(0)).startsWith("mvn "))
                .hasSize(5)
                .containsSubsequence("image --check", "java warm-up", "java with archive", "java up");
    }

    @Test
    void buildsNothingTwice() throws Exception {
        nonet("up");
        scripts.forgetCalls();
        assertThat(nonet("up")).isZero();
        assertThat(scripts.calls()).containsExactly("java with archive", "java up");
    }

    @Test
    void launchesNothingWhenTheBuildIsInterrupted() throws Exception {
        scripts.standIn("mvn", MAVEN_VERSION + INTERRUPTED);
        assertThat(nonet("up")).isEqualTo(130);
        assertThat(scripts.calls()).isEmpty();
    }

    @Test
    void launchesNothingWhenTheWarmUpIsInterrupted() throws Exception {
        scripts.standIn("java", JAVA.lines().findFirst().orElseThrow() + "\n" + INTERRUPTED);
        assertThat(nonet("up")).isEqualTo(130);
        scripts.standIn("java", JAVA);
        scripts.forgetCalls();
        assertThat(nonet("up")).isZero();
        assertThat(scripts.calls()).containsSubsequence("java warm-up", "java with archive", "java up");
    }

    @Test
    void rebuildsTheClassArchiveWhenAJarIsNewer() throws Exception {
        nonet("status");
        scripts.forgetCalls();
        FileTime made = Files.getLastModifiedTime(folder.resolve("cli/target/nonet.jsa"));
        FileTime later = FileTime.from(made.toInstant().plusSeconds(5));
        Files.setLastModifiedTime(folder.resolve("cli/target/lib/one.jar"), later);
        nonet("status");
        assertThat(scripts.calls()).containsSubsequence("java warm-up", "java with archive", "java status");
    }

    @Test
    void rebuildsTheClassArchiveThatWasBuiltWithoutTheImage() throws Exception {
        scripts.script("no-image", "");
        nonet("doctor");
        assertThat(scripts.calls()).contains("java warm-up");
        scripts.forgetCalls();
        nonet("doctor");
        assertThat(scripts.calls()).containsExactly("java with archive", "java may call nonet", "java doctor");
        scripts.forgetCalls();
        Files.delete(folder.resolve("no-image"));
        // The program contains this file. Keep it old, so that the script does not build the program again.
        nonet("warm-up");
        nonet("up");
        assertThat(scripts.calls()).containsExactly("java warm-up", "java with archive", "java up");
    }

    @Test
    void verifyWithoutScenariosNeedsNeitherDockerNorImage() throws Exception {
        assertThat(nonet("verify", "-DskipScenarios")).isZero();
        assertThat(scripts.calls()).containsExactly("mvn -B verify -DskipScenarios");
    }

    @Test
    void verifyNeedsDockerAndImage() throws Exception {
        assertThat(nonet("verify")).isZero();
        assertThat(scripts.calls()).containsExactly("engine", "mvn -B verify");
    }

    @Test
    void verifyAllNeedsAllImages() throws Exception {
        scripts.standIn("ssh", "");
        assertThat(nonet("verify", "--all", "-DskipChecks")).isZero();
        assertThat(scripts.calls()).endsWith("mvn -B verify -Pall -DskipChecks");

        scripts.forgetCalls();
        assertThat(scripts.run(Map.of(), "dev/cluster-tests/prepare", "images", "*Scenario, *IT", "true"))
                .isZero();
        assertThat(scripts.calls()).containsExactly("engine", "image --all", "images of tests");
    }

    @Test
    void runsTheJavaThatBuiltTheProgram() throws Exception {
        scripts.script("jdk/bin/javac", "#!/bin/bash\necho javac 25\n");
        scripts.script("jdk/bin/java", "#!/bin/bash\n" + JAVA);
        scripts.standIn("java", "exit 1\n");
        assertThat(scripts.run(Map.of("JAVA_HOME", folder.resolve("jdk").toString()), "nonet", "status"))
                .isZero();
        assertThat(scripts.calls()).endsWith("java status");
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_392", "11.0.2", "17", "21.0.5", "24.0.1"})
    void ignoresAnOlderJavaThatIsSetForOtherPrograms(String version) throws Exception {
        makeRelease();
        scripts.standIn("java", JAVA);
        scripts.script("old/bin/java", "#!/bin/bash\nexit 1\n");
        scripts.script("old/release", "JAVA_VERSION=\"" + version + "\"\n");
        assertThat(scripts.run(Map.of("JAVA_HOME", folder.resolve("old").toString()), "nonet", "status"))
                .isZero();
        assertThat(scripts.calls()).endsWith("java status");
    }

    @Test
    void verifyWithoutDockerNamesTheCommandForTheRest() throws Exception {
        Files.delete(folder.resolve("bin/docker"));
        assertThat(nonet("verify")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).containsOnlyOnce("./mvnw verify -DskipScenarios");
        assertThat(scripts.calls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 8, 1", "2, 2, 2", "12, 3, 3", "64, 64, 4", "2, 0, 2"})
    void theLanesFollowTheProcessors(int ofHost, int ofDocker, String lanes) throws Exception {
        scripts.standIn("nproc", "echo " + ofHost);
        scripts.standIn("docker", "echo " + ofDocker);
        assertThat(scripts.run(Map.of(), "dev/cluster-tests/lanes")).isZero();
        assertThat(scripts.said().strip()).isEqualTo(lanes);
    }

    @Test
    void verifyRefusesATestThatDoesNotExist() throws Exception {
        scripts.script("cli/src/FaultsIT.java", "    void one() {");
        assertThat(nonet("verify", "-DclusterTests=FaultsIT#one,FaultIT")).isEqualTo(ExitCode.USAGE);
        assertThat(scripts.said()).contains("'FaultIT'");
        assertThat(nonet("verify", "-DclusterTests=FaultsIT#o*,FaultsIT#two")).isEqualTo(ExitCode.USAGE);
        assertThat(scripts.said()).contains("'FaultsIT#two'");
        assertThat(scripts.calls()).isEmpty();
    }

    @Test
    void releaseWithARuntimeNeedsNoJava() throws Exception {
        makeRelease();
        scripts.script("runtime/bin/java", "#!/bin/bash\n" + JAVA);
        assertThat(nonet("status")).as(scripts.said()).isZero();
        assertThat(scripts.calls()).endsWith("java with archive", "java status");
    }

    @Test
    void releaseWithoutARuntimeSaysWhichJavaIsNeeded() throws Exception {
        makeRelease();
        assertThat(nonet("status")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("Java 25 or newer, found none");
        scripts.standIn("java", "echo 'java version \"1.8.0_392\"' >&2\n");
        assertThat(nonet("status")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("found 1.8.0_392");
    }

    @Test
    void refusesARuntimeOfAnotherPlatform() throws Exception {
        makeRelease();
        scripts.script("runtime/bin/java", "#!/bin/bash\nexit 126\n");
        assertThat(nonet("status")).isEqualTo(ExitCode.UNUSABLE);
    }

    /** Turns the folder into an unpacked release on a computer without Java. */
    private void makeRelease() throws IOException {
        for (String file : List.of("pom.xml", "bin/java", "bin/javac", "bin/mvn")) {
            Files.delete(folder.resolve(file));
        }
        scripts.script("program/nonet.jar", "");
        scripts.script("program/lib/one.jar", "");
        scripts.real("ls");
        scripts.real("cksum");
    }

    /** Like Go programs, this command ignores alarms. Its child would keep the output open. */
    @Test
    @Timeout(30)
    void timeLimitEndsACommandThatIgnoresAlarms() throws Exception {
        scripts.script("limited", """
                #!/bin/bash
                source "$HOME/images/host.sh"
                said=$(within 1 bash -c 'trap "" ALRM TERM; sleep 60; echo late')
                """);
        assertThat(scripts.run(Map.of(), "limited")).isEqualTo(124);
    }

    @Test
    void verifyAsksDockerBeforeItBuildsAnything() throws Exception {
        assertThat(nonet("verify")).isZero();
        assertThat(scripts.calls()).startsWith("engine");
    }

    /** The exit code 124 is that of a missed time limit. */
    @Test
    void asksASlowDockerAgain() throws Exception {
        scripts.standIn("docker", "[ -e ~/asked ] || { touch ~/asked; exit 124; }\n");
        assertThat(nonet("verify")).as(scripts.said()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, apt-get, sudo apt-get install docker.io && sudo systemctl enable --now docker",
        "Linux, dnf, sudo dnf install moby-engine && sudo systemctl enable --now docker",
        "Darwin, brew, brew install docker colima && colima start"
    })
    void saysHowToInstallDocker(String system, String installer, String command) throws Exception {
        Files.delete(folder.resolve("bin/docker"));
        scripts.standIn("uname", "echo " + system + "\n");
        scripts.standIn(installer, "echo installs >>\"$CALLS\"\n");
        assertThat(nonet("verify")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("What to do: " + command);
        assertThat(scripts.calls()).isEmpty();
    }

    @Test
    void saysHowToGetAccessToDocker() throws Exception {
        scripts.standIn(
                "docker", "echo 'permission denied while trying to connect to the Docker daemon socket' >&2\nexit 1\n");
        assertThat(nonet("verify")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("user ada has no permission to use Docker", "sudo usermod -aG docker ada");
    }

    @Test
    void namesTheDockerAddressThatDoesNotAnswer() throws Exception {
        scripts.standIn("docker", "[ $1 = context ] && echo unix:///home/ada/.colima/docker.sock\n");
        assertThat(nonet("verify")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("Docker does not answer at unix:///home/ada/.colima/docker.sock");
    }

    @Test
    void saysWhichJdkIsNeeded() throws Exception {
        scripts.standIn("apt-get", "");
        scripts.standIn("javac", "echo javac 21.0.2\n");
        assertThat(nonet("status")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said())
                .contains("nonet needs JDK 25 or newer, found 21.0.2", "sudo apt-get install openjdk-25-jdk");
    }

    @Test
    void buildsWithTheWrapperIfMavenIsNotInstalled() throws Exception {
        Files.delete(folder.resolve("bin/mvn"));
        scripts.script("mvnw", "#!/bin/bash\n" + MAVEN);
        assertThat(nonet("status")).isZero();
        assertThat(scripts.calls()).endsWith("java status");
    }

    @ParameterizedTest
    @CsvSource({"3.6.3, wrapper", "3.9.11, wrapper", "3.10.0, installed", "4.0.0, installed"})
    void buildsWithTheWrapperIfTheBuildWouldRefuseTheInstalledMaven(String version, String chosen) throws Exception {
        scripts.standIn("mvn", MAVEN.replace("3.10.3", version) + "echo installed >>\"$CALLS\"\n");
        scripts.script("mvnw", "#!/bin/bash\n" + MAVEN + "echo wrapper >>\"$CALLS\"\n");
        assertThat(nonet("status")).isZero();
        assertThat(scripts.calls())
                .filteredOn(List.of("installed", "wrapper")::contains)
                .containsExactly(chosen);
    }

    /** Asks the real Java, which falls back to ASCII if any part of its locale is not installed. */
    @ParameterizedTest
    @CsvSource({
        "LANG, C, ''",
        "LC_ALL, POSIX, POSIX",
        "TERM, dumb, ''",
        "LC_TIME, xx_XX.UTF-8, ''",
        "LC_ALL, de_DE.ISO-8859-1, de_DE.ISO-8859-1"
    })
    void javaReadsUtf8InEveryLocale(String variable, String value, String kept) throws Exception {
        nonet("status");
        scripts.standIn("java", """
                echo "kept [$NONET_USER_LC_ALL]"
                exec '%s/bin/java' -XshowSettings:properties -version
                """.formatted(System.getProperty("java.home")));
        assertThat(scripts.run(Map.of(variable, value), "nonet", "status")).isZero();
        assertThat(scripts.said()).contains("sun.jnu.encoding = UTF-8", "kept [" + kept + "]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~/nonet exec node-0 -- echo $city
            ~/nonet try --secret kv/a/b=$city
            NOMAD_VAR_city=$city ~/nonet up
            mkdir $city; cd $city; ~/nonet up; code=$?; cd; rm -r $city; exit $code
            """)
    void passesOnUtf8AndRefusesWhatJavaWouldChange(String command) throws Exception {
        scripts.script("utf8", "#!/bin/bash\ncd; city=$'K\\303\\266ln\\360\\237\\215\\272'\n" + command);
        assertThat(scripts.run(Map.of(), "utf8")).as(scripts.said()).isZero();
        scripts.forgetCalls();

        scripts.script("latin1", "#!/bin/bash\ncd; city=$'K\\366ln'\n" + command);
        assertThat(scripts.run(Map.of(), "latin1")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("UTF-8", "locale");
        assertThat(scripts.calls()).isEmpty();
    }

    /** A checkout of another branch deletes a folder and makes it again. */
    @ParameterizedTest
    @CsvSource({"true", "mkdir ~/gone"})
    void saysThatTheWorkingFolderIsGone(String afterwards) throws Exception {
        scripts.script("lost", "#!/bin/bash\nmkdir ~/gone; cd ~/gone; rm -r ~/gone; " + afterwards + "; ~/nonet down");
        assertThat(scripts.run(Map.of(), "lost")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("working folder");
        assertThat(scripts.calls()).isEmpty();
    }

    @Test
    void runsFromALink() throws Exception {
        Files.createSymbolicLink(folder.resolve("bin/nonet"), Path.of("../nonet"));
        assertThat(scripts.run(Map.of(), "bin/nonet", "status")).isZero();
        assertThat(scripts.calls()).endsWith("java status");
    }

    @Test
    void noInstallBuildsNothing() throws Exception {
        assertThat(nonet("--no-install", "status")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.calls()).isEmpty();
    }

    private int nonet(String... arguments) throws IOException, InterruptedException {
        return scripts.run(Map.of(), "nonet", arguments);
    }
}
