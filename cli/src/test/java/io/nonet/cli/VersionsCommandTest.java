package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.testing.ReleaseSite;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VersionsCommandTest {
    private final TestingTerminal terminal = TestingTerminal.plain();
    private ReleaseSite site;

    @BeforeEach
    void publish() throws IOException {
        site = new ReleaseSite();
    }

    @AfterEach
    void stopTheSite() {
        site.close();
    }

    @Test
    void listsTheLastReleaseOfEachMinorVersionAndAllKnownReleases() {
        site.publishIndex("consul", "1.22.0", "1.22.10", "1.22.9", "1.23.0-rc1", "1.22.10+ent");
        site.publishIndex("nomad", "1.9.2", "1.9.10");
        assertThat(versions()).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed())
                .containsSubsequence("consul", "1.22.10", "untested", "1.14.3", "tested", "nomad", "1.9.10", "untested")
                .containsPattern("1\\.9\\.2 +- +refused +can lose all")
                .doesNotContain("1.22.9", "rc1", "+ent");
    }

    @Test
    void worksWithoutDockerAndTheReleaseSite() {
        assertThat(versions("--json")).isEqualTo(ExitCode.OK);
        assertThat(terminal.said())
                .contains("cannot list images: No engine.", "cannot list releases: Cannot read http")
                .doesNotContain("SECRET");
        assertThat(terminal.printed()).contains("\"1.14.3\"", "\"released\" : null");
    }

    private int versions(String... options) {
        CliContext context = new CliContext(
                terminal.terminal(),
                Clock.systemUTC(),
                Path.of("").toAbsolutePath(),
                Map.of(
                        "NONET_HASHICORP_URL",
                        site.address().toString().replace("//", "//me:SECRET@"),
                        "HOME",
                        "/home/someone"),
                () -> {
                    throw new EnvironmentUnusableException("No engine.", "Start one.");
                });
        String[] command = new String[options.length + 1];
        command[0] = "versions";
        System.arraycopy(options, 0, command, 1, options.length);
        return new Main(context, false).run(command);
    }
}
