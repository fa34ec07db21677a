package io.nonet.digitalocean.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.digitalocean.internal.setup.MachineSetUp;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the script that installs packages, with fake versions of apt and dpkg, which may be locked. The script's clock advances only while
 * it sleeps.
 *
 * @param folder contains the fake programs and their state
 */
record TestingApt(Path folder) {
    record Result(int exitCode, String output) {}

    /**
     * Creates the fake programs.
     *
     * @param locked how long apt fails because of a lock
     * @param error the error message of apt while it is locked
     */
    static TestingApt in(Path folder, Duration locked, String error) throws IOException {
        TestingApt apt = new TestingApt(Files.createDirectories(folder));
        Files.writeString(folder.resolve("clock"), "0");
        apt.program("date", "cat \"$here/clock\"");
        apt.program("sleep", "echo $(($(cat \"$here/clock\") + $1)) >\"$here/clock\"");
        apt.program("mktemp", "echo \"$here/errors\"");
        apt.program("dpkg-query", "echo not-installed");
        apt.program("dpkg", ":");
        apt.program("apt-get", """
                if [ $(cat "$here/clock") -lt %d ]; then echo '%s' >&2; exit 100; fi
                echo "$@" >>"$here/installed"
                """.formatted(locked.toSeconds(), error));
        return apt;
    }

    private void program(String name, String script) throws IOException {
        Path file = folder.resolve(name);
        Files.writeString(file, "#!/bin/sh\nhere='" + folder + "'\n" + script + "\n");
        if (!file.toFile().setExecutable(true)) {
            throw new IOException("cannot make executable " + file);
        }
    }

    Result install(String... packages) throws IOException, InterruptedException {
        String script;
        try (InputStream in = MachineSetUp.class.getResourceAsStream("packages.sh")) {
            // So that the script does not change this computer's services.
            script = new String(in.readAllBytes(), UTF_8)
                    .replace(
                            "/usr/sbin/policy-rc.d",
                            folder.resolve("policy-rc.d").toString())
                    .replace("/run/systemd/system", folder.resolve("no-systemd").toString());
        }
        List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        command.addAll(List.of(packages));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().merge("PATH", folder.toString(), (path, own) -> own + ":" + path);
        Process process = builder.start();
        String text = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), text);
    }

    String installed() throws IOException {
        return Files.readString(folder.resolve("installed"));
    }

    /** The time that the script has slept. */
    Duration elapsed() throws IOException {
        return Duration.ofSeconds(
                Long.parseLong(Files.readString(folder.resolve("clock")).strip()));
    }
}
