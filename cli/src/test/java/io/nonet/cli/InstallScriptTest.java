package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the script {@code integrations/install-nonet} with only the programs that macOS has, too. */
class InstallScriptTest {
    @TempDir
    private Path folder;

    private TestingRelease release;
    private ScriptFolder scripts;

    @BeforeEach
    void publishARelease() throws Exception {
        release = new TestingRelease(folder);
        scripts = release.scripts();
    }

    @AfterEach
    void closeTheSite() {
        release.close();
    }

    @Test
    void downloadsOnceAndPrintsOnlyTheCommand() throws Exception {
        String command = "integrations/install-nonet " + release.repository() + ".git v1.2.3 2>/dev/null";

        Path nonet = Path.of(release.shell(command));

        assertThat(nonet).isExecutable().startsWith(folder.resolve(".cache/nonet"));
        assertThat(release.shell(command)).isEqualTo(nonet.toString());
        assertThat(release.site().requests()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"Linux aarch64, linux_arm64", "Darwin x86_64, darwin_amd64", "Darwin arm64, darwin_arm64"})
    void takesTheArchiveOfThisPlatform(String system, String platform) throws Exception {
        scripts.standIn("uname", "echo " + system + "\n");
        assertThat(install(release.repository(), "v1.2.3")).isEqualTo(3);
        assertThat(scripts.said()).contains("do not list nonet_1.2.3_" + platform + ".tar.gz");

        release.publish(platform);
        assertThat(install(release.repository(), "v1.2.3")).isZero();
    }

    @Test
    void refusesAWrongChecksumAndKeepsNothing() throws Exception {
        release.shell("touch nonet-1.2.3/more; tar -czf other nonet-1.2.3");
        release.site()
                .replace(
                        TestingRelease.FOLDER + "nonet_1.2.3_linux_amd64.tar.gz",
                        Files.readAllBytes(folder.resolve("other")));

        assertThat(install(release.repository(), "v1.2.3")).isEqualTo(3);
        assertThat(scripts.said()).contains("but SHA256SUMS says");
        assertThat(release.shell("find .cache -type f")).isEmpty();
    }

    @Test
    void namesAMissingReleaseWithoutThePassword() throws Exception {
        assertThat(install(release.repository().replace("//", "//user:hidden@"), "v9.9.9"))
                .isEqualTo(3);
        assertThat(scripts.said())
                .contains("cannot download " + release.repository() + "/releases/download/v9.9.9/SHA256SUMS")
                .doesNotContain("hidden");
    }

    @Test
    void doesNotTakeTheReleaseOfAnotherRepositoryFromTheCache() throws Exception {
        assertThat(install(release.repository(), "v1.2.3")).isZero();
        assertThat(install(release.repository() + "-fork", "v1.2.3")).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"git@host.invalid:acme/nonet.git", "ssh://git@host.invalid:2222/acme/nonet"})
    void findsTheWebAddressOfAnSshAddress(String repository) throws Exception {
        scripts.standIn("curl", "cat >>\"$CALLS\"; exit 22\n");
        install(repository, "v1.2.3");
        assertThat(scripts.calls())
                .containsExactly("url = \"https://host.invalid" + TestingRelease.FOLDER + "SHA256SUMS\"");
    }

    @Test
    void refusesABranchAndARepositoryWithoutAWebAddress() throws Exception {
        assertThat(install(release.repository(), "main")).isEqualTo(64);
        assertThat(scripts.said()).contains("'main' names no release");
        assertThat(install("/a/folder", "v1.2.3")).isEqualTo(64);
        assertThat(scripts.said()).contains("set NONET_RELEASES_URL");
    }

    @Test
    void findsTheReleaseOfACommitAndRemembersIt() throws Exception {
        release.shell("git init -q origin; cd origin; git commit -qm one --allow-empty; git tag -am one v1.2.3;"
                + " git tag v1; git commit -qm two --allow-empty");
        Map<String, String> mirror = Map.of("NONET_RELEASES_URL", release.repository() + "/releases/download");
        String released = "integrations/install-nonet origin " + release.shell("git -C origin rev-parse HEAD~");

        assertThat(release.shell(mirror, "integrations/install-nonet origin $(git -C origin rev-parse HEAD)"))
                .isEqualTo(64);
        assertThat(scripts.said()).contains("is no release of origin");
        assertThat(release.shell(mirror, released)).isZero();
        assertThat(release.shell(mirror, "rm -rf origin; " + released)).isZero();
    }

    private int install(String repository, String version) throws IOException, InterruptedException {
        return scripts.run(Map.of(), "integrations/install-nonet", repository, version);
    }
}
