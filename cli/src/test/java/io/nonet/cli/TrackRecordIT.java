package io.nonet.cli;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.scenarios.internal.bugs.Bugs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each row of the track record holds. */
class TrackRecordIT {
    @TempDir
    private Path folder;

    static Stream<String> names() {
        return Bugs.byName().keySet().stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("names")
    void showsOnOneVersionAndNotOnTheOther(String name) throws Exception {
        requireExitCode(ExitCode.FAILED, "bug", name);
        String fixed = Bugs.byName().get(name).goneIn();
        if (!fixed.isEmpty()) {
            requireExitCode(ExitCode.OK, "bug", name, "--" + name.substring(0, name.indexOf('-')), fixed);
        }
    }

    private void requireExitCode(int expected, String... words) throws Exception {
        TestingCommand.start(folder, words).requireExit(expected, Duration.ofMinutes(10));
    }
}
