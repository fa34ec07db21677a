package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.support.internal.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs what {@code nonet report} has exported, requires the exit code 0, and returns the output. */
final class TestingReplay {
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private TestingReplay() {}

    static String runScript(Path folder, String script) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("incident.sh"), script);
        Path launcher = Files.writeString(
                folder.resolve("nonet"),
                "#!/bin/sh\nexec "
                        + ShellWord.line(
                                List.of(JAVA, "-XX:TieredStopAtLevel=1", "-jar", System.getProperty("nonet.jar")))
                        + " \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();

        return run(folder, "env", "NONET=./nonet", "sh", "incident.sh");
    }

    static String runTest(Path folder, String test) throws IOException, InterruptedException {
        TestingJavac.compile(Files.writeString(folder.resolve("IncidentTest.java"), test));

        return run(
                folder,
                JAVA,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                ".:" + System.getProperty("java.class.path"),
                UsersBuild.class.getName(),
                "test=IncidentTest",
                "nonet.ryuk=false");
    }

    private static String run(Path folder, String... program) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(program)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        new TestingCommand(process, output, output).requireExit(0, LIMIT);
        return Files.readString(output);
    }
}
