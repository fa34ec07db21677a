package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.testing.ReleaseSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The release v1.2.3 of a fake {@code nonet} on a local site, and a folder in which the scripts of {@code integrations} can install it. */
final class TestingRelease implements AutoCloseable {
    static final String FOLDER = "/acme/nonet/releases/download/v1.2.3/";

    /** Records its arguments, and then does what the variable {@code THEN} says. */
    private static final String NONET = """
            #!/bin/bash
            (IFS='|'; echo "$*") >>"$CALLS"
            eval "${THEN:-}"
            """;

    private final ScriptFolder scripts;
    private final ReleaseSite site;

    TestingRelease(Path folder) throws IOException, InterruptedException {
        scripts = ScriptFolder.ofUser(folder);
        for (String program : List.of("curl", "git", "gzip", "od", "printf", "shasum", "tar")) {
            scripts.real(program);
        }
        scripts.standIn("uname", "echo Linux x86_64\n");
        scripts.copy("integrations/install-nonet");
        scripts.script("nonet-1.2.3/bin/nonet", NONET);
        Files.writeString(
                folder.resolve(".gitconfig"),
                "[user]\nname = test\nemail = test@localhost\n[init]\ndefaultBranch = main\n");
        shell("tar -czf archive nonet-1.2.3");
        site = new ReleaseSite();
        publish("linux_amd64");
    }

    ScriptFolder scripts() {
        return scripts;
    }

    ReleaseSite site() {
        return site;
    }

    String repository() {
        return site.address() + "/acme/nonet";
    }

    void publish(String platform) throws IOException {
        byte[] archive = Files.readAllBytes(scripts.path().resolve("archive"));
        site.publish(FOLDER, "nonet_1.2.3_" + platform + ".tar.gz", "SHA256SUMS", archive);
    }

    /** Runs commands in the folder, which must succeed; returns their output. */
    String shell(String commands) throws IOException, InterruptedException {
        int code = shell(Map.of(), commands);
        assertThat(code).as(scripts.said()).isZero();
        return scripts.said().strip();
    }

    /** Runs commands in the folder; returns their exit code. */
    int shell(Map<String, String> environment, String commands) throws IOException, InterruptedException {
        return scripts.run(environment, "bin/bash", "-ec", "cd \"$HOME\"\n" + commands);
    }

    @Override
    public void close() {
        site.close();
    }
}
