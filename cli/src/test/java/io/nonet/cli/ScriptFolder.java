package io.nonet.cli;

import static java.util.Objects.requireNonNull;

import io.nonet.architecture.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A folder for tests of this project's shell scripts. The scripts find only the programs in it: real ones, and fakes that can record their
 * calls.
 */
record ScriptFolder(Path path) {
    /** The programs that the scripts need on every system. macOS has them, too. */
    private static final List<String> BASIC_PROGRAMS = List.of(
            "awk",
            "bash",
            "cat",
            "chmod",
            "cp",
            "cut",
            "dirname",
            "find",
            "grep",
            "head",
            "mkdir",
            "mktemp",
            "mv",
            "perl",
            "readlink",
            "rm",
            "sleep",
            "sort",
            "tail",
            "touch",
            "tr",
            "xargs");

    ScriptFolder {
        requireNonNull(path, "path");
    }

    /** A folder for a user who is not root, on a system without a known package manager. */
    static ScriptFolder ofUser(Path path) throws IOException {
        ScriptFolder folder = new ScriptFolder(path);
        for (String program : BASIC_PROGRAMS) {
            folder.real(program);
        }
        folder.standIn("id", "if [ $1 = -un ]; then echo ada; else echo 1000; fi\n");
        folder.standIn("uname", "echo Linux\n");
        return folder;
    }

    /** Copies a file of this project; takes its path in the project. */
    void copy(String file) throws IOException {
        script(file, Files.readString(Checkout.path(file)));
    }

    /** Makes a program of this computer available to the scripts. */
    void real(String program) throws IOException {
        Path original = Stream.of("/usr/bin", "/bin")
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IOException("This computer has no program " + program));
        script("bin/" + program, "#!/bin/sh\nexec " + original + " \"$@\"\n");
    }

    void standIn(String program, String text) throws IOException {
        script("bin/" + program, "#!/bin/bash\n" + text);
    }

    void script(String name, String text) throws IOException {
        Path file = path.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /**
     * Runs a script, which inherits no variables; returns its exit code. The script has its own session, so that its Ctrl-C does not reach this process, and does not
     * ignore Ctrl-C even if this process does.
     */
    int run(Map<String, String> environment, String script, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "perl",
                "-MPOSIX=setsid",
                "-e",
                "setsid; $SIG{INT} = 'DEFAULT'; exec @ARGV",
                path.resolve(script).toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(path.resolve("said").toFile());
        builder.environment().clear();
        builder.environment().put("PATH", path.resolve("bin").toString());
        builder.environment().put("HOME", path.toString());
        builder.environment().put("CALLS", path.resolve("calls").toString());
        builder.environment().putAll(environment);
        return builder.start().waitFor();
    }

    /** The script's output, including standard error. */
    String said() throws IOException {
        return Files.readString(path.resolve("said"));
    }

    /** The calls that the fakes have recorded. */
    List<String> calls() throws IOException {
        Path calls = path.resolve("calls");
        return Files.exists(calls) ? Files.readAllLines(calls) : List.of();
    }

    void forgetCalls() throws IOException {
        Files.deleteIfExists(path.resolve("calls"));
    }
}
