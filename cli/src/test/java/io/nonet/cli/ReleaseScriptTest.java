package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the script {@code .ci/release} with fakes for Maven and GitHub. */
class ReleaseScriptTest {
    @TempDir
    private Path folder;

    private TestingRelease release;
    private ScriptFolder scripts;

    @BeforeEach
    void tagARepository() throws Exception {
        release = new TestingRelease(folder);
        scripts = release.scripts();
        scripts.copy(".ci/release");
        scripts.standIn("gh", "echo \"$*\" >>\"$CALLS\"\n");
        scripts.standIn("mvn", """
                cat pom.xml cli/pom.xml >>"$CALLS"
                mkdir cli/target; cd cli/target
                for file in nonet-1.2.3.tar.gz nonet_1.2.3_all.deb nonet_1.2.3_linux_amd64.tar.gz; do cp ~/archive $file; done
                """);
        release.shell("""
                git init -q repository; mv .ci integrations repository; cd repository; mkdir cli
                echo '<version>0-SNAPSHOT</version><version>7</version>' >pom.xml; cp pom.xml cli
                git add .; git commit -qm one; git tag v1.2.3; echo later >pom.xml
                """);
    }

    @AfterEach
    void closeTheSite() {
        release.close();
    }

    @Test
    void buildsTheFilesOfTheTagWithItsVersion() throws Exception {
        assertThat(build("nonet 1.2.3")).isZero();

        String pom = "<version>1.2.3</version><version>7</version>";
        assertThat(scripts.calls()).startsWith(pom, pom);
        assertThat(folder.resolve("repository/pom.xml")).hasContent("later");
        assertThat(folder.resolve("out").toFile().list())
                .containsExactlyInAnyOrder(
                        "install-nonet", "nonet-1.2.3.tar.gz", "nonet_1.2.3_all.deb", "nonet_1.2.3_linux_amd64.tar.gz");
    }

    @Test
    void refusesAProgramThatTellsAnotherVersion() throws Exception {
        assertThat(build("nonet 0-SNAPSHOT")).isOne();
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"v1.2, expected a tag such as", "v9.9.9, has no tag v9.9.9"})
    void refusesAWrongTag(String tag, String message) throws Exception {
        assertThat(release.shell(Map.of(), "repository/.ci/release build " + tag + " out"))
                .isEqualTo(64);
        assertThat(scripts.said()).contains(message);
    }

    @Test
    void publishesOnlyAllPlatformsWithTheirChecksums() throws Exception {
        build("nonet 1.2.3");
        scripts.forgetCalls();
        String publish = "repository/.ci/release publish v1.2.3 out";
        assertThat(release.shell(Map.of(), publish)).isOne();
        assertThat(scripts.calls()).isEmpty();

        release.shell(
                "for one in linux_arm64 darwin_amd64 darwin_arm64; do echo $one >out/nonet_1.2.3_$one.tar.gz; done");
        release.shell(publish);

        assertThat(scripts.calls())
                .singleElement()
                .asString()
                .startsWith("release create v1.2.3 --verify-tag")
                .contains("out/install-nonet", "out/nonet_1.2.3_darwin_arm64.tar.gz", "out/SHA256SUMS");
        assertThat(release.shell("cd out; shasum -c SHA256SUMS")).hasLineCount(7);
    }

    private int build(String version) throws IOException, InterruptedException {
        return release.shell(Map.of("THEN", "echo " + version), "repository/.ci/release build v1.2.3 out");
    }
}
