package io.nonet.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MavenRunTest {
    private static final String SUREFIRE = "mvn -B test -Dtest={test}";
    private static final String FAILSAFE =
            "mvn -B verify -Dit.test={test} -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false";

    private final Properties properties = new Properties();

    @TempDir
    private Path top;

    private Path module;

    @BeforeEach
    void makeModule() throws IOException {
        module = Files.createDirectories(top.resolve("my services/failsafe"));
        properties.setProperty("basedir", module.toString());
    }

    @Test
    void theForksSettingsTellThePlugin() throws IOException {
        fork("failsafe-reports");
        assertThat(command("")).isEqualTo(FAILSAFE);

        fork("surefire-reports");
        assertThat(command("")).isEqualTo(SUREFIRE);
    }

    @Test
    void onlyFailsafeRunsTheModulesJar() throws IOException {
        fork("surefire-reports");
        properties.setProperty(
                "surefire.test.class.path",
                module.resolve("target/test-classes") + File.pathSeparator + module.resolve("target/shop-1.jar"));

        assertThat(command("")).isEqualTo(FAILSAFE);
    }

    @Test
    void aModuleIsBuiltWithThoseThatItNeedsAndWithTheProfiles() throws IOException {
        Files.writeString(top.resolve("pom.xml"), "<modules><module>my services/failsafe</module></modules>");
        Files.writeString(
                module.resolve("pom.xml"),
                "<parent><artifactId>top</artifactId></parent><artifactId>shop</artifactId>");
        fork("failsafe-reports");

        assertThat(command(" -q clean verify -Pit -P !slow -Dpassword=x -fae"))
                .isEqualTo(FAILSAFE.replace("-B", "-B -Pit -P '!slow' -pl :shop -am")
                        + " -Dfailsafe.failIfNoSpecifiedTests=false");
        fork("surefire-reports");
        assertThat(command(""))
                .isEqualTo("mvn -B -pl :shop -am test -Dtest={test} -Dsurefire.failIfNoSpecifiedTests=false");
    }

    /** As Surefire and Failsafe 3.6.1 start one. */
    private void fork(String reports) throws IOException {
        Path folder = Files.createDirectories(module.resolve("target/surefire"));
        Files.writeString(folder.resolve("surefire-1_1tmp"), "reportsDirectory=" + module.resolve("target/" + reports));
        properties.setProperty(
                "sun.java.command",
                folder + "/surefirebooter-1_3.jar " + folder
                        + " 2027-01-03T08-56-41_925-jvmRun1 surefire-1_1tmp surefire_0-1_2tmp");
    }

    private String command(String arguments) {
        return new MavenRun(properties, Map.of("MAVEN_CMD_LINE_ARGS", arguments)).command(String.class);
    }
}
