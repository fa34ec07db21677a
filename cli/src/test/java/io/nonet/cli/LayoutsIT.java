package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scenarios of an election, a partition and a drain on each layout but the default one, and with ACLs. {@link DropletLayoutIT}
 * has the partition of the layout {@code three}. */
class LayoutsIT {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --layout three --acl --plain-api | 0 | leader-election: 4 passed; node-drain: 7 passed
            --layout single                  | 2 | leader-election: 2 inconclusive, 2 passed; partition: 2 inconclusive, 4 passed
            --no-consul                      | 2 | leader-election: 2 inconclusive, 2 passed; partition: 3 inconclusive, 3 passed; node-drain: 6 inconclusive, 1 passed
            """)
    void scenariosPassUnlessTheLayoutLeavesTestsOut(String options, int exitCode, String results) throws Exception {
        List<String> expected = List.of(results.split("; ", -1));
        List<String> words = new ArrayList<>(List.of("scenario", "run"));
        expected.forEach(result -> words.add(result.substring(0, result.indexOf(':'))));
        words.addAll(List.of(options.split(" ", -1)));

        TestingCommand command = TestingCommand.start(folder, words.toArray(String[]::new));
        command.requireExit(exitCode, Duration.ofMinutes(20));
        assertThat(command.output()).content().contains(expected);
    }
}
