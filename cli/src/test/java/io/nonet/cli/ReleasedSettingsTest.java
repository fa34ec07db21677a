package io.nonet.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nonet must still read all settings of the last release: environment variables, system properties, and options of scripts and the build.
 *
 * <p>Each line of {@code settings.txt} has the file or folder that reads a setting, and the setting. Add new ones by hand at each release.
 */
class ReleasedSettingsTest {
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(#|//|/?\\*).*$");

    static Stream<String> settings() throws IOException {
        return ReleasedLines.read("settings.txt").stream();
    }

    @ParameterizedTest
    @MethodSource("settings")
    void isStillRead(String line) throws IOException {
        String[] parts = line.split(": ");
        String name = Pattern.quote(parts[1]);
        // A Java string, a shell variable, a case in a shell script, or an element of a POM.
        Pattern read = Pattern.compile("\"%1$s\"|\\$\\{?%1$s\\b|\\s%1$s\\)|>%1$s<".formatted(name));
        try (Stream<Path> files = Files.walk(Path.of("..").resolve(parts[0]))) {
            String source = files.filter(Files::isRegularFile)
                    .map(ReleasedSettingsTest::withoutComments)
                    .collect(joining("\n"));
            assertThat(read.matcher(source).find())
                    .as(
                            "%s is read in %s, as in the last release; keep reading it beside what replaces it",
                            parts[1], parts[0])
                    .isTrue();
        }
    }

    private static String withoutComments(Path file) {
        try {
            // Some samples are binary.
            return COMMENT.matcher(Files.readString(file, ISO_8859_1)).replaceAll("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
