package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Maven ignores a name in {@code clusterTests} that matches nothing, so a renamed test would leave the first tier unnoticed. */
class FirstTierTest {
    @Test
    void namesOnlyTestsThatExist() throws IOException {
        List<String> named = Pattern.compile("<clusterTests>([^*<]+)<")
                .matcher(Files.readString(Path.of("../pom.xml")))
                .results()
                .flatMap(list -> Stream.of(list.group(1).split(", ")))
                .map(name -> name + ".java")
                .toList();
        try (Stream<Path> scenarios = Files.walk(Path.of("../scenarios/src"));
                Stream<Path> commands = Files.walk(Path.of("src"))) {
            assertThat(named)
                    .isNotEmpty()
                    .isSubsetOf(Stream.concat(scenarios, commands)
                            .map(file -> file.getFileName().toString())
                            .toList());
        }
    }
}
