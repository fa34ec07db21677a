package io.nonet.digitalocean.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** This computer's OpenSSH client, with a new SSH key. */
record TestingSsh(Path key) {
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(1);

    record Result(int exitCode, String output) {}

    static TestingSsh withNewKey(Path folder) throws IOException, InterruptedException {
        Path key = Files.createTempDirectory(folder, "key").resolve("id");
        Result result =
                run(List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", key.toString(), "-f", "" + key));
        if (result.exitCode() != 0) {
            throw new IOException("ssh-keygen failed: " + result);
        }
        return new TestingSsh(key);
    }

    String publicKey() throws IOException {
        return Files.readString(key.resolveSibling("id.pub")).strip();
    }

    /** Runs a command as root. Exit code 255 means that ssh itself failed. */
    Result run(String address, String command) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("ssh", "-i", key.toString(), "-F", "none"));
        for (String option : List.of(
                "BatchMode=yes",
                "IdentitiesOnly=yes",
                "IdentityAgent=none",
                "StrictHostKeyChecking=accept-new",
                "UserKnownHostsFile=" + key.resolveSibling("known-" + address),
                "LogLevel=ERROR",
                "ConnectTimeout=5")) {
            line.addAll(List.of("-o", option));
        }
        line.addAll(List.of("root@" + address, command));
        return run(line);
    }

    /** Runs a command as root, repeatedly until it succeeds, and returns its output. */
    String runUntilSuccess(String address, String command) {
        return Awaitility.await(command + " on " + address)
                .pollInterval(Duration.ofMillis(200))
                .atMost(ANSWERS_WITHIN)
                .until(() -> run(address, command), result -> result.exitCode() == 0)
                .output();
    }

    private static Result run(List<String> line) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .start();
        String text = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), text.strip());
    }
}
